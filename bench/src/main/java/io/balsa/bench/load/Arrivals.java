package io.balsa.bench.load;

/**
 * The schedule of an open loop: a rate, and the gaps between commands. The gaps are either equal or random. Random gaps
 * imitate independent users.
 *
 * <p>Each call of {@link #times} returns the same sequence of times. So the sending thread and the thread that wakes it can follow the same
 * schedule without sharing state.
 *
 * @param ratePerSecond mean rate per second, at least 1
 * @param seed seed of POISSON gaps, 0 for CONSTANT; the same seed gives the same gaps
 */
public record Arrivals(Kind kind, int ratePerSecond, long seed) {
    /** The distribution of the gaps between commands. */
    public enum Kind {
        /** Equal gaps. */
        CONSTANT,
        /** Exponential gaps. The number of commands in any period then has a Poisson distribution, with bursts and pauses. */
        POISSON
    }

    /** Checks the rate. */
    public Arrivals {
        if (ratePerSecond < 1) {
            throw new IllegalArgumentException("the rate must be 1 or more: ratePerSecond=" + ratePerSecond);
        }
    }

    /** Returns arrivals with equal gaps. */
    public static Arrivals constant(final int ratePerSecond) {
        return new Arrivals(Kind.CONSTANT, ratePerSecond, 0);
    }

    /** Returns arrivals with exponential gaps. */
    public static Arrivals poisson(final int ratePerSecond, final long seed) {
        return new Arrivals(Kind.POISSON, ratePerSecond, seed);
    }

    /** Returns the same arrivals at another rate. */
    public Arrivals at(final int otherRatePerSecond) {
        return new Arrivals(kind, otherRatePerSecond, seed);
    }

    /**
     * Returns the times at which the commands of a load are due.
     *
     * @param startNs start of the load, on the monotonic clock
     */
    public ArrivalTimes times(final long startNs) {
        return kind == Kind.CONSTANT
                ? new EvenTimes(startNs, ratePerSecond)
                : new PoissonTimes(startNs, ratePerSecond, seed);
    }
}
