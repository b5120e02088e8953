package io.balsa.etcd;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says which settings let a server start, and what each kind of caller may then do on each port. The store's users are not enabled:
 * {@link AccessTable} has their rights.
 */
final class PortTable {
    enum Server {
        NODE,
        HOST,
        KEY_VALUE_STORE,
        RANGE_STORE
    }

    enum Caller {
        /** Has no certificate. */
        STRANGER,
        /** Has a certificate for "anna" from another authority. */
        FORGER,
        SHOP,
        ANNA,
        /** Has the certificate of another node of the cluster. */
        MEMBER
    }

    /** What a request needs. A cell of {@link #SETTINGS} lists the first letters of those that a caller has. */
    enum Right {
        /** Every caller has this right. */
        ANYONE,
        USE,
        STORE_ADMIN,
        GROUP_ADMIN,
        HOST_ADMIN,
        MEMBER
    }

    /** @param listener the class that opens the port */
    enum Port {
        PEER("PeerAcceptor"),
        CLIENT("ConnectionAcceptor"),
        MONITORING("MonitoringPort"),
        ETCD("ApiServer"),
        ETCD_METRICS("ApiServer");

        final String listener;

        Port(final String listener) {
            this.listener = listener;
        }

        boolean isOfGateway() {
            return this == ETCD || this == ETCD_METRICS;
        }
    }

    /**
     * A row of settings. The word {@code etcd.tls} stands for the certificate and the key of etcd's port.
     *
     * @param own the cells of the callers on Balsa's own ports; empty if the server must refuse to start
     * @param etcd the same for the gateway
     */
    record Settings(List<String> words, List<String> own, List<String> etcd) {
        boolean starts(final Server server) {
            return !own.isEmpty() && (server != Server.KEY_VALUE_STORE || !etcd.isEmpty());
        }

        Set<Right> rightsOf(final Caller caller, final Port port) {
            final String letters = (port.isOfGateway() ? etcd : own).get(caller.ordinal());
            return Stream.of(Right.values())
                    .filter(right -> right == Right.ANYONE
                            || letters.indexOf(right.name().charAt(0)) >= 0)
                    .collect(Collectors.toCollection(() -> EnumSet.noneOf(Right.class)));
        }

        @Override
        public String toString() {
            return String.join(" ", words);
        }
    }

    record Request(Port port, Right right, String name) {}

    /** The columns are the settings, the own ports and etcd's port. Each port has a cell for each {@link Caller}. */
    static final List<Settings> SETTINGS = """
            bind=127.0.0.1                                             | USGM USGM USGM USGM USGM | USG USG USG USG USG
            bind=127.0.0.1 etcd.bind=0.0.0.0                           | USGM USGM USGM USGM USGM |
            bind=127.0.0.1 etcd.bind=127.0.0.1,0.0.0.0 etcd.tls        | USGM USGM USGM USGM USGM |
            bind=127.0.0.1 etcd.bind=0.0.0.0 etcd.tls etcd.tls.authorities admin.users=anna | USM USM USM USM USM | - - U USG USG
            bind=0.0.0.0                                               |                          |
            bind=0.0.0.0 admin.users=anna etcd.tls etcd.tls.authorities |                         |
            bind=0.0.0.0 network.trusted=1                             | USGM USGM USGM USGM USGM | USG USG USG USG USG
            bind=0.0.0.0 network.trusted=1 admin.users=*               | USGHM USGHM USGHM USGHM USGHM | USG USG USG USG USG
            bind=0.0.0.0 tls.mode=OPTIONAL                             |                          |
            bind=0.0.0.0 tls.mode=OPTIONAL network.trusted=1 admin.users=anna | USM - US USGH USGHM | US US US US US
            bind=0.0.0.0 tls.mode=REQUIRED                             | - - U U USGHM            |
            bind=0.0.0.0 tls.mode=REQUIRED etcd.tls                    | - - U U USGHM            | - - U U USG
            bind=0.0.0.0 tls.mode=REQUIRED etcd.tls admin.users=anna   | - - U USGH USGHM         | - - U USG USG
            bind=0.0.0.0 tls.mode=REQUIRED etcd.tls admin.users=*      | - - USGH USGH USGHM      | - - USG USG USG
            bind=0.0.0.0 tls.mode=REQUIRED etcd.tls network.trusted=1  | - - U U USGHM            | - - U U USG
            bind=127.0.0.1 tls.mode=REQUIRED etcd.tls etcd.tls.authorities admin.users=anna | - - U USGH USGHM | - - U USG USG
            """.lines()
            .map(line -> Stream.of(line.split("\\|", -1)).map(PortTable::words).toList())
            .map(cells -> new Settings(cells.get(0), cells.get(1), cells.get(2)))
            .toList();

