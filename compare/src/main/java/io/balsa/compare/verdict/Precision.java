package io.balsa.compare.verdict;

import io.balsa.compare.fork.ForkEffort;
import java.util.Arrays;

/**
 * Decides whether a benchmark has enough forks.
 *
 * <p>Stopping as soon as an ordinary interval gives an answer would multiply the error rate. Two rules are safe, as {@code ErrorRatesTest}
 * checks. The first gives up on passing when the interval is at most half as wide as the margin. The second needs a far higher
 * confidence, {@link Question#confidenceToStop}. Ranks of a few pairs cannot reach that confidence, so Student's t must confirm their answer.
 */
public final class Precision {
    /** Minimum number of pairs for a benchmark that passes. Fewer pairs could miss rare {@link Bursts}. */
    public static final int FEWEST_PAIRS = 12;

    /** Fewer pairs are enough if they have as many iterations as those of the usual length. */
    private static final int FEWEST_ITERATIONS = FEWEST_PAIRS * ForkEffort.USUAL_ITERATIONS;

    /** An early pass is never a false alarm. So it may risk this multiple of the error rate of other early ends. */
    private static final double RISK_OF_PASS = 10;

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
                    && toStop(part.logRatios(verdict.metric()), question, 1).low() > 0;
        });
    }

    private static boolean isKnown(final ForkPairs pairs, final Question question) {
        final Metric metric = Metric.choose(pairs.armA(), pairs.armB());
        final int iterations =
                pairs.armB().stream().mapToInt(fork -> fork.iterations().size()).sum();
        return (pairs.armA().size() >= FEWEST_PAIRS || iterations >= FEWEST_ITERATIONS)
                && pairs.canCompare(metric, question.confidence())
                && isSharp(pairs, metric, question)
                // If the scores object to the processor time, they must be sharp, too.
                && (Judge.paired(pairs, question).outcome()
                                == question.answer(metric.paired(pairs, question.confidence()))
                        || isSharp(pairs, Metric.WALL_TIME, question))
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
                || Math.max(
                                estimate.high(),
                                toStop(ratios, question, RISK_OF_PASS).high())
                        < margin
                || Math.min(estimate.low(), toStop(ratios, question, 1).low()) > margin;
    }

    /** Returns the interval that allows an early stop. */
    private static Estimate toStop(final double[] ratios, final Question question, final double riskFactor) {
        final double risk = 1 - question.confidenceToStop(ratios.length, SignedRank.fewestPairs(question.confidence()));
        return Estimate.ofMean(ratios, 1 - riskFactor * risk);
    }
}
