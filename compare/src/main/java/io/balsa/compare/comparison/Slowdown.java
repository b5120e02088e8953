package io.balsa.compare.comparison;

import io.balsa.compare.comparison.Bisection.Side;
import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.Verdict;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A slowdown between two commits. The commit that caused it is not known yet.
 *
 * <p>A commit counts as slow only if it shows more than half of this slowdown. So the bisection ignores commits that cause only a smaller
 * slowdown.
 *
 * @param key name of the verdict that showed the slowdown
 * @param size {@code ln(new time / old time)}
 * @param marginPercent the margin with which a comparison ends as soon as it is certain on which side of the half a commit lies
 */
public record Slowdown(String key, double size, double marginPercent) {
    /** The largest margin that a comparison accepts. */
    private static final double MOST_PERCENT = 99;

    /** Returns the regression with the highest ratio of slowdown to margin; empty if there is no regression. */
    public static Optional<Slowdown> clearest(final List<Verdict> verdicts, final Question asked) {
        return verdicts.stream()
                .filter(verdict -> verdict.outcome() == Outcome.REGRESSED)
                .max(Comparator.comparingDouble(
                        verdict -> sizeOf(verdict) / verdict.band().change()))
                .map(verdict -> new Slowdown(verdict.key(), sizeOf(verdict), marginFor(verdict, asked)));
    }

    /** The margin of a percentile is a multiple of the one that a comparison gets. */
    private static double marginFor(final Verdict verdict, final Question asked) {
        final double multiple = Math.expm1(verdict.band().change()) / Math.expm1(asked.margin());
        return Math.min(MOST_PERCENT, Estimate.percent(sizeOf(verdict) / 2) / multiple);
    }

    private static double sizeOf(final Verdict verdict) {
        final Estimate estimate = verdict.estimate();
        return Objects.requireNonNull(estimate, "a regression has an estimate").effect();
    }

    /** Returns whether a commit has this slowdown, according to the verdicts on that commit. */
    public Side sideOf(final List<Verdict> verdicts) {
        // An interval can look clear although the verdict is open, as when an undisturbed run disputes it.
        final Estimate estimate = verdicts.stream()
                .filter(verdict -> verdict.key().equals(key))
                .filter(verdict ->
                        verdict.outcome().passes() || verdict.outcome().isChange())
                .findFirst()
                .map(Verdict::estimate)
                .orElse(null);
        if (estimate == null) {
            return verdicts.isEmpty() ? Side.BROKEN : Side.UNCLEAR;
        }
        final Outcome outcome = Question.DEFAULT.within(size / 2).answer(estimate);
        return outcome == Outcome.REGRESSED ? Side.SLOW : outcome.passes() ? Side.FAST : Side.UNCLEAR;
    }
}