    /** The requests of each port, by the right that they need. */
    static final List<Request> REQUESTS = """
            PEER         MEMBER      Hello
            MONITORING   ANYONE      /metrics
            ETCD_METRICS ANYONE      /metrics
            CLIENT       USE         ClientHello Ping StatusRequest SessionOpen SessionClose Command Query RelaxedQuery ReceiveEvents Timeout
            CLIENT       USE         ChannelSwitch ChannelClose
            CLIENT       STORE_ADMIN Command.limitHistory Command.compact Command.putRole
            CLIENT       GROUP_ADMIN TakeSnapshot ReadSnapshot ChangeCluster.LEAD ChangeCluster.ADD_LEARNER ChangeCluster.ADD_VOTER
            CLIENT       GROUP_ADMIN ChangeCluster.REMOVE ChangeCluster.JOIN ChangeCluster.REQUIRE_ZONES ChangeCluster.LIFT_ZONES
            CLIENT       GROUP_ADMIN ChangeCluster.ADD_WITNESS
            CLIENT       USE         HostRequest.LIST HostRequest.INVENTORY HostRequest.GONE HostRequest.INIT
            CLIENT       GROUP_ADMIN HostRequest.CREATE
            CLIENT       HOST_ADMIN  HostRequest.JOIN HostRequest.REMOVE HostRequest.DISCARD HostRequest.LEAD
            CLIENT       HOST_ADMIN  HostRequest.REPLACE HostRequest.MARK HostRequest.STANDING HostRequest.HOSTS HostRequest.RECORD
            CLIENT       HOST_ADMIN  HostRequest.LED_GROUPS HostRequest.CLAIM HostRequest.ENDED
            CLIENT       HOST_ADMIN  Restore.CLAIM Restore.CHECK Restore.WRITE Restore.ADOPT Restore.START Restore.JOIN Restore.RETIRE
            CLIENT       HOST_ADMIN  Restore.REPLAY Restore.READ Restore.RELEASE
            ETCD         USE         Range Put DeleteRange Txn Watch LeaseGrant LeaseRevoke LeaseKeepAlive LeaseTimeToLive LeaseLeases
            ETCD         USE         Lock Unlock Campaign Proclaim Leader Observe Resign AuthStatus MemberList Status Hash HashKV
            ETCD         USE         UserGet UserList RoleGet RoleList
            ETCD         ANYONE      Authenticate Check Health/Watch
            ETCD         STORE_ADMIN Compact Alarm AuthEnable AuthDisable UserAdd UserChangePassword UserGrantRole UserRevokeRole
            ETCD         STORE_ADMIN UserDelete RoleAdd RoleGrantPermission RoleRevokePermission RoleDelete
            ETCD         GROUP_ADMIN MemberAdd MemberRemove MemberPromote MemberUpdate Defragment Snapshot MoveLeader
            """.lines().map(PortTable::words).flatMap(cells -> cells.stream()
            .skip(2)
            .map(name -> new Request(Port.valueOf(cells.get(0)), Right.valueOf(cells.get(1)), name))).toList();

    /** The messages of the client port that only a node sends. */
    static final List<String> ANSWERS =
            words("ClientWelcome ClientRefused SessionOpened CommandReply Reply LeaderChange StatusReply Pong");

    private PortTable() {}

    private static List<String> words(final String text) {
        return Arrays.stream(text.split(" ")).filter(word -> !word.isEmpty()).toList();
    }
}
