package io.balsa.compare.comparison;

import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.Percentile;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.RankSum;
import io.balsa.compare.verdict.SignedRank;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The benchmarks of a comparison, and its duration.
 *
 * @param benchmarks each benchmark, with the length of its forks
 * @param seconds time limit for both arms; see {@link #secondsAtMost}
 * @param question the question to answer, with its margin
 * @param settings the settings from which this plan was made, by key; saved with the result
 */
public record ComparisonPlan(
        List<ForkPlan> benchmarks, double seconds, Question question, Map<String, String> settings) {
    /** Minimum number of pairs of forks that a 95% confidence interval needs. A block runs one pair for each benchmark. */
    private static final int FEWEST_BLOCKS = 6;

    private static final double MINUTE_SECONDS = 60;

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
        final int verdicts = verdicts(forks);
        int pairs = FEWEST_BLOCKS;
        while (verdicts * Math.scalb(1.0, 1 - pairs) > asked.alpha()) {
            pairs++;
        }
        return pairs;
    }

    /** Returns the minimum number of pairs for a benchmark that passes. That needs no adjustment, but more allocation must be able to show. */
    int fewestToPass(final Question asked) {
        int pairs = SignedRank.fewestPairs(asked.confidence());
        while (!RankSum.enough(pairs, pairs, 1 - asked.alpha() / benchmarks.size())) {
            pairs++;
        }
        return pairs;
    }

    int verdicts(final List<ForkRecord> forks) {
        final Map<String, Integer> methods = forks.stream()
                .filter(fork -> !fork.details().methods().isEmpty())
                .collect(Collectors.toMap(
                        ForkRecord::key, fork -> fork.details().methods().size(), Math::max));
        return benchmarks.stream()
                .mapToInt(plan -> (plan.mode() == ForkPlan.Mode.SAMPLE ? SAMPLED_VERDICTS : 1)
                        * (1 + methods.getOrDefault(plan.key(), 0)))
                .sum();
    }

    /** Returns the approximate duration of the fewest pairs that give each benchmark a verdict. */
    public double fewestSeconds() {
        return secondsOf(2 * fewestBlocks(question, List.of()));
    }

    /** Returns the time at which running forks are killed. It exceeds {@link #seconds} only so that the fewest pairs can end within a minute. */
    public double secondsAtMost() {
        return fewestSeconds() <= MINUTE_SECONDS ? Math.max(seconds, MINUTE_SECONDS) : seconds;
    }

    /** Returns the approximate total duration if each benchmark runs the given number of forks. */
    public double secondsOf(final int forks) {
        return forks * benchmarks.stream().mapToDouble(ForkPlan::seconds).sum();
    }

    /** Like {@link #secondsOf}, if every warm-up reaches its limit. */
    public double longestSecondsOf(final int forks) {
        return forks * benchmarks.stream().mapToDouble(ForkPlan::longestSeconds).sum();
    }
}
