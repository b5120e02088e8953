package io.balsa.bench.tune;

import io.balsa.bench.load.Arrivals;
import io.balsa.bench.measure.LoadSpec;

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
    /** The length of each loop in round trips, at least. */
    private static final int ROUND_TRIPS = 15;
    /** A smaller closed loop stands for a few callers, and stays as it is. */
    private static final int MANY = 64;
    /** Enough for 100,000 commands a second at a round trip of 40 ms. */
    private static final int ENOUGH = 4096;

    static TrialLoad shortest(final int outstanding) {
        return new TrialLoad(outstanding, SHORTEST / 2, SHORTEST / 2);
    }

    /**
     * Returns this load, or a larger one if its commands mostly wait for their round trip. Such a closed loop measures the distance between
     * the nodes, which no setting changes.
     *
     * @param roundTripSeconds the shortest response time under a light load
     * @param medianSeconds the median response time of this closed loop
     */
    TrialLoad filling(final double roundTripSeconds, final double medianSeconds) {
        final boolean waits = outstanding >= MANY && medianSeconds < 3 * roundTripSeconds;
        final double least = Math.min(LONGEST / 2, ROUND_TRIPS * roundTripSeconds);
        return new TrialLoad(
                waits ? Math.max(outstanding, Math.min(ENOUGH, 4 * outstanding)) : outstanding,
                Math.max(SHORTEST / 2, least),
                Math.max(SHORTEST / 2, least));
    }

    /** Returns this load, lengthened so that about {@code TRIALS} trials fit into the given time. */
    TrialLoad within(final double searchSeconds, final double overheadSeconds) {
        final double seconds = Math.max(seconds(), Math.min(LONGEST, searchSeconds / TRIALS - overheadSeconds));
        return new TrialLoad(outstanding, seconds / 2, seconds / 2);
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
