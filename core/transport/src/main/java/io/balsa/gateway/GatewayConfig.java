package io.balsa.gateway;

import io.balsa.codec.ClientFrame;
import io.balsa.link.MemberAddress;
import io.balsa.link.Settings;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Settings of a {@link ClientGateway}.
 *
 * <p>Threading: immutable; the builder belongs to one thread.
 */
public final class GatewayConfig {
    private final InetSocketAddress bindAddress;
    private final long clusterId;
    private final int nodeId;
    private final long gatewayId;
    private final Map<Integer, String> clientAddresses;
    private final int maxConnections;
    private final int maxCommandBytes;
    private final int maxResponseBytes;
    private final int connectionBufferBytes;
    private final long bufferMemoryBytes;
    private final int sessionWindow;
    private final int maxSessions;
    private final long maxReplyBytes;
    private final long helloTimeoutNs;
    private final long idleTimeoutNs;
    private final NanoClock clock;

    private GatewayConfig(final Builder builder) {
        bindAddress = builder.bindAddress;
        clusterId = builder.clusterId;
        nodeId = builder.nodeId;
        gatewayId = builder.gatewayId;
        clientAddresses = Map.copyOf(builder.clientAddresses);
        maxConnections = Settings.atLeast(1, "maxConnections", builder.maxConnections);
        maxCommandBytes = Settings.atLeast(1, "maxCommandBytes", builder.maxCommandBytes);
        maxResponseBytes = Settings.atLeast(0, "maxResponseBytes", builder.maxResponseBytes);
        connectionBufferBytes = Settings.atLeast(1, "connectionBufferBytes", builder.connectionBufferBytes);
        bufferMemoryBytes = Settings.atLeast(1, "bufferMemoryBytes", builder.bufferMemoryBytes);
        sessionWindow = Settings.atLeast(1, "sessionWindow", builder.sessionWindow);
        maxSessions = Settings.atLeast(1, "maxSessions", builder.maxSessions);
        maxReplyBytes = Settings.atLeast(1, "maxReplyBytes", builder.maxReplyBytes);
        helloTimeoutNs = Settings.nanosOfMillis("helloTimeoutMs", builder.helloTimeoutMs);
        idleTimeoutNs = Settings.nanosOfMillis("idleTimeoutMs", builder.idleTimeoutMs);
        clock = builder.clock;
        Settings.atLeast(1, "nodeId", nodeId);
        if (maxConnections > ConnectionTable.MAX_CONNECTIONS) {
            throw new IllegalArgumentException("bad setting: maxConnections=" + maxConnections + "; use at most "
                    + ConnectionTable.MAX_CONNECTIONS);
        }
        final int largestFrame = ClientFrame.largestLength(maxCommandBytes, maxResponseBytes);
        if (connectionBufferBytes < largestFrame) {
            throw new IllegalArgumentException("bad setting: connectionBufferBytes=" + connectionBufferBytes
                    + "; a buffer must hold the largest message, which has " + largestFrame
                    + " bytes when maxCommandBytes="
                    + maxCommandBytes + ", maxResponseBytes=" + maxResponseBytes);
        }
    }

    /**
     * Creates a builder that holds the defaults.
     *
     * @param bindAddress address to listen on; port 0 takes a free port
     * @param clusterId clients of another cluster are rejected
     * @param nodeId id of this node, at least 1
     * @param gatewayId random number that is new at every start. With it, the gateway recognizes answers to requests from before a restart
     */
    public static Builder builder(
            final InetSocketAddress bindAddress, final long clusterId, final int nodeId, final long gatewayId) {
        return new Builder(bindAddress, clusterId, nodeId, gatewayId);
    }

    InetSocketAddress bindAddress() {
        return bindAddress;
    }

    long clusterId() {
        return clusterId;
    }

    int nodeId() {
        return nodeId;
    }

    long gatewayId() {
        return gatewayId;
    }

    /** Returns the client addresses that the members have when the gateway starts, as {@code host:port}. */
    Map<Integer, String> clientAddresses() {
        return clientAddresses;
    }

    int maxConnections() {
        return maxConnections;
    }

    int maxCommandBytes() {
        return maxCommandBytes;
    }

    int maxResponseBytes() {
        return maxResponseBytes;
    }

    int connectionBufferBytes() {
        return connectionBufferBytes;
    }

    long bufferMemoryBytes() {
        return bufferMemoryBytes;
    }

    int sessionWindow() {
        return sessionWindow;
    }

    int maxSessions() {
        return maxSessions;
    }

