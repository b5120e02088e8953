package io.balsa.gateway;

/**
 * The current leader as known to the gateway, and how often the leader has changed so far.
 *
 * <p>A connection may send commands only if this node has been the leader without interruption since the handshake.
 * This rule keeps the commands of a session in order. Without the rule, a node could reject one command after it has
 * lost its leadership, become leader again, and then accept a later command of the same connection.
 *
 * <p>Threading: the gateway's thread.
 */
final class Leadership {
    private int leaderId;
    private boolean self;
    private long version;

    void change(final int newLeaderId, final boolean isSelf) {
        leaderId = newLeaderId;
        self = isSelf;
        version++;
    }

    /** Returns the id of the leader, 0 if unknown. */
    int leaderId() {
        return leaderId;
    }

    boolean isSelf() {
        return self;
    }

    long version() {
        return version;
    }

    /** Returns whether this node is the leader and has been since the handshake of the connection. */
    boolean covers(final GatewayConnection connection) {
        return self && connection.leadershipVersion() == version;
    }
}
