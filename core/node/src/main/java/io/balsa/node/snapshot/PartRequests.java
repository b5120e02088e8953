package io.balsa.node.snapshot;

/**
 * Decides which parts of a snapshot a receiver requests, and when. A few parts are always requested in advance. If no part arrives for some
 * time, the receiver requests the parts again, starting with the first missing one.
 *
 * <p>Threading: one owner.
 */
public final class PartRequests {
    private final int credit;
    private final int timeoutTicks;
    private int askedUntil;
    private int lastWanted;
    private int silentTicks;
    private int fromPart;

    /**
     * Creates an object that has not requested any parts yet.
     *
     * @param credit maximum number of requested parts that have not arrived yet, at least 1; should be round-trip time × bandwidth, in
     *     chunks
     * @param timeoutTicks the requested parts count as lost if no part arrives for this many ticks; at least 1
     */
    public PartRequests(final int credit, final int timeoutTicks) {
        if (credit < 1 || timeoutTicks < 1) {
            throw new IllegalArgumentException(
                    "credit and timeoutTicks must be at least 1: credit=" + credit + ", timeoutTicks=" + timeoutTicks);
        }
        this.credit = credit;
        this.timeoutTicks = timeoutTicks;
    }

    /** Forgets all earlier requests, because the receiver now asks another node or wants another snapshot. */
    public void restart() {
        askedUntil = 0;
        lastWanted = 0;
        silentTicks = 0;
    }

    /** Records that the other node is still sending, so the requested parts do not count as lost yet. */
    public void onArriving() {
        silentTicks = 0;
    }

    /** Counts a tick. */
    public void tick() {
        silentTicks++;
    }

    /**
     * Returns whether the receiver should now request {@link #count} parts from {@link #fromPart} on.
     *
     * @param wantedPart number of the receiver's next missing part
     */
    public boolean isDue(final int wantedPart) {
        if (wantedPart != lastWanted) {
            if (wantedPart < lastWanted) {
                askedUntil = wantedPart;
            }
            lastWanted = wantedPart;
            silentTicks = 0;
        }
        if (silentTicks >= timeoutTicks) {
            askedUntil = wantedPart;
        }
        fromPart = Math.max(askedUntil, wantedPart);
        return fromPart - wantedPart <= credit / 2;
    }

    /** Returns the number of the first part to request. */
    public int fromPart() {
        return fromPart;
    }

    /** Returns the number of parts to request. */
    public int count() {
        return lastWanted + credit - fromPart;
    }

    /** Records that the request was sent. */
    public void onAsked() {
        askedUntil = lastWanted + credit;
        silentTicks = 0;
    }
}
