package io.balsa.compare.verdict;

import java.util.Arrays;

/**
 * Decides whether a benchmark has enough forks. It has enough if each of its intervals is at most half as wide as the margin. More forks would
 * then rarely change a verdict.
 *
 * <p>The decision uses only the width of an interval, not its position. Stopping as soon as the result looks good would increase the error
 * rate. Stopping as soon as the result is precise does not have this problem; {@code ErrorRatesTest} checks this. A benchmark also goes on while
 * {@link Bursts} are suspected but not proven.
 */
public final class Precision {
    /** Minimum number of pairs of forks. With fewer pairs, even the width of the interval is uncertain. */
    private static final int FEWEST_PAIRS = 12;

    private Precision() {}

    /** Returns whether the result is precise enough, so that more forks are not needed. */
    public static boolean suffices(final ForkPairs pairs, final Question question) {
        return pairs.withMethods().stream().allMatch(part -> isKnown(part, question));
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
        return estimate.high() - estimate.low() <= quantity.ask(question).margin() / 2;
    }
}
