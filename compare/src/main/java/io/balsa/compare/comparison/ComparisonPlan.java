package io.balsa.compare.comparison;

import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.Percentile;
import io.balsa.compare.verdict.Question;
import java.util.List;
import java.util.Map;

/**
 * The benchmarks of a comparison, and its duration.
 *
 * @param benchmarks each benchmark, with the length of its forks
 * @param seconds total time for both arms; the comparison takes longer if the minimum number of forks needs more time
 * @param question the question to answer, with its margin
 * @param settings the settings from which this plan was made, by key; saved with the result
 */
public record ComparisonPlan(
        List<ForkPlan> benchmarks, double seconds, Question question, Map<String, String> settings) {
    /** Minimum number of pairs of forks that a 95% confidence interval needs. A block runs one pair for each benchmark. */
    private static final int FEWEST_BLOCKS = 6;

    /** Number of verdicts for a benchmark that measures each operation separately: one for the mean, and one for each percentile. */
    private static final int SAMPLED_VERDICTS = 1 + Percentile.values().length;

    /**
     * Returns the minimum number of pairs of forks that can show a significant change. If the same arm is slower in all {@code n} pairs,
     * the signed-rank test gives {@code p = 2^(1 - n)}. Holm's adjustment multiplies the smallest p-value by the number of verdicts. The
     * product must not exceed the significance level alpha.
     *
     * @param forks the forks that have run; they show which benchmarks are groups, with more verdicts
     */
    int fewestBlocks(final Question asked, final List<ForkRecord> forks) {
        final int verdicts = benchmarks.stream()
                .mapToInt(plan ->
                        (plan.mode() == ForkPlan.Mode.SAMPLE ? SAMPLED_VERDICTS : 1) * (1 + methods(plan, forks)))
                .sum();
        int pairs = FEWEST_BLOCKS;
        while (verdicts * Math.scalb(1.0, 1 - pairs) > asked.alpha()) {
            pairs++;
        }
        return pairs;
    }

    private static int methods(final ForkPlan plan, final List<ForkRecord> forks) {
        return forks.stream()
                .filter(fork -> fork.key().equals(plan.key()))
                .findFirst()
                .map(fork -> fork.details().methods().size())
                .orElse(0);
    }

    /** Returns the approximate maximum duration of a comparison of two arms. */
    public double secondsAtMost() {
        return Math.max(seconds, secondsOf(2 * fewestBlocks(question, List.of())));
    }

    /** Returns the approximate total duration if each benchmark runs the given number of forks. */
    public double secondsOf(final int forks) {
        return forks * benchmarks.stream().mapToDouble(ForkPlan::seconds).sum();
    }
}
