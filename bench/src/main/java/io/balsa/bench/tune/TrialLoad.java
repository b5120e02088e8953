package io.balsa.bench.tune;

import io.balsa.bench.load.Arrivals;
import io.balsa.bench.run.LoadSpec;

/**
 * The load of a trial.
 *
 * @param outstanding number of outstanding commands in the warm-up and the closed loop
 * @param warmupSeconds length of the warm-up, during which the hot code is compiled
 * @param closedSeconds length of the closed loop; the first fifth is not measured
 * @param openSeconds length of the open loop; the first fifth is not measured
 */
record TrialLoad(int outstanding, double warmupSeconds, double closedSeconds, double openSeconds) {
    private static final double WARMUP_SHARE = 0.4;
    private static final double CLOSED_SHARE = 0.25;
    private static final double OPEN_SHARE = 0.35;
    private static final double UNMEASURED = 0.2;

    /**
     * Target number of trials. Many short trials are better than a few long trials. But each trial must be long enough to warm up, and to
     * measure rare high latencies.
     */
    private static final double TRIALS = 70;

    private static final double SHORTEST = 3.5;
    private static final double LONGEST = 36;

    /**
     * Returns the load of a trial. Its length is chosen so that about {@code TRIALS} trials fit into a search of the given duration. But
     * the length is always between {@code SHORTEST} and {@code LONGEST} seconds.
     */
    static TrialLoad of(final double minutes, final int outstanding) {
        final double seconds =
                Math.max(SHORTEST, Math.min(LONGEST, 60 * minutes / TRIALS - ClusterArena.OVERHEAD_SECONDS));
        return new TrialLoad(outstanding, WARMUP_SHARE * seconds, CLOSED_SHARE * seconds, OPEN_SHARE * seconds);
    }

    /** Returns the total duration. */
    double seconds() {
        return warmupSeconds + closedSeconds + openSeconds;
    }

    LoadSpec closed(final String name) {
        return new LoadSpec(name, outstanding, null, UNMEASURED * closedSeconds, (1 - UNMEASURED) * closedSeconds);
    }

    LoadSpec open(final String name, final int ratePerSecond) {
        return new LoadSpec(
                name, 0, Arrivals.constant(ratePerSecond), UNMEASURED * openSeconds, (1 - UNMEASURED) * openSeconds);
    }
}
