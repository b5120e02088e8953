package io.balsa.client;

import io.balsa.client.hosts.ToolEnvironment;
import io.balsa.codec.ClientFrame;
import io.balsa.link.MemberAddress;
import io.balsa.link.Settings;
import io.balsa.tls.TlsConfig;
import io.balsa.tls.TlsMode;
import java.nio.channels.spi.SelectorProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Settings of {@link BalsaClient} and {@link PipelinedClient}.
 *
 * <p>Threading: immutable; the builder belongs to one thread.
 */
public final class ClientConfig {
    private static final int MAX_OUTSTANDING = 1 << 20;

    private final List<MemberAddress> members;
    private final List<MemberAddress> readers;
    private final LocalPort[] localPorts;
    /**
     * Whether the client has its own certificate, instead of the certificate of a local node. The client's own certificate may name a user,
     * and only a TLS connection can authenticate that user.
     */
    private final boolean hasOwnCertificate;

    private final long clusterId;
    private final long requestTimeoutNs;
    private final boolean isTimeoutSet;
    private final long connectTimeoutNs;
    private final long pingIntervalNs;
    private final long silenceTimeoutNs;
    private final int maxOutstanding;
    private final int maxQueued;
    private final int retainedBytes;
    private final int connectionBufferBytes;
    private final TlsConfig tls;
    private final @Nullable EventHandler eventHandler;
    private final byte[] credentials;
    private final int groupId;

    private ClientConfig(final Builder builder) {
        eventHandler = builder.eventHandler;
        groupId = builder.groupId;
        credentials = checkedCredentials(builder.credentials);
        if (builder.members.isEmpty()) {
            throw new IllegalArgumentException(
                    "no members given; name the client address, host:port, of at least one node");
        }
        members = List.copyOf(builder.members);
        readers = List.copyOf(builder.readers);
        localPorts = builder.localPorts.toArray(LocalPort[]::new);
        hasOwnCertificate =
                builder.tls != null && builder.tls.mode() != TlsMode.OFF && !builder.tls.equals(builder.nodeTls);
        clusterId = builder.clusterId;
        requestTimeoutNs = nanos("requestTimeout", builder.requestTimeout);
        isTimeoutSet = builder.isTimeoutSet;
        connectTimeoutNs = nanos("connectTimeout", builder.connectTimeout);
        pingIntervalNs = nanos("pingInterval", builder.pingInterval);
        silenceTimeoutNs = nanos("silenceTimeout", builder.silenceTimeout);
        maxQueued = builder.maxQueued;
        maxOutstanding = Settings.atLeast(1, "maxOutstanding", builder.maxOutstanding);
        if (maxOutstanding > MAX_OUTSTANDING) {
            throw new IllegalArgumentException(
                    "bad setting: maxOutstanding=" + maxOutstanding + "; use at most " + MAX_OUTSTANDING);
        }
        retainedBytes = Settings.atLeast(ClientFrame.MAX_CONTROL_LENGTH, "retainedBytes", builder.retainedBytes);
        connectionBufferBytes = Settings.atLeast(
                ClientFrame.MAX_CONTROL_LENGTH, "connectionBufferBytes", builder.connectionBufferBytes);
        tls = builder.tls == null ? TlsConfig.ofSystemProperties() : builder.tls;
    }

    /** Copies settings for another group. */
    ClientConfig(final ClientConfig other, final int groupId, final @Nullable EventHandler eventHandler) {
        this.groupId = groupId;
        this.eventHandler = eventHandler;
        members = other.members;
        readers = other.readers;
        localPorts = other.localPorts;
        hasOwnCertificate = other.hasOwnCertificate;
        clusterId = other.clusterId;
        requestTimeoutNs = other.requestTimeoutNs;
        isTimeoutSet = other.isTimeoutSet;
        connectTimeoutNs = other.connectTimeoutNs;
        pingIntervalNs = other.pingIntervalNs;
        silenceTimeoutNs = other.silenceTimeoutNs;
        maxOutstanding = other.maxOutstanding;
        maxQueued = other.maxQueued;
        retainedBytes = other.retainedBytes;
        connectionBufferBytes = other.connectionBufferBytes;
        tls = other.tls;
        credentials = other.credentials;
    }