    long maxReplyBytes() {
        return maxReplyBytes;
    }

    long helloTimeoutNs() {
        return helloTimeoutNs;
    }

    long idleTimeoutNs() {
        return idleTimeoutNs;
    }

    NanoClock clock() {
        return clock;
    }

    /** Builds settings; {@link #build} checks them. */
    public static final class Builder {
        private final InetSocketAddress bindAddress;
        private final long clusterId;
        private final int nodeId;
        private final long gatewayId;
        private final Map<Integer, String> clientAddresses = new HashMap<>();
        private int maxConnections = 256;
        private int maxCommandBytes = 64 * 1024;
        private int maxResponseBytes = 64 * 1024;
        private int connectionBufferBytes = 256 * 1024;
        private long bufferMemoryBytes = Long.MAX_VALUE;
        private int sessionWindow = 4096;
        private int maxSessions = 1024;
        private long maxReplyBytes = 256 << 20;
        private long helloTimeoutMs = 2_000;
        private long idleTimeoutMs = 60_000;
        private NanoClock clock = SystemNanoClock.INSTANCE;

        private Builder(
                final InetSocketAddress bindAddress, final long clusterId, final int nodeId, final long gatewayId) {
            this.bindAddress = bindAddress;
            this.clusterId = clusterId;
            this.nodeId = nodeId;
            this.gatewayId = gatewayId;
        }

        /** Sets the clock of the node, on which the deadlines of requests count. Default: that of the JVM. */
        public Builder clock(final NanoClock nodeClock) {
            clock = nodeClock;
            return this;
        }

        /**
         * Sets the client address of a member. A node that is not the leader sends clients to the address of the leader.
         *
         * @param address the address, as {@code host:port}
         */
        public Builder clientAddress(final int memberId, final String address) {
            clientAddresses.put(memberId, MemberAddress.parse(address).toString());
            return this;
        }

        /**
         * Sets how many clients may be connected at a time, from 1 to 65,000. Further clients are rejected and told
         * why. Default: 256.
         */
        public Builder maxConnections(final int count) {
            maxConnections = count;
            return this;
        }

        /** Sets the largest command and the largest query, in bytes. Default: 64 KiB. */
        public Builder maxCommandBytes(final int bytes) {
            maxCommandBytes = bytes;
            return this;
        }

        /** Sets the largest response, in bytes. Default: 64 KiB. */
        public Builder maxResponseBytes(final int bytes) {
            maxResponseBytes = bytes;
            return this;
        }

        /**
         * Sets the size of the buffers of a connection. A connection holds a buffer only while the buffer contains bytes. It uses at most
         * one buffer for requests, and as many as necessary for answers. A client is disconnected if its unread answers need more than 16
         * MiB. Default: 256 KiB.
         */
        public Builder connectionBufferBytes(final int bytes) {
            connectionBufferBytes = bytes;
            return this;
        }

        /**
         * Sets how much memory the buffers of all connections may use together. A client that needs a buffer beyond this limit is
         * disconnected. Default: no limit.
         */
        public Builder bufferMemoryBytes(final long bytes) {
            bufferMemoryBytes = bytes;
            return this;
        }

        /** Sets the maximum number of unanswered commands per session. Default: 4096. */
        public Builder sessionWindow(final int commands) {
            sessionWindow = commands;
            return this;
        }

        /** Sets how many sessions the cluster keeps before it evicts the least recently used one. Default: 1024. */
        public Builder maxSessions(final int sessions) {
            maxSessions = sessions;
            return this;
        }

        /**
         * Sets how much memory the cluster may use for replies that clients have not acknowledged. If the replies need more, the cluster
         * evicts the least recently used session. Default: 256 MiB.
         */
        public Builder maxReplyBytes(final long bytes) {
            maxReplyBytes = bytes;
            return this;
        }

        /** Sets how long a new connection may take to send its hello. Default: 2000 ms. */
        public Builder helloTimeoutMs(final long millis) {
            helloTimeoutMs = millis;
            return this;
        }

        /**
         * Sets how long a client may be silent before its connection is closed. Clients send pings at much shorter
         * intervals. Default: 60,000 ms.
         */
        public Builder idleTimeoutMs(final long millis) {
            idleTimeoutMs = millis;
            return this;
        }

        /**
         * Checks and returns the settings.
         *
         * @throws IllegalArgumentException if a setting is out of range; the message names it
         */
        public GatewayConfig build() {
            return new GatewayConfig(this);
        }
    }
}
