package io.balsa.compare.verdict;

import io.balsa.compare.fork.ForkRecord;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Finds costs that hit only a few iterations, such as collections, flushes and compactions. The median of the iterations ignores them, as it
 * ignores other processes. So each verdict is checked against the {@linkplain Metric#TOTAL_TIME total time}.
 *
 * <p>A rare burst also misses most forks, and a rank test would take it for an outlier. This check therefore uses the mean of the pairs, and
 * Student's t. If the mean is beyond the margin but not yet certain, the benchmark does not pass.
 */
final class Bursts {
    /** If total and median differ by less than this share of the margin, there are no bursts that matter. */
    private static final double LEAST_SHARE = 0.2;

    private Bursts() {}

    /** Returns the change of the total time, if it contradicts the outcome that {@code metric} gave. */
    static Optional<Estimate> objection(
            final ForkPairs pairs, final Metric metric, final Outcome typical, final Question question) {
        final double[] ratios = pairs.logRatios(Metric.TOTAL_TIME);
        final double effect = mean(ratios);
        if (Math.abs(effect) <= question.margin()
                || Math.abs(effect - mean(pairs.logRatios(Metric.WALL_TIME))) < LEAST_SHARE * question.margin()) {
            return Optional.empty();
        }
        final Estimate total = Estimate.ofMean(ratios, StoppingRule.FORKS.confidence(question));
        final Outcome outcome = question.answer(total);

        final boolean isSuspect = effect > 0
                && (metric != Metric.PROCESSOR_TIME
                        || undisturbed(pairs.armB()) - undisturbed(pairs.armA()) > question.margin());
        return (outcome.isChange() ? outcome != typical : typical.passes() && isSuspect)
                ? Optional.of(total)
                : Optional.empty();
    }

    /** Returns the mean logarithm of the total times, without the waits for a processor, which other processes cause. */
    private static double undisturbed(final List<ForkRecord> forks) {
        return mean(forks.stream()
                .mapToDouble(fork -> Metric.logOfTotal(fork, 0, Metric::undisturbed))
                .toArray());
    }

    private static double mean(final double[] values) {
        return Arrays.stream(values).average().orElseThrow();
    }
}
