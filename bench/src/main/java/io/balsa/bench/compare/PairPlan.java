package io.balsa.bench.compare;

/**
 * Divides the time of a {@link LoadComparison} among pairs of starts. Times count from the start of the comparison.
 *
 * <p>Two pairs can show only a large slowdown, and four usually clear unchanged code. So a slow warm-up is cut short rather than left to use
 * the time of the other pairs.
 *
 * @param seconds the limit
 * @param fewestPairs pairs that are still needed for any verdict, at least 1
 */
record PairPlan(double seconds, int fewestPairs) {
    private static final int WANTED_PAIRS = 4;

    /** A pair may take this long before the number of pairs matters more than their warmth. */
    private static final double WARM_PAIR_SECONDS = 150;

    private static final double WARMUP_SHARE = 0.8;

    /** Shortest time for the turns of a warm pair. Beyond it, another start tells more than further turns do. */
    private static final double TURNS_SECONDS = 20;

    /** Time to read the stages of a pair, and to stop its clusters. */
    private static final double CLOSING_SECONDS = 4;

    /** Under a shorter limit, the fewest pairs may still take this long, as the fewest forks may. */
    private static final double GRACE_SECONDS = 60;

    /** Returns how long a comparison with the given limit may take. */
    static double secondsAtMost(final double seconds) {
        return Math.max(seconds, GRACE_SECONDS);
    }

    /** Returns when the warm-up of a pair that starts at the given time must end. */
    double warmUntil(final double fromSeconds) {
        final double share = Math.max(seconds / WANTED_PAIRS, Math.min(WARM_PAIR_SECONDS, seconds / fewestPairs));
        return fromSeconds + WARMUP_SHARE * (Math.min(share, seconds - fromSeconds) - 2 * CLOSING_SECONDS);
    }

    /** The turns of the current pair, and the number of pairs that follow it. */
    record Rest(double turnSeconds, int pairs) {}

    /** Plans the time after a warm-up. The first pair has the number 1. */
    Rest afterWarmup(final int pair, final double fromSeconds, final double nowSeconds) {
        final double cost = nowSeconds - fromSeconds + CLOSING_SECONDS;
        final double left = seconds - nowSeconds - CLOSING_SECONDS;
        final double turns = Math.min(TURNS_SECONDS, cost);
        final int needed = nowSeconds + cost <= secondsAtMost(seconds) ? fewestPairs - pair : 0;
        final int pairs = Math.max(Math.max(0, needed), (int) ((left - turns) / (cost + turns)));
        return new Rest(Math.max(0, (left - pairs * cost) / (pairs + 1)), pairs);
    }
}
