package io.balsa.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.KvRange;
import io.balsa.kv.KvRead;
import io.balsa.kv.KvState;
import io.balsa.kv.KvTxn;
import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.protocol.KvAlarmLayout;
import io.balsa.kv.protocol.KvChanges;
import io.balsa.kv.protocol.KvHistory;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.protocol.KvRequestLayout;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** Says who may call each method, with a request for it. The key "safe" is outside the narrow role. */
final class AccessTable {
    /** The least that a caller must be. */
    enum Level {
        ANYONE,
        USER,
        ROOT
    }

    /** A method of etcd's API, with a request as JSON. */
    record EtcdRow(String name, Level level, String json) {}

    /** An operation of the store. */
    record StoreRow(Level level, boolean isQuery, byte[] request) {
        int operation() {
            return request[0];
        }
    }

    static final List<EtcdRow> ETCD = """
            Range                ROOT   {"key":SAFE}
            Range                ROOT   {"key":SAFE,"serializable":true}
            Range                USER   {"key":SHOP,"serializable":true}
            Put                  ROOT   {"key":SAFE,"lease":7}
            Put                  ROOT   {"key":SHOP,"lease":7}
            Put                  USER   {"key":SHOP}
            DeleteRange          ROOT   {"key":SAFE}
            Txn                  ROOT   {"compare":[{"key":SAFE}]}
            Txn                  ROOT   {"failure":[{"request_txn":{"success":[{"request_range":{"key":SAFE}}]}}]}
            Compact              ROOT   {"revision":1}
            Watch                ROOT   {"create_request":{"key":SAFE,"start_revision":2}}
            Watch                USER   {"create_request":{"key":SHOP}}
            LeaseGrant           USER   {"TTL":600}
            LeaseRevoke          ROOT   {"ID":7}
            LeaseKeepAlive       ROOT   {"ID":7}
            LeaseTimeToLive      ROOT   {"ID":7,"keys":true}
            LeaseLeases          ROOT   {}
            Lock                 ROOT   {"name":SAFE,"lease":7}
            Unlock               ROOT   {"key":SAFE}
            Campaign             ROOT   {"name":SAFE,"lease":7}
            Proclaim             ROOT   {"leader":{"key":SAFE}}
            Leader               ROOT   {"name":SAFE}
            Observe              ROOT   {"name":SAFE}
            Resign               ROOT   {"leader":{"key":SAFE}}
            AuthEnable           ROOT   {}
            AuthDisable          ROOT   {}
            AuthStatus           ANYONE {}
            Authenticate         ANYONE {"name":"ann","password":"pw"}
            UserAdd              ROOT   {"name":"eve","options":{"no_password":true}}
            UserGet              ROOT   {"name":"root"}
            UserGet              USER   {"name":"ann"}
            UserList             ROOT   {}
            UserChangePassword   ROOT   {"name":"eve"}
            UserGrantRole        ROOT   {"user":"eve","role":"shop"}
            UserRevokeRole       ROOT   {"name":"eve","role":"shop"}
            UserDelete           ROOT   {"name":"eve"}
            RoleAdd              ROOT   {"name":"new"}
            RoleGet              ROOT   {"role":"new"}
            RoleList             ROOT   {}
            RoleGrantPermission  ROOT   {"name":"new","perm":{"key":SAFE}}
            RoleRevokePermission ROOT   {"role":"new","key":SAFE}
            RoleDelete           ROOT   {"role":"new"}
            MemberList           ANYONE {}
            Check                ANYONE {}
            Health/Watch         ANYONE {}
            MemberAdd            ROOT   {}
            MemberRemove         ROOT   {"ID":9}
            MemberPromote        ROOT   {"ID":9}
            MemberUpdate         ROOT   {"ID":9}
            Status               ANYONE {}
            Alarm                ANYONE {}
            Alarm                ROOT   {"action":"ACTIVATE","alarm":"NOSPACE","memberID":1}
            Defragment           ROOT   {}
            Hash                 ROOT   {}
            HashKV               ROOT   {}
            Snapshot             ROOT   {}
            MoveLeader           ROOT   {"targetID":9}
            """.replace("SAFE", "\"c2FmZQ==\"")
            .replace("SHOP", "\"c2hvcA==\"")
            .lines()
            .map(line -> line.split(" +", 3))
            .map(cells -> new EtcdRow(cells[0], Level.valueOf(cells[1]), cells[2]))
            .toList();

