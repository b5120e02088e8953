package io.balsa.compare.verdict;

import java.util.Arrays;

/**
 * Detects whether values form two groups. This happens if the JIT compiler produces two different versions of the code in different forks.
 *
 * <p>The values are split at the point that gives the smallest variance within the groups. There are two groups if Ashman's D is above
 * {@value #APART}. D is the distance between the means of the groups, divided by their mean standard deviation. If all values come from one
 * normal distribution, D is about 2.7. Each group must contain at least a fifth of the values, so a short disturbance of the machine does
 * not count as a group.
 *
 * @param gap distance between the means of the groups
 * @param slower share of the values in the upper group
 */
record TwoGroups(double gap, double slower) {
    private static final double APART = 6;
    private static final double LEAST_SHARE = 0.2;
    private static final int LEAST_SIZE = 4;
    private static final TwoGroups NONE = new TwoGroups(0, 0);

    /** Looks for two groups. The gap is 0 if the values form only one group. */
    static TwoGroups of(final double[] values) {
        final double[] sorted = values.clone();
        Arrays.sort(sorted);
        final int least = Math.max(LEAST_SIZE, (int) Math.ceil(LEAST_SHARE * sorted.length));
        double tightest = Double.POSITIVE_INFINITY;
        TwoGroups found = NONE;
        for (int cut = least; cut <= sorted.length - least; cut++) {
            final double[] lower = meanAndSquares(sorted, 0, cut);
            final double[] upper = meanAndSquares(sorted, cut, sorted.length);
            final double squares = lower[1] + upper[1];
            if (squares < tightest) {
                tightest = squares;
                final double deviation = Math.sqrt((lower[1] / (cut - 1) + upper[1] / (sorted.length - cut - 1)) / 2);
                final double gap = upper[0] - lower[0];
                found = gap > APART * deviation
                        ? new TwoGroups(gap, (double) (sorted.length - cut) / sorted.length)
                        : NONE;
            }
        }
        return found;
    }

    private static double[] meanAndSquares(final double[] sorted, final int from, final int to) {
        double sum = 0;
        for (int i = from; i < to; i++) {
            sum += sorted[i];
        }
        final double mean = sum / (to - from);
        double squares = 0;
        for (int i = from; i < to; i++) {
            squares += (sorted[i] - mean) * (sorted[i] - mean);
        }
        return new double[] {mean, squares};
    }
}
