package io.balsa.compare.comparison;

import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.Percentile;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.RankSum;
import java.util.List;
import java.util.Locale;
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
    /** The start of the reason for a benchmark whose warm-up was shorter than its project declares. */
    static final String CUT = "the time limit has cut the declared warm-up";

    /** Minimum number of pairs for a benchmark that passes. A block runs one pair for each benchmark. */
    static final int FEWEST_TO_PASS = 4;

    /** The pairs with which a benchmark usually gets its verdict, if the late turns of its first pair count as two. */
    private static final int USUAL_BLOCKS = 6;

    private static final double MS_PER_SECOND = 1e3;

    private static final double MINUTE_SECONDS = 60;

    /** Number of verdicts for a benchmark that measures each operation separately: one for the mean, and one for each percentile. */
    private static final int SAMPLED_VERDICTS = 1 + Percentile.values().length;

    /** Returns the minimum number of pairs that can prove more allocation. */
    int fewestForAllocation(final Question asked) {
        int pairs = FEWEST_TO_PASS;
        while (!RankSum.enough(pairs, pairs, 1 - asked.alpha() / benchmarks.size())) {
            pairs++;
        }
        return pairs;
    }

    /** Returns the duration of the declared warm-ups in one fork of each benchmark. */
    private double declaredSeconds() {
        return benchmarks.stream().mapToLong(ForkPlan::warmupMs).sum() / MS_PER_SECOND;
    }

    /** Returns a time limit that leaves room for long warm-ups: each fork may need the declared one. */
    public double ampleSeconds() {
        return 3 * fewestSeconds() + 2 * USUAL_BLOCKS * declaredSeconds();
    }

    /**
     * Returns a benchmark with as much of its declared warm-up as the time can hold. With a part of it, the benchmark cannot pass. So half of the
     * time is kept for the forks that may prove a slowdown.
     */
    public ForkPlan fitted(final ForkPlan benchmark, final int arms) {
        final double share = Math.max(0, secondsAtMost() / arms - secondsOf(FEWEST_TO_PASS)) / declaredSeconds();
        return share < 1 ? benchmark.warming(0, (long) (share / 2 * benchmark.warmupMs())) : benchmark;
    }

    /** Names each declared warm-up that the time cannot hold. */
    public List<String> cuts(final int arms) {
        return benchmarks.stream()
                .filter(one -> fitted(one, arms).warmupMs() < one.warmupMs())
                .map(one -> one.key() + ": " + cut(one, fitted(one, arms).warmupMs()))
                .toList();
    }

    String cut(final ForkPlan benchmark, final long followedMs) {
        return String.format(
                Locale.ROOT,
                "%s: declared=%.1f s, followed=%.1f s; %s",
                CUT,
                benchmark.warmupMs() / MS_PER_SECOND,
                followedMs / MS_PER_SECOND,
                settings.containsKey(ComparisonRecord.BY_MAVEN)
                        ? "raise -Dminutes, or set -Dversus.warmupIterations"
                        : "raise --minutes, or set --warmup-iterations");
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

    /** Returns the approximate duration of the fewest pairs that give each benchmark a verdict, without declared warm-ups. */
    public double fewestSeconds() {
        return secondsOf(2 * USUAL_BLOCKS);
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
