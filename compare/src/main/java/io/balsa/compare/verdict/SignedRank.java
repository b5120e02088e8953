package io.balsa.compare.verdict;

import java.util.Arrays;
import org.apache.commons.statistics.descriptive.Median;
import org.apache.commons.statistics.inference.WilcoxonSignedRankTest;

/**
 * Estimates the centre of the differences of pairs, and tests whether it is 0.
 *
 * <p>The test is Wilcoxon's signed-rank test. The estimate is the Hodges-Lehmann estimator: the median of the Walsh averages
 * {@code (d[i] + d[j]) / 2, i <= j}. The interval is Tukey's interval, whose ends are two of these averages. For any number of pairs, the ends
 * are selected with the exact null distribution of the signed-rank statistic. See Hollander, Wolfe, Chicken, "Nonparametric Statistical
 * Methods", 3.1 to 3.3.
 *
 * <p>Differences of 0 and ties (equal differences) do not matter for the interval. In the test, zeros are ranked but not added to the sum
 * (Pratt), and ties get their mean rank. The p-value then comes from the normal approximation with a correction for ties. This case is rare,
 * because measured times are almost never equal.
 */
public final class SignedRank {
    private SignedRank() {}

    /** Returns the minimum number of pairs for an interval with this confidence. */
    public static int fewestPairs(final double confidence) {
        int pairs = 1;
        while (2 * Math.pow(0.5, pairs) > 1 - confidence) {
            pairs++;
        }
        return pairs;
    }

    /**
     * Estimates the centre of differences.
     *
     * @param differences differences of the pairs, at least {@link #fewestPairs}
     * @param confidence confidence of the interval, above 0 and below 1
     */
    public static Estimate of(final double[] differences, final double confidence) {
        final int n = differences.length;
        if (n < fewestPairs(confidence)) {
            throw new IllegalArgumentException(
                    "too few pairs for the interval: pairs=" + n + ", needed=" + fewestPairs(confidence));
        }
        final double[] averages = walshAverages(differences);
        final double[] distribution = distribution(n);
        final int rank = RankInterval.rank(distribution, confidence);
        return new Estimate(
                Median.withDefaults().evaluate(averages.clone()),
                averages[rank],
                averages[averages.length - 1 - rank],
                RankInterval.confidence(distribution, rank),
                pValue(differences),
                n);
    }

    private static double pValue(final double[] differences) {
        if (Arrays.stream(differences).allMatch(difference -> difference == 0)) {
            return 1;
        }
        return WilcoxonSignedRankTest.withDefaults().test(differences).getPValue();
    }

    /** Returns all Walsh averages in ascending order. */
    private static double[] walshAverages(final double[] differences) {
        final int n = differences.length;
        final double[] averages = new double[n * (n + 1) / 2];
        int next = 0;
        for (int i = 0; i < n; i++) {
            for (int j = i; j < n; j++) {
                averages[next++] = (differences[i] + differences[j]) / 2;
            }
        }
        Arrays.sort(averages);
        return averages;
    }

    /** Returns the null distribution of the signed-rank statistic for {@code n} pairs: the probability of each sum of positive ranks. */
    private static double[] distribution(final int n) {
        final double[] probability = new double[n * (n + 1) / 2 + 1];
        probability[0] = 1;
        for (int rank = 1; rank <= n; rank++) {
            for (int sum = rank * (rank + 1) / 2; sum >= 0; sum--) {
                probability[sum] = (probability[sum] + (sum >= rank ? probability[sum - rank] : 0)) / 2;
            }
        }
        return probability;
    }
}
