package io.balsa.apply.share;

/** Measures how long entries take to reach a stage, such as their commit. It follows one entry at a time. Threading: one owner. */
public final class Delay {
    private static final long NONE = Long.MAX_VALUE;

    private long index = NONE;
    private long startNs;
    private long lastNs;
    private long usualNs;

    /** Follows an entry, unless an earlier one is still on its way. */
    public void follow(final long newIndex, final long nowNs) {
        if (index == NONE) {
            index = newIndex;
            startNs = nowNs;
        }
    }

    /** Returns whether the followed entry is at or before an index. */
    public boolean endsBy(final long reachedIndex) {
        return reachedIndex >= index;
    }

    /** Called when the followed entry has reached the stage. */
    public void end(final long nowNs) {
        index = NONE;
        final long lengthNs = Math.max(0, nowNs - startNs);
        usualNs = Math.min(Math.max(lengthNs, usualNs), 2 * Math.min(lengthNs, lastNs));
        lastNs = lengthNs;
    }

    /** Forgets all entries. */
    public void reset() {
        end(startNs);
    }

    /** Returns the time of the last entry, or that of the current one if it is already longer. */
    public long lengthNs(final long nowNs) {
        return Math.max(lastNs, openNs(nowNs));
    }

    /**
     * Returns the longest time so far, but at most twice that of each of the last two entries. An entry waits for its own sync and at most one
     * other, so more than that is a stall.
     */
    long usualNs() {
        return usualNs;
    }

    /** Returns for how long the current entry has been on its way, or 0. */
    long openNs(final long nowNs) {
        return index == NONE ? 0 : nowNs - startNs;
    }
}
