package io.balsa.network;

import io.balsa.log.Origin;
import org.agrona.DirectBuffer;

/**
 * Prevents messages from reaching the core if they refer to the log of another cluster with the same cluster id. Nodes
 * recognize such a log by its origin, a random id. The default methods accept all messages, and are for groups without
 * origins. {@link PeerOrigins} implements the rules for groups with origins.
 *
 * <p>Threading: the transport's thread.
 */
public interface OriginRules {
    /** Rules that accept all messages, for a Raft group whose logs have no origin (random id). */
    OriginRules NONE = new OriginRules() {};

    /** Called when a connection to a peer is ready, and again when the connection has ended. */
    default void onConnection(final int peerId) {}

    /**
     * Receives the origin (the random id) of a peer's log.
     *
     * @param unseenIndex the peer has deleted its log entries up to this index, and does not know whether they contained an origin
     */
    default void onStatement(final int from, final Origin origin, final boolean isCommitted, final long unseenIndex) {}

    /** Called just before entries are written to the log. They replace any old entries from {@code firstIndex} on. */
    default void beforeEntriesWritten(
            final long firstIndex, final DirectBuffer frames, final int offset, final int endOffset) {}

    /**
     * Returns whether a peer's log is foreign. This means that the cluster was created twice, and the two logs have no common history. The
     * messages of that peer must then be ignored.
     */
    default boolean isForeign(final int peerId) {
        return false;
    }

    /** Returns whether a peer lacks an entry that is committed on this node. */
    default boolean isBehind(final int peerId) {
        return false;
    }

    /** Returns whether a peer and this node can have the same entry at {@code index}. Only the origins of their logs are compared. */
    default boolean canAgree(final int peerId, final long index) {
        return true;
    }

    /**
     * Returns whether this node may follow a leader.
     *
     * @param leaderTerm term of the leader's message
     * @param index index of an entry in the leader's log, 0 if the message names none
     * @param term term of that entry
     */
    default boolean mayFollow(final int leaderId, final long leaderTerm, final long index, final long term) {
        return true;
    }

    /**
     * Does the check of {@link #mayFollow} for several entries of one term. Any of them may be the first entry at which the leader's log
     * and this node's log differ.
     */
    default boolean mayTake(final int leaderId, final long prevIndex, final long entriesTerm, final int entryCount) {
        return true;
    }
}
