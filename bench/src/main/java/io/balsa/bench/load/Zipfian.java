package io.balsa.bench.load;

/**
 * Draws ranks from 0, where rank r has a probability proportional to 1 / (r + 1)^0.99. The method is that of Gray and others, "Quickly
 * Generating Billion-Record Synthetic Databases", which YCSB uses too. Threading: stateless.
 */
final class Zipfian {
    private static final double SKEW = 0.99;
    private static final double FIRST_TWO = 1 + Math.pow(2, -SKEW);
    /** Riemann's zeta function at {@link #SKEW}. */
    private static final double ZETA = -99.423512978;

    private Zipfian() {}

    /** Returns a rank below {@code count}, given a uniform number from 0 to 1. */
    static long rank(final long count, final double uniform) {
        // The sum of all weights, by the Euler-Maclaurin formula. So the count may change from draw to draw.
        final double sum = ZETA + Math.pow((double) count, -SKEW) * (count / (1 - SKEW) + 0.5 - SKEW / 12 / count);
        if (uniform * sum < FIRST_TWO || count <= 2) {
            return uniform * sum < 1 ? 0 : Math.min(1, count - 1);
        }
        final double slope = (1 - Math.pow(2.0 / count, 1 - SKEW)) / (1 - FIRST_TWO / sum);
        return Math.min(count - 1, (long) (count * Math.pow(1 - slope * (1 - uniform), 1 / (1 - SKEW))));
    }
}
