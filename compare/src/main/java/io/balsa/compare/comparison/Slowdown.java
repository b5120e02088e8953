package io.balsa.compare.comparison;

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
 */
public record Slowdown(String key, double size) {
    /** Returns the regression with the highest ratio of slowdown to margin; empty if there is no regression. */
    public static Optional<Slowdown> clearest(final List<Verdict> verdicts) {
        return verdicts.stream()
                .filter(verdict -> verdict.outcome() == Outcome.REGRESSED)
                .max(Comparator.comparingDouble(
                        verdict -> sizeOf(verdict) / verdict.band().change()))
                .map(verdict -> new Slowdown(verdict.key(), sizeOf(verdict)));
    }

    private static double sizeOf(final Verdict verdict) {
        final Estimate estimate = verdict.estimate();
        return Objects.requireNonNull(estimate, "a regression has an estimate").effect();
    }

    /**
     * Returns whether a commit has this slowdown, according to the verdicts on that commit. The result REGRESSED means yes. EQUIVALENT and
     * IMPROVED mean no. INCONCLUSIVE and UNSTABLE mean that the answer is unknown.
     */
    public Outcome in(final List<Verdict> verdicts) {
        final Optional<Verdict> same =
                verdicts.stream().filter(verdict -> verdict.key().equals(key)).findFirst();
        if (same.isEmpty()) {
            return Outcome.UNSTABLE;
        }
        final Estimate estimate = same.get().estimate();
        final Outcome outcome = same.get().outcome();
        return estimate == null || outcome == Outcome.UNSTABLE
                ? outcome
                : Question.DEFAULT.within(size / 2).answer(estimate);
    }
}
