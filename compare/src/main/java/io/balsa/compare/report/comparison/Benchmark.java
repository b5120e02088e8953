package io.balsa.compare.report.comparison;

import io.balsa.compare.comparison.AllocationChange;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.ComparisonRecord.Kind;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.report.Format;
import io.balsa.compare.verdict.ForkLatencies;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.compare.verdict.JmhScore;
import io.balsa.compare.verdict.Metric;
import io.balsa.compare.verdict.Starts;
import io.balsa.compare.verdict.Verdict;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.HdrHistogram.Histogram;
import org.apache.commons.statistics.descriptive.Median;
import org.jspecify.annotations.Nullable;

/**
 * The results of one benchmark in both arms.
 *
 * @param key name of the benchmark, with its parameters
 * @param verdicts the verdict on its time, followed by those on its percentiles; may be empty
 * @param allocation change of the allocated bytes; {@code null} if not recorded
 * @param forks all forks, in the order in which they ran
 * @param armA successful forks of the reference arm
 * @param armB successful forks of the judged arm
 * @param pairs pairs of forks from the same block; {@code null} if the arms did not take turns
 */
record Benchmark(
        String key,
        List<Verdict> verdicts,
        @Nullable AllocationChange allocation,
        List<ForkRecord> forks,
        List<ForkRecord> armA,
        List<ForkRecord> armB,
        @Nullable ForkPairs pairs) {
    static Benchmark of(
            final String key,
            final List<Verdict> verdicts,
            final @Nullable AllocationChange allocation,
            final List<ForkRecord> forks,
            final ComparisonRecord record) {
        final String armA = record.armA().name();
        final String armB = record.armB().name();
        final List<ForkPairs> pairs = record.kind() == Kind.BASELINE ? List.of() : ForkPairs.of(forks, armA, armB);
        return new Benchmark(
                key,
                verdicts.stream()
                        .sorted(Comparator.comparing(verdict -> !verdict.key().equals(key)))
                        .toList(),
                allocation,
                forks,
                measured(forks, armA),
                measured(forks, armB),
                pairs.isEmpty() || pairs.get(0).armA().isEmpty() ? null : pairs.get(0));
    }

    private static List<ForkRecord> measured(final List<ForkRecord> forks, final String arm) {
        return forks.stream()
                .filter(fork -> fork.arm().equals(arm) && ForkPairs.measured(fork))
                .toList();
    }

    /** Returns the verdict on the time; {@code null} if there is none. */
    @Nullable
    Verdict verdict() {
        return verdicts.isEmpty() ? null : verdicts.get(0);
    }

    /**
     * Estimates how many more seconds are needed to decide the unclear verdicts. Returns 0 if all verdicts are clear, or if no estimate is
     * possible.
     */
    double missingSeconds(final double usualForkSeconds) {
        final int missingPairs = verdicts.stream()
                .flatMap(verdict -> Optional.ofNullable(verdict.morePairs()).stream())
                .mapToInt(Integer::intValue)
                .max()
                .orElse(0);
        final double secondsPerFork =
                forks.stream().mapToDouble(ForkRecord::seconds).average().orElse(usualForkSeconds);
        return missingPairs * 2 * secondsPerFork;
    }

    /** Returns the metric by which the benchmark was judged; wall time if there is no verdict. */
    Metric metric() {
        final Verdict verdict = verdict();
        return verdict == null ? Metric.WALL_TIME : verdict.metric();
    }

    /** Returns the unit in which the benchmark's times are shown. */
    TimeUnit unit() {
        final String recorded = forks.isEmpty() ? "" : forks.get(0).unit();
        return TimeUnit.of(recorded, median(armA.isEmpty() ? armB : armA, Metric.WALL_TIME));
    }

    /**
     * Returns the median over the forks, in the unit in which the times were recorded. The value of a fork is the median of its iterations.
     * The result is NaN if there are no forks.
     */
    static double median(final List<ForkRecord> forks, final Metric metric) {
        return Median.withDefaults()
                .evaluate(Arrays.stream(metric.logsOf(forks)).map(Math::exp).toArray());
    }

    /** Returns JMH's score, in the unit of the new build. There must be a fork. */
    JmhScore score() {
        return JmhScore.of(armB.isEmpty() ? forks : armB);
    }

    boolean isRate() {
        return !forks.isEmpty() && score().unit().isRate();
    }

    /** Formats a time in ns in the unit of the {@link #score}. */
    String asScore(final double ns) {
        return score().text(score().unit().fromNs(ns));
    }

    /** Returns one row per verdict. */
    List<Row> rows() {
        return verdicts.stream().map(verdict -> Row.of(this, verdict)).toList();
    }

    /** Returns a row for each counter of the benchmark: its name, its median in each arm, and the change. */
    List<List<String>> counters() {
        if (Starts.areIn(forks)) {
            return List.of(); // LoadSection shows those of a cluster.
        }
        return forks.stream()
                .flatMap(fork -> fork.details().counters().keySet().stream())
                .distinct()
                .map(name -> {
                    final double a = counter(armA, name);
                    final double b = counter(armB, name);
                    return List.of(
                            name,
                            Double.isNaN(a) ? Words.NONE : Format.digits(a),
                            Double.isNaN(b) ? Words.NONE : Format.digits(b),
                            b / a >= 0 ? Words.amount(Math.log(b / a)) : Words.NONE);
                })
                .toList();
    }

    private static double counter(final List<ForkRecord> forks, final String name) {
        return Median.withDefaults()
                .evaluate(forks.stream()
                        .mapToDouble(fork -> fork.details().counters().getOrDefault(name, Double.NaN))
                        .toArray());
    }

    /** Returns whether there is at least one fork, and all forks have recorded the latencies of single operations. */
    static boolean hasLatencies(final List<ForkRecord> forks) {
        return !forks.isEmpty() && forks.stream().allMatch(fork -> fork.histogram() != null);
    }

    /** Returns the latencies of all operations. Every fork must have latencies. */
    static Histogram latencies(final List<ForkRecord> forks) {
        final Histogram sum = ForkLatencies.histogram(forks.get(0));
        forks.stream().skip(1).map(ForkLatencies::histogram).forEach(sum::add);
        return sum;
    }
}