    private static final KvRange SAFE = KvRange.key("safe");
    private static final long LEASE = GuardedCluster.FOREIGN_LEASE;
    private static final int SET_STRICT = 40;

    static final List<StoreRow> STORE = List.of(
            command(Level.USER, request(KvRequestLayout.PUT, "shop", "", 0)),
            command(Level.ROOT, request(KvRequestLayout.PUT, "safe", "", 0)),
            command(Level.ROOT, request(KvRequestLayout.DELETE, "safe", "", 0)),
            command(Level.ROOT, request(KvRequestLayout.COMPARE_VERSION, "safe", "", 0)),
            command(Level.ROOT, request(KvRequestLayout.COMPARE_VALUE, "safe", "", 0)),
            command(Level.ROOT, request(KvRequestLayout.APPEND, "safe", "", 0)),
            command(Level.ROOT, request(KvRequestLayout.DELETE_IF_VERSION, "safe", "", 0)),
            command(Level.ROOT, request(KvRequestLayout.DELETE_IF_VALUE, "safe", "", 0)),
            command(Level.ROOT, KvTxn.create().then(KvRead.of(SAFE)).toCommand()),
            command(Level.ROOT, KvHistory.compact(1)),
            command(Level.ROOT, KvHistory.limit(HistoryLimits.EVERYTHING)),
            command(Level.USER, KvLeaseLayout.grant(0, 600_000)),
            command(Level.ROOT, KvLeaseLayout.revoke(LEASE)),
            command(Level.ROOT, KvLeaseLayout.renew(LEASE)),
            command(Level.ROOT, request(KvRequestLayout.CHANGE_RIGHTS, "", "", 0)),
            command(Level.ROOT, request(SET_STRICT, "", "", 1)),
            command(Level.ROOT, request(KvRequestLayout.SET_SECRET, "", "x".repeat(16), 1)),
            command(Level.USER, request(KvRequestLayout.REPLACE_KEY, "", "x".repeat(48), 0)),
            command(Level.ROOT, KvAlarmLayout.raise(1)),
            command(Level.ROOT, KvAlarmLayout.disarm(1)),
            command(Level.ANYONE, request(KvRequestLayout.LOGIN, "", "x".repeat(49), 0)),
            query(Level.USER, request(KvRequestLayout.GET, "shop", "", 0)),
            query(Level.ROOT, request(KvRequestLayout.GET, "safe", "", 0)),
            query(Level.ROOT, request(KvRequestLayout.SCAN, "s", "", 0)),
            query(Level.ROOT, KvRead.of(SAFE).toQuery()),
            query(Level.ROOT, KvTxn.create().then(KvRead.of(SAFE)).toQuery()),
            query(Level.ROOT, KvChanges.toQuery(SAFE, 2, 0, true)),
            query(Level.USER, KvState.toQuery()),
            query(Level.ROOT, KvLeaseLayout.lease(LEASE, new byte[0])),
            query(Level.ROOT, KvLeaseLayout.leases(0)),
            query(Level.ROOT, request(KvRequestLayout.RIGHTS, "", "", 0)),
            query(Level.USER, request(KvRequestLayout.OWN_RIGHTS, "", "", 0)),
            query(Level.ANYONE, request(KvRequestLayout.SALT, "", "ann", 0)),
            query(Level.ANYONE, KvAlarmLayout.list()));

    private AccessTable() {}

    /** Returns the method that a row names. */
    static ApiMethod<?, ?> method(final List<ApiMethod<?, ?>> methods, final String name) {
        return methods.stream()
                .filter(method -> method.name().matches(".*[./]" + name))
                .findFirst()
                .orElseThrow();
    }

    private static StoreRow command(final Level level, final byte[] request) {
        return new StoreRow(level, false, request);
    }

    private static StoreRow query(final Level level, final byte[] request) {
        return new StoreRow(level, true, request);
    }

    static byte[] request(final int operation, final String key, final String value, final long argument) {
        final byte[] request = (" ".repeat(KvRequestLayout.HEADER_LENGTH) + key + value).getBytes(UTF_8);
        KvRequestLayout.putHeader(new UnsafeBuffer(request), 0, operation, key.length(), value.length(), argument);
        return request;
    }
}
