package io.balsa.compare.verdict;

import io.balsa.compare.fork.ForkRecord;
import java.util.Arrays;
import java.util.List;
import org.apache.commons.statistics.descriptive.Variance;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * A quantity of one build: the mean over its forks, with Student's interval on a logarithmic scale.
 * Each fork counts once, because the iterations of one JVM
 * share its compiled code and are not independent.
 *
 * @param low lower end of the interval; NaN if there is only one fork
 * @param high upper end of the interval; NaN if there is only one fork
 */
public record Level(double value, double low, double high) {
    /** Estimates a quantity from at least one successful fork. */
    public static Level of(final Quantity quantity, final List<ForkRecord> forks) {
        final double[] logs = quantity.logsOf(forks);
        final double mean =
                Math.log(Arrays.stream(logs).map(Math::exp).average().orElseThrow());
        final double half = logs.length < 2
                ? Double.NaN
                : Math.sqrt(Variance.of(logs).getAsDouble() / logs.length)
                        * TDistribution.of(logs.length - 1).inverseSurvivalProbability((1 - Question.CONFIDENCE) / 2);
        return new Level(Math.exp(mean), Math.exp(mean - half), Math.exp(mean + half));
    }
}
