package io.balsa.bench.probe;

import io.balsa.bench.stats.LatencyTrack;

/**
 * Records how late a thread wakes up. A wake-up is due once per millisecond.
 *
 * <p>The wake-ups are due at fixed times. So a long stall counts once for each wake-up that it delayed. Each of these wake-ups is recorded
 * with its own delay.
 *
 * <p>Threading: one thread. Allocates nothing.
 */
final class HiccupRecorder {
    /** Time between wake-ups. */
    static final long PERIOD_NS = 1_000_000;

    private final LatencyTrack hiccups;
    private long nextNs;

    /**
     * Starts recording.
     *
     * @param startNs start on the monotonic clock; the first wake-up is due one period later
     * @param hiccups records the delays
     */
    HiccupRecorder(final long startNs, final LatencyTrack hiccups) {
        this.hiccups = hiccups;
        nextNs = startNs + PERIOD_NS;
    }

    /** Returns the time at which the next wake-up is due. */
    long nextNs() {
        return nextNs;
    }

    /** Records that the thread woke up. */
    void onAwake(final long nowNs) {
        while (nextNs <= nowNs) {
            hiccups.record(nowNs, nowNs - nextNs);
            nextNs += PERIOD_NS;
        }
    }
}