    /**
     * Creates settings with the defaults.
     *
     * @param members client addresses of the nodes, {@code host:port,host:port}
     */
    public static ClientConfig of(final String members) {
        return builder().members(members).build();
    }

    /** Creates default settings for a client in the same process as a node; see {@link Builder#node}. */
    public static ClientConfig of(final LocalNode node) {
        return builder().node(node).build();
    }

    /** Creates a builder that holds the defaults. */
    public static Builder builder() {
        return new Builder();
    }

    private static long nanos(final String name, final Duration duration) {
        return Settings.nanosOfMillis(name + "Ms", duration.toMillis());
    }

    /** Checks the length of the credentials, and returns a copy. */
    static byte[] checkedCredentials(final byte[] credentials) {
        if (credentials.length > ClientFrame.MAX_CREDENTIALS_LENGTH) {
            throw new IllegalArgumentException("credentials too long: length=" + credentials.length + ", limit="
                    + ClientFrame.MAX_CREDENTIALS_LENGTH);
        }
        return credentials.clone();
    }

    List<MemberAddress> members() {
        return members;
    }

    /** Returns the nodes that queries are sent to; empty if queries go to the leader. */
    List<MemberAddress> readers() {
        return readers;
    }

    /**
     * Returns the nodes to which the client sends local queries. Such queries need no leader. The result is the first of these lists that
     * is not empty: the nodes chosen for queries, the nodes of this process, all members.
     */
    List<MemberAddress> nearestNodes() {
        if (readers.isEmpty() && localPorts.length > 0) {
            return Arrays.stream(localPorts).map(LocalPort::address).toList();
        }
        return readers.isEmpty() ? members : readers;
    }

    /** Returns the in-memory port of the node at an address, or null if the node must be reached through a socket. */
    @Nullable
    LocalPort localPort(final MemberAddress address) {
        for (final LocalPort port : localPorts) {
            if (port.address().equals(address) && !hasOwnCertificate) {
                return port;
            }
        }
        return null;
    }

    /**
     * Returns whether the calling thread runs a node of this process. That thread must not wait for an answer, because it produces the
     * answers itself.
     */
    boolean isOnNodeThread() {
        for (final LocalPort port : localPorts) {
            if (port.isOnNodeThread()) {
                return true;
            }
        }
        return false;
    }

    static int checkedGroupId(final int groupId) {
        if (groupId < 0) {
            throw new IllegalArgumentException("not a group id: groupId=" + groupId + "; ids begin at 0");
        }
        return groupId;
    }

    /** Returns a group, {@link ClientFrame#HOST} or {@link ClientFrame#NO_GROUP}. */
    int groupId() {
        return groupId;
    }

    long clusterId() {
        return clusterId;
    }

    /** Returns the {@linkplain Builder#requestTimeout request timeout} in nanoseconds. */
    public long requestTimeoutNs() {
        return requestTimeoutNs;
    }

    /** Returns whether the program has set the request timeout, so that nothing extends it. */
    boolean isTimeoutSet() {
        return isTimeoutSet;
    }

    /**
     * Returns how much of a set timeout a deferred request must have left to be sent. Under overload, the service would otherwise work only
     * on requests that are about to fail.
     */
    long leastLeftNs() {
        return Math.min(requestTimeoutNs / 10 * 9, Duration.ofMillis(500).toNanos());
    }

    long connectTimeoutNs() {
        return connectTimeoutNs;
    }

    long pingIntervalNs() {
        return pingIntervalNs;
    }

    long silenceTimeoutNs() {
        return silenceTimeoutNs;
    }

    int maxOutstanding() {
        return maxOutstanding;
    }

    /** Returns how many requests may wait for the client's thread. No limit of bytes applies to them, so the default is lower. */
    int maxQueued() {
        return maxQueued;
    }

    int retainedBytes() {
        return retainedBytes;
    }

