package io.balsa.compare.verdict;

/**
 * Selects the two ends of a confidence interval from a sorted list of estimates. For paired values, each pair gives a difference, and the
 * list contains the averages of any two differences (Walsh averages). For two independent samples, the list contains all differences
 * between their values. The distribution of the rank statistic determines how many estimates are cut off at each end.
 */
final class RankInterval {
    private RankInterval() {}

    /**
     * Returns the zero-based index of the interval's lower end in the sorted estimates.
     *
     * @param distribution element i is the probability that the rank statistic equals i. Element 0 must be at most
     *     {@code (1 - confidence) / 2}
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

    /** Returns the confidence of the interval whose lower end has the index {@code rank} in sorted order. */
    static double confidence(final double[] distribution, final int rank) {
        double below = 0;
        for (int value = 0; value <= rank; value++) {
            below += distribution[value];
        }
        return 1 - 2 * below;
    }
}
