package io.balsa.compare.verdict;

/**
 * Selects the ends of a confidence interval among sorted elementary estimates. These are Walsh averages for pairs, or differences between
 * two samples. The distribution of the rank statistic determines how many of them are cut off at each end.
 */
final class RankInterval {
    private RankInterval() {}

    /**
     * Returns the index of the lower end among the sorted estimates, from 0.
     *
     * @param distribution probability of each value of the statistic, from 0. The probability of 0 must be at most {@code (1 - confidence) / 2}
     */
    static int rank(final double[] distribution, final double confidence) {
        final double tail = (1 - confidence) / 2;
        double below = 0;
        int rank = -1;
        while (below + distribution[rank + 1] <= tail) {
            below += distribution[++rank];
        }
        return rank;
    }

    /** Returns the confidence of the interval whose lower end has this index. */
    static double confidence(final double[] distribution, final int rank) {
        double below = 0;
        for (int value = 0; value <= rank; value++) {
            below += distribution[value];
        }
        return 1 - 2 * below;
    }
}
