package io.balsa.bench.tune;

import io.balsa.bench.load.Arrivals;
import io.balsa.bench.run.LoadSpec;

/**
 * The load of a trial.
 *
 * @param outstanding number of outstanding commands in the warm-up and the closed loop
 * @param closedSeconds length of the closed loop; the first fifth is not measured
 * @param openSeconds length of the open loop; the first fifth is not measured
 */
record TrialLoad(int outstanding, double closedSeconds, double openSeconds) {
    private static final double UNMEASURED = 0.2;
    /** Target number of trials. Many short trials are better than a few long ones, but each must see rare high latencies. */
    private static final double TRIALS = 150;

    private static final double SHORTEST = 1.2;
    private static final double LONGEST = 24;

    /** Returns the load with which about {@code TRIALS} trials fit into the given time. */
    static TrialLoad of(final double searchSeconds, final double overheadSeconds, final int outstanding) {
        final double seconds = Math.max(SHORTEST, Math.min(LONGEST, searchSeconds / TRIALS - overheadSeconds));
        return new TrialLoad(outstanding, seconds / 2, seconds / 2);
    }

    static TrialLoad shortest(final int outstanding) {
        return of(0, 0, outstanding);
    }

    /** Returns the total duration. */
    double seconds() {
        return closedSeconds + openSeconds;
    }

    LoadSpec closed(final String name) {
        return new LoadSpec(name, outstanding, null, UNMEASURED * closedSeconds, (1 - UNMEASURED) * closedSeconds);
    }

    LoadSpec open(final String name, final int ratePerSecond) {
        return new LoadSpec(
                name, 0, Arrivals.constant(ratePerSecond), UNMEASURED * openSeconds, (1 - UNMEASURED) * openSeconds);
    }
}