    int connectionBufferBytes() {
        return connectionBufferBytes;
    }

    /** Returns the provider that creates the client's sockets, with TLS if it is enabled. */
    SelectorProvider sockets() {
        return tls.over(ToolEnvironment.current().sockets());
    }

    /** Returns whether the client never uses TLS. */
    boolean isPlain() {
        return tls.mode() == TlsMode.OFF;
    }

    /** Returns the credentials that allow this client to administer the cluster; empty if there are none. */
    byte[] credentials() {
        return credentials;
    }

    /** Returns the receiver of events, or null if the client does not want any. */
    @Nullable
    EventHandler eventHandler() {
        return eventHandler;
    }

    /**
     * A node of this process. Pass it to {@link Builder#node} or {@link BalsaClient#of}.
     *
     * <p>Threading: any thread.
     */
    @FunctionalInterface
    public interface LocalNode {
        /**
         * Returns the in-memory port of the node.
         *
         * @hidden only the client uses it
         */
        LocalPort localPort();

        /** Returns the TLS settings for connections to the other nodes. */
        default TlsConfig tls() {
            return TlsConfig.OFF;
        }
    }

    /** Builds settings; {@link #build} checks them. Durations are rounded down to milliseconds and range from 1 ms to 1 day. */
    public static final class Builder {
        private final Set<MemberAddress> members = new LinkedHashSet<>();
        private final Set<MemberAddress> readers = new LinkedHashSet<>();
        private final List<LocalPort> localPorts = new ArrayList<>();
        private @Nullable TlsConfig nodeTls;
        private long clusterId;
        private int groupId = ClientFrame.NO_GROUP;
        private Duration requestTimeout = Duration.ofSeconds(10);
        private boolean isTimeoutSet;
        private Duration connectTimeout = Duration.ofMillis(500);
        private Duration pingInterval = Duration.ofMillis(250);
        private Duration silenceTimeout = Duration.ofSeconds(1);
        private int maxOutstanding = 4096;
        private int maxQueued = 1024;
        private int retainedBytes = 4 * 1024 * 1024;
        private int connectionBufferBytes = 256 * 1024;
        private @Nullable TlsConfig tls;
        private @Nullable EventHandler eventHandler;
        private byte[] credentials = {};

        private Builder() {}

        /**
         * Adds nodes to connect to.
         *
         * @param addresses client addresses of the nodes, {@code host:port,host:port}. One running node is enough, because it tells the
         *     client which node is the leader
         */
        public Builder members(final String addresses) {
            parse(addresses, members);
            return this;
        }

        /**
         * Adds a node of this process, and also the other members that this node knows. Also copies the cluster id and the TLS settings
         * from the node.
         *
         * <p>While this node is the leader, requests reach it through memory instead of the network. These requests pass the same checks
         * and have the same guarantees as requests over the network. While another node is the leader, requests go to the client port of
         * that node.
         */
        public Builder node(final LocalNode node) {
            final LocalPort port = node.localPort();
            members.add(port.address());
            members.addAll(port.members());
            localPorts.add(port);
            clusterId = port.clusterId();
            tls = node.tls();
            nodeTls = tls;
            return this;
        }

        /**
         * Adds nodes that answer queries. This takes load off the leader, or avoids the latency to a distant leader. By default, all queries
         * go to the leader.
         *
         * <p>The answers are as fresh as the leader's. A follower first gets the commit index from the leader, and applies the log up to
         * that index (dissertation, 6.4). If none of these nodes is available, queries go to the leader.
         *
         * @param addresses client addresses of the nodes, {@code host:port,host:port}, in the order in which the client tries them
         */
        public Builder readFrom(final String addresses) {
            parse(addresses, readers);
            return this;
        }

        private static void parse(final String addresses, final Set<MemberAddress> parsed) {
            for (final String address : addresses.split(",", -1)) {
                parsed.add(MemberAddress.parse(address));
            }
        }

        /**
         * Sets the id of the expected cluster; the client reports an error if a node belongs to another cluster. The
         * default 0 accepts any cluster.
         */
        public Builder clusterId(final long id) {
            clusterId = id;
            return this;
        }

