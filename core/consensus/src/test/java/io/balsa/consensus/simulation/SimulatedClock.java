package io.balsa.consensus.simulation;

/**
 * A node's monotonic clock, which runs a little fast or slow, and its ticks. There is at most one tick within the length of a tick, and
 * none for the time during which the node was paused.
 */
final class SimulatedClock {
    static final long TICK_NS = 1_000_000;
    /** Largest relative error of a clock. */
    static final double DRIFT = 0.02;

    private final double rate;
    private final long offsetNs;
    private long trueNs;
    private long lastTickNs;

    /**
     * Creates a clock with an error.
     *
     * @param drift from -1 to 1, as a fraction of {@link #DRIFT}
     */
    SimulatedClock(final double drift, final long offsetNs) {
        this.rate = 1 + drift * DRIFT;
        this.offsetNs = offsetNs;
        lastTickNs = offsetNs;
    }

    /** Returns the longest safe lease if voters keep it for this number of ticks. Clocks differ, and the first tick may come at once. */
    static long leaseNs(final int electionTicks) {
        return (long) ((electionTicks - 1) * TICK_NS * (1 - DRIFT) / (1 + DRIFT)) - 1;
    }

    void advance(final long durationNs) {
        trueNs += durationNs;
    }

    long nowNs() {
        return offsetNs + (long) (trueNs * rate);
    }

    /** Returns whether a tick is due, and if so, counts it. */
    boolean takeTick() {
        if (nowNs() - lastTickNs < TICK_NS) {
            return false;
        }
        lastTickNs = nowNs();
        return true;
    }
}
