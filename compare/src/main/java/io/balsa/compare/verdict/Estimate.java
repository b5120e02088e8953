package io.balsa.compare.verdict;

import java.util.Arrays;
import java.util.Locale;
import org.apache.commons.statistics.descriptive.Variance;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * An estimated effect with its confidence interval. The effect is the change from arm A to arm B. The values are natural logarithms of the ratio
 * B / A: 0 means no difference, and a positive value means that B takes longer.
 *
 * @param effect the mean, or the Hodges-Lehmann estimate
 * @param low lower end of the interval
 * @param high upper end of the interval
 * @param confidence confidence of the interval; may be higher than requested, because a rank test allows only certain confidence levels
 * @param p two-sided p-value for the hypothesis that the arms do not differ
 * @param n number of pairs of forks; without pairs, number of forks in the smaller arm
 */
public record Estimate(double effect, double low, double high, double confidence, double p, int n) {
    /** With this many pairs more than the fewest, an interval of ranks no longer ends at the most extreme pair. */
    private static final int SPARE_PAIRS = 3;

    /** Returns the centre of at least two differences. Ranks resist outliers, but few pairs reach a high confidence only with Student's t. */
    static Estimate ofPairs(final double[] differences, final double confidence) {
        return differences.length < SignedRank.fewestPairs(confidence) + SPARE_PAIRS
                ? ofMean(differences, confidence)
                : SignedRank.of(differences, confidence);
    }

    /** Returns the mean of at least two values, with Student's interval. */
    static Estimate ofMean(final double[] values, final double confidence) {
        final TDistribution t = TDistribution.of(values.length - 1);
        final double mean = Arrays.stream(values).sum() / values.length;
        final double error = Math.sqrt(Variance.of(values).getAsDouble() / values.length);
        final double half = error * t.inverseSurvivalProbability((1 - confidence) / 2);
        return new Estimate(
                mean,
                mean - half,
                mean + half,
                confidence,
                mean == 0 ? 1 : 2 * t.survivalProbability(Math.abs(mean) / error),
                values.length);
    }

    /** Returns the smallest absolute effect in the interval; 0 if the interval contains 0. */
    public double certain() {
        return Math.max(0, Math.max(low, -high));
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%s, interval %s, p %.2g, n %d",
                Percent.signed(effect),
                Percent.interval(this, false),
                p,
                n);
    }

    /** Converts the logarithm of a ratio to a change in percent: 5 means five percent longer. */
    public static double percent(final double logRatio) {
        return 100 * Math.expm1(logRatio);
    }
}