        /**
         * Addresses one group of a cluster of {@code RaftHost}s. The client then has its own connection. To reach many groups, use a
         * {@link GroupClient}.
         *
         * @param id id of the group, at least 0
         */
        public Builder group(final int id) {
            groupId = checkedGroupId(id);
            return this;
        }

        /**
         * Limits the time of a whole call: the wait for a leader, for room in the client, and for the answer. Nothing extends this limit.
         *
         * <p>Without this setting, a request fails after 10 s in which the requests before it have made no progress. So a caller that sends
         * faster than the service works only waits.
         */
        public Builder requestTimeout(final Duration timeout) {
            requestTimeout = timeout;
            isTimeoutSet = true;
            return this;
        }

        /**
         * Sets the length of the default timeout, which starts again while earlier requests make progress.
         *
         * @hidden only the etcd port uses it, because its callers have their own deadlines
         */
        public Builder defaultTimeout(final Duration timeout) {
            requestTimeout = timeout;
            isTimeoutSet = false;
            return this;
        }

        /**
         * Sets how long a node may take to accept a connection and to answer the handshake. After every three attempts that time out, the
         * client doubles this limit, up to four times the original value. Default: 500 ms.
         */
        public Builder connectTimeout(final Duration timeout) {
            connectTimeout = timeout;
            return this;
        }

        /**
         * Sets the ping interval. The client sends a ping if it has sent nothing for this long, or has received nothing for this long.
         * Default: 250 ms.
         */
        public Builder pingInterval(final Duration interval) {
            pingInterval = interval;
            return this;
        }

        /**
         * Sets how long the client waits for a response after a ping. If no byte arrives in this time, the client tries another node.
         * A node that runs a slow query of this client keeps sending bytes. Default: 1 s.
         */
        public Builder silenceTimeout(final Duration timeout) {
            silenceTimeout = timeout;
            return this;
        }

        /**
         * Sets how many commands, and how many queries, may be unanswered at a time, from 1 to 2^20. As many again may wait in the queue of a
         * {@link BalsaClient}. Default: 4096, and 1024 in the queue. The client sends fewer at a time while answers are long, or
         * when a node tells it to.
         */
        public Builder maxOutstanding(final int requests) {
            maxOutstanding = requests;
            maxQueued = requests;
            return this;
        }

        /**
         * Sets how many bytes of unanswered requests the client keeps, so that it can send them again. The limit applies separately to
         * commands and to queries. When the limit is reached, further requests wait. Default: 4 MiB.
         */
        public Builder retainedBytes(final int bytes) {
            retainedBytes = bytes;
            return this;
        }

        /**
         * Sets the receiver of the events that the state machine sends to this client. By default, the client does not
         * ask for events.
         */
        public Builder events(final EventHandler handler) {
            eventHandler = handler;
            return this;
        }

        /**
         * Sets the credentials that allow this client to administer the cluster. {@link ClusterChange} and
         * {@link SnapshotRequest} send them, and the {@linkplain io.balsa.statemachine.StateMachine#checkAdministrator
         * state machine} checks them. The key-value store expects the token of a user. Default: empty, which is enough
         * if the state machine has no users.
         *
         * @param bytes the credentials, at most 1024 bytes
         */
        public Builder credentials(final byte[] bytes) {
            credentials = bytes;
            return this;
        }

        /** Sets the size of the receive buffer and of the send buffer. A buffer grows if a message does not fit. Default: 256 KiB. */
        public Builder connectionBufferBytes(final int bytes) {
            connectionBufferBytes = bytes;
            return this;
        }

        /** Sets whether and how connections are encrypted. Default: {@link TlsConfig#ofSystemProperties}. */
        public Builder tls(final TlsConfig config) {
            tls = config;
            return this;
        }

        /**
         * Checks and returns the settings.
         *
         * @throws IllegalArgumentException if a setting is out of range; the message names it
         */
        public ClientConfig build() {
            return new ClientConfig(this);
        }
    }
}
