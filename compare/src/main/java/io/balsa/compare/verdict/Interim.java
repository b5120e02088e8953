package io.balsa.compare.verdict;

import java.util.Objects;
import org.apache.commons.statistics.descriptive.Median;

/** What the pairs of a benchmark show before its verdict. It guides the order of the forks, informs the user, and decides nothing. */
public final class Interim {
    private Interim() {}

    /** Returns whether the estimate is beyond the margin, in either direction. */
    public static boolean looksChanged(final ForkPairs pairs, final Question question) {
        return pairs.withMethods().stream()
                .anyMatch(part -> Math.abs(Median.withDefaults().evaluate(ratios(part))) > question.margin());
    }

    /** Returns both scores: {@code 507.0 to 147.0 ops/s}. There must be a pair. */
    public static String scores(final ForkPairs pairs) {
        final JmhScore score = JmhScore.of(pairs.armB());
        return JmhScore.digits(score.mean(pairs.armA())) + " to " + score.text(score.mean(pairs.armB()));
    }

    /** Returns the estimate and its interval. Until there are enough pairs for ranks, the interval is Student's. There must be a pair. */
    public static String change(final ForkPairs pairs, final Question question) {
        final boolean isRate = JmhScore.of(pairs.armB()).unit().isRate();
        final double[] ratios = ratios(pairs);
        if (ratios.length == 1) {
            return Percent.ofScore(ratios[0], isRate) + ", 1 pair";
        }
        final Estimate estimate = Objects.requireNonNullElse(
                Judge.paired(pairs, question).estimate(), Estimate.ofMean(ratios, question.confidence()));
        return Percent.ofScore(estimate.effect(), isRate) + " (" + Percent.interval(estimate, isRate) + "), "
                + ratios.length + " pairs";
    }

    private static double[] ratios(final ForkPairs pairs) {
        return pairs.logRatios(Metric.choose(pairs.armA(), pairs.armB()));
    }
}
