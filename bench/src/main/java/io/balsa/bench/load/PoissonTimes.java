package io.balsa.bench.load;

import java.util.SplittableRandom;

/** Arrival times with exponentially distributed gaps, which come from a seeded random generator. */
final class PoissonTimes implements ArrivalTimes {
    private static final double NS_PER_SECOND = 1e9;

    private final long startNs;
    private final double meanGapNs;
    private final SplittableRandom random;
    /** The time from the start of the load to the next command, without rounding. Rounding each gap would change the rate. */
    private double sinceStartNs;

    PoissonTimes(final long startNs, final int ratePerSecond, final long seed) {
        this.startNs = startNs;
        meanGapNs = NS_PER_SECOND / ratePerSecond;
        random = new SplittableRandom(seed);
    }

    @Override
    public long nextNs() {
        // nextDouble() is in [0, 1). So 1 minus that value is never 0, and its logarithm is finite.
        sinceStartNs -= meanGapNs * Math.log(1 - random.nextDouble());
        return startNs + (long) sinceStartNs;
    }
}
