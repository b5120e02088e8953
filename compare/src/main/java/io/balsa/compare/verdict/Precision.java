package io.balsa.compare.verdict;

import java.util.Arrays;
import org.apache.commons.statistics.descriptive.Variance;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * Decides whether a benchmark has enough forks.
 *
 * <p>Stopping as soon as an ordinary interval gives an answer would multiply the error rate. Two rules are safe, as {@code ErrorRatesTest}
 * checks. The first gives up on passing when the interval is at most half as wide as the margin. The second needs a far higher
 * confidence, {@link Question#confidenceToStop}. Ranks of a few pairs cannot reach that confidence, so Student's t must confirm their answer.
 */
public final class Precision {
    /** Minimum number of pairs for a benchmark that passes. Fewer pairs could miss rare {@link Bursts}. */
    private static final int FEWEST_PAIRS = 12;

    private Precision() {}

    /** Returns whether the result is precise enough, so that more forks are not needed. */
    public static boolean suffices(final ForkPairs pairs, final Question question) {
        return pairs.withMethods().stream().allMatch(part -> isKnown(part, question));
    }

    /**
     * Returns whether a benchmark is slower beyond doubt.
     *
     * @param verdicts number of verdicts in the comparison; the answer must survive Holm's adjustment for them
     */
    public static boolean provesSlower(final ForkPairs pairs, final Question question, final int verdicts) {
        return pairs.withMethods().stream().anyMatch(part -> {
            final Verdict verdict = Judge.paired(part, question);
            final Estimate estimate = verdict.estimate();
            return verdict.outcome() == Outcome.REGRESSED
                    && estimate != null
                    && estimate.low() > question.margin()
                    && estimate.p() * verdicts <= question.alpha()
                    && bound(part.logRatios(verdict.metric()), question, -1) > 0;
        });
    }

    private static boolean isKnown(final ForkPairs pairs, final Question question) {
        final Metric metric = Metric.choose(pairs.armA(), pairs.armB());
        return pairs.armA().size() >= FEWEST_PAIRS
                && isSharp(pairs, metric, question)
                && Bursts.objection(pairs, metric, Outcome.EQUIVALENT, question).stream()
                        .allMatch(total -> question.answer(total).isChange())
                && Arrays.stream(Percentile.values())
                        .filter(percentile -> pairs.canCompare(percentile, question.confidence()))
                        .allMatch(percentile -> isSharp(pairs, percentile, question));
    }

    private static boolean isSharp(final ForkPairs pairs, final Quantity quantity, final Question question) {
        final Estimate estimate = quantity.paired(pairs, question.confidence());
        final double margin = quantity.ask(question).margin();
        final double[] ratios = pairs.logRatios(quantity);
        // An interval can be narrow by chance. So it ends a pass only when resumed, after a planned number of pairs.
        return (estimate.high() - estimate.low() <= margin / 2 && (estimate.high() >= margin || question.look() > 1))
                || Math.max(estimate.high(), bound(ratios, question, 1)) < margin
                || Math.min(estimate.low(), bound(ratios, question, -1)) > margin;
    }

    /** Returns the lower (-1) or upper (1) end of the interval that allows an early stop. */
    private static double bound(final double[] ratios, final Question question, final int side) {
        final int n = ratios.length;
        final double risk = 1 - question.confidenceToStop(n, SignedRank.fewestPairs(question.confidence()));
        final double error = Math.sqrt(Variance.of(ratios).getAsDouble() / n);
        return Arrays.stream(ratios).sum() / n
                + side * error * TDistribution.of(n - 1).inverseSurvivalProbability(risk / 2);
    }
}
