package io.balsa.simulation.network;

import io.balsa.network.ProtocolVersions;

/**
 * The connection between two nodes: whether messages pass, in which direction, and in which session.
 *
 * <p>Each time the connection opens, a new session starts. Messages of earlier sessions are lost.
 */
public final class SimConnection {
    private final int low;
    private final int high;
    private int session;
    private int version;
    private boolean isMixed;
    private boolean isUp;
    private boolean hasLost;
    private int cutsFromLow;
    private int cutsFromHigh;
    private long lastFromLowNs;
    private long lastFromHighNs;

    SimConnection(final int low, final int high) {
        this.low = low;
        this.high = high;
    }

    int low() {
        return low;
    }

    int high() {
        return high;
    }

    int session() {
        return session;
    }

    public boolean isUp() {
        return isUp;
    }

    /** Returns the common protocol version of both sides. */
    int version() {
        return version;
    }

    /** Returns whether one side supports a newer version than the other. */
    boolean isMixed() {
        return isMixed;
    }

    /** Opens the connection with a new session. */
    void open(final ProtocolVersions ofLow, final ProtocolVersions ofHigh) {
        version = ofLow.highestCommon(ofHigh);
        isMixed = !ofLow.equals(ofHigh);
        isUp = true;
        hasLost = false;
        session++;
        lastFromLowNs = 0;
        lastFromHighNs = 0;
    }

    /** Closes the connection and loses all messages in flight. */
    void lose() {
        isUp = false;
    }

    /**
     * A message of the current session was lost. Later, both sides will notice that the connection is broken. Returns false after the first
     * loss.
     */
    boolean onLost() {
        final boolean first = !hasLost;
        hasLost = true;
        return first;
    }

    boolean hasLost() {
        return hasLost;
    }

    /** Starts a cut in one direction, or ends it with -1. */
    void cut(final int fromId, final int change) {
        if (fromId == low) {
            cutsFromLow += change;
        } else {
            cutsFromHigh += change;
        }
    }

    boolean isCut(final int fromId) {
        return fromId == low ? cutsFromLow > 0 : cutsFromHigh > 0;
    }

    public boolean isCutBothWays() {
        return cutsFromLow > 0 && cutsFromHigh > 0;
    }

    /** Returns the arrival time of a message that must not overtake the previous one. */
    long inOrder(final int fromId, final long arrivalNs) {
        if (fromId == low) {
            lastFromLowNs = Math.max(lastFromLowNs, arrivalNs);
            return lastFromLowNs;
        }
        lastFromHighNs = Math.max(lastFromHighNs, arrivalNs);
        return lastFromHighNs;
    }
}
