package io.balsa.network;

import io.balsa.log.LogOrigin;
import io.balsa.log.Origin;
import org.jspecify.annotations.Nullable;

/**
 * Holds the origin (the random id) of a peer's log, and compares it with the origin of this node's log. The peer sends its origin on each
 * connection. See {@link PeerOrigins}.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class PeerOrigin {
    private static final int NEVER = -1;

    /** The relation between a peer's log and this node's log. {@link PeerOrigins} explains the values. */
    enum Kinship {
        SAME,
        OPEN,
        BEHIND,
        FOREIGN
    }

    private final int peerId;
    private final LogOrigin own;

    private boolean hasSpoken;
    private Origin origin = Origin.NONE;
    private boolean isCommitted;
    private long unseenIndex;

    private Kinship kinship = Kinship.SAME;
    /** The {@link LogOrigin#changeCount} of this node's origin at the last comparison with the peer's origin. */
    private int comparedChange = NEVER;
    /** The {@link LogOrigin#changeCount} of this node's origin when this node last sent it to the peer. */
    private int toldChange = NEVER;

    private @Nullable Origin reported;

    PeerOrigin(final int peerId, final LogOrigin own) {
        this.peerId = peerId;
        this.own = own;
    }

    int peerId() {
        return peerId;
    }

    /** Returns the peer's origin, or {@link Origin#NONE}. */
    Origin origin() {
        return origin;
    }

    /** Returns whether the peer's origin (the random id of its log) is committed. */
    boolean isCommitted() {
        return isCommitted;
    }

    /** Returns whether the peer has sent its origin, or has reported that it knows no origin. */
    boolean hasSpoken() {
        return hasSpoken;
    }

    /** Returns whether this node has sent its current origin (the log's random id) to the peer. */
    boolean isTold() {
        return toldChange == own.changeCount();
    }

    void onTold() {
        toldChange = own.changeCount();
    }

    /** Called when a connection was opened or closed. On the next connection, both nodes send their origins again. */
    void onConnection() {
        hasSpoken = false;
        origin = Origin.NONE;
        isCommitted = false;
        toldChange = NEVER;
        comparedChange = NEVER;
    }

    void onStatement(final Origin newOrigin, final boolean committed, final long newUnseenIndex) {
        hasSpoken = true;
        origin = newOrigin;
        isCommitted = committed;
        unseenIndex = newUnseenIndex;
        comparedChange = NEVER;
    }

    Kinship kinship() {
        if (comparedChange != own.changeCount()) {
            comparedChange = own.changeCount();
            kinship = compare();
        }
        return kinship;
    }

    private Kinship compare() {
        final Origin ours = own.get();
        if (!hasSpoken || ours.number() == origin.number() || isUnseen()) {
            return Kinship.SAME;
        }
        final boolean isSameEntry = ours.index() == origin.index() && ours.term() == origin.term();
        if (isSameEntry || (own.isCommitted() && isCommitted)) {
            return Kinship.FOREIGN;
        }
        return own.isCommitted() ? Kinship.BEHIND : Kinship.OPEN;
    }

    /**
     * Returns whether one of the two logs lacks an origin, but may once have had the same origin as the other log. An older release may
     * have deleted the entry that held the origin.
     */
    private boolean isUnseen() {
        return own.get().isKnown()
                ? !origin.isKnown() && own.get().index() <= unseenIndex
                : origin.index() <= own.unseenIndex();
    }

    /** Returns the first index at which the two logs differ, if their origins differ. */
    long firstDifference() {
        return Math.min(indexOf(own.get()), indexOf(origin));
    }

    private static long indexOf(final Origin origin) {
        return origin.isKnown() ? origin.index() : Long.MAX_VALUE;
    }

    /** Marks the peer's log as foreign, which means that it was created independently of this node's log. */
    void part() {
        kinship = Kinship.FOREIGN;
    }

    /**
     * Returns whether the node should report the peer's foreign log. Returns false if the peer's origin is the same as at the previous
     * call.
     */
    boolean isToBeReported() {
        if (origin.equals(reported)) {
            return false;
        }
        reported = origin;
        return true;
    }
}
