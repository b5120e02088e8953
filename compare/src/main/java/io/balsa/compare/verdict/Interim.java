package io.balsa.compare.verdict;

import io.balsa.compare.fork.ScoreUnit;
import org.apache.commons.statistics.descriptive.Median;

/** What the pairs of a benchmark show before its verdict. It guides the order of the forks, and informs the user. */
public final class Interim {
    static final String UNCERTAIN = "nothing is certain yet";

    /** The scores are means of wall times. An estimate that differs from their change by more than this names its metric. */
    private static final double SAME_CHANGE = 0.02;

    private Interim() {}

    /** Returns whether the estimate is beyond the margin, in either direction. */
    public static boolean looksChanged(final ForkPairs pairs, final Question question) {
        return pairs.withMethods().stream().anyMatch(part -> Math.abs(effect(part)) > question.margin());
    }

    /** Returns both scores: {@code 507.0 to 147.0 ops/s}. There must be a pair. */
    public static String scores(final ForkPairs pairs) {
        final JmhScore score = JmhScore.of(pairs.armB());
        return JmhScore.digits(score.mean(pairs.armA())) + " to " + score.text(score.mean(pairs.armB()));
    }

    /** Returns whether the estimate is a slowdown beyond the margin. */
    public static boolean looksSlower(final ForkPairs pairs, final Question question) {
        return worstEffect(pairs) > question.margin();
    }

    /** Returns the highest estimate of a benchmark and its methods; NaN without any pair. */
    public static double worstEffect(final ForkPairs pairs) {
        return pairs.withMethods().stream()
                .mapToDouble(Interim::effect)
                .filter(effect -> !Double.isNaN(effect))
                .max()
                .orElse(Double.NaN);
    }

    /** Returns the estimate: {@code +1.2%, 2 pairs}. There must be a pair. */
    public static String change(final ForkPairs pairs) {
        final int count = pairs.armA().size();
        final double effect = effect(pairs);
        final JmhScore score = JmhScore.of(pairs.armB());
        final boolean isRate = score.unit().isRate();
        final double ofScores = (isRate ? -1 : 1) * Math.log(score.mean(pairs.armB()) / score.mean(pairs.armA()));
        final String name = Math.abs(effect - ofScores) > SAME_CHANGE
                ? "typical " + Metric.choose(pairs.armA(), pairs.armB()) + " "
                : "";
        return name + Percent.ofScore(effect, isRate && name.isEmpty()) + ", " + count
                + (count == 1 ? " pair" : " pairs");
    }

    /** Returns the scores of a pair that still runs, from its times per operation. */
    public static String provisional(final ScoreUnit unit, final double oldNs, final double newNs) {
        return "provisional: " + JmhScore.digits(unit.fromNs(oldNs)) + " to "
                + new JmhScore(unit).text(unit.fromNs(newNs)) + ", "
                + Percent.ofScore(Math.log(newNs / oldNs), unit.isRate());
    }

    /** Returns what the interval of a planned check proves about the time: {@code not slower by more than 12%}. */
    public static String certain(final Verdict checked) {
        final Estimate estimate = checked.estimate();
        if (estimate == null || checked.outcome() == Outcome.UNSTABLE) {
            return UNCERTAIN;
        }
        if (estimate.high() < 0) {
            return "faster by at least " + Percent.unsigned(-estimate.high());
        }
        return estimate.low() > 0 && estimate.effect() > checked.band().change()
                ? "slower by at least " + Percent.unsigned(estimate.low())
                : "not slower by more than " + Percent.unsigned(estimate.high());
    }

    /** Like {@link #certain(Verdict)}, after a space and the name of the figure. Withholds a bound that the pairs since the check contradict. */
    public static String certain(final Verdict checked, final ForkPairs pairs) {
        final String figure = checked.key().substring(pairs.key().length())
                + (checked.metric() == Metric.choose(pairs.armA(), pairs.armB())
                                || !checked.key().equals(pairs.key())
                        ? ""
                        : " " + checked.metric());
        final Estimate estimate = checked.estimate();
        final boolean isOutdated = figure.isEmpty()
                && estimate != null
                && estimate.n() < pairs.armA().size()
                && (effect(pairs) > estimate.high() || effect(pairs) < estimate.low());
        return estimate == null || isOutdated ? " " + UNCERTAIN : figure + " " + certain(checked);
    }

    /** Returns the median of the pairs; NaN without any. */
    static double effect(final ForkPairs pairs) {
        return Median.withDefaults().evaluate(pairs.logRatios(Metric.choose(pairs.armA(), pairs.armB())));
    }
}
