package io.balsa.compare.verdict;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.statistics.descriptive.Median;
import org.jspecify.annotations.Nullable;

/**
 * Checks the forks of two arms. It finds defects of the measurement that make a verdict impossible. It also creates remarks, which do not
 * affect the verdict.
 */
final class Stability {
    private Stability() {}

    /** Returns a remark about failed forks; empty if there are none. */
    static List<String> failures(final int failed, final int forks) {
        return failed == 0
                ? List.of()
                : List.of(failed + " of " + forks + " forks failed; the record contains the reasons");
    }

    /**
     * Returns the reasons why these forks allow no verdict; empty if there are none.
     *
     * <p>Code becomes faster while it warms up. This is not a problem if both arms warm up equally. But if the difference between the arms
     * changes from the first to the second half of the measurement, the forks were still warming up. This counts as a defect only if the
     * change is significant and larger than the margin.
     */
    static List<String> defects(final ForkPairs pairs, final double margin) {
        return defects(trend(pairs), margin);
    }

    /** Returns whether B loses ground during the measurement, as when a queue fills. A longer warm-up would not end such a slowdown. */
    static boolean isFallingBehind(final ForkPairs pairs) {
        return trend(pairs).low() > 0;
    }

    private static Estimate trend(final ForkPairs pairs) {
        final double[] trends = IntStream.range(0, pairs.armA().size())
                .mapToDouble(pair ->
                        trend(pairs.armB().get(pair)) - trend(pairs.armA().get(pair)))
                .toArray();
        return Estimate.ofPairs(trends, Question.CONFIDENCE);
    }

    /**
     * Returns the reasons why these forks allow no verdict; empty if there are none. This variant is for forks that did not run in pairs.
     */
    static List<String> defects(final List<ForkRecord> armA, final List<ForkRecord> armB, final double margin) {
        return defects(
                RankSum.of(
                        armA.stream().mapToDouble(Stability::trend).toArray(),
                        armB.stream().mapToDouble(Stability::trend).toArray(),
                        Question.CONFIDENCE),
                margin);
    }

    private static List<String> defects(final Estimate trend, final double margin) {
        return trend.certain() <= margin
                ? List.of()
                : List.of("the difference between new and old changed by "
                        + Percent.signed(trend.effect(), "up", "down") + " during the measurement; warm up longer");
    }

    /** Returns how the time changed from the first to the second half of a fork's measured iterations, as the logarithm of a ratio. */
    private static double trend(final ForkRecord fork) {
        final double[] times = fork.iterations().stream()
                .mapToDouble(iteration -> Math.log(iteration.time()))
                .toArray();
        final int half = times.length / 2;
        return half == 0
                ? 0
                : Median.withDefaults().evaluateRange(times.clone(), half, times.length)
                        - Median.withDefaults().evaluateRange(times.clone(), 0, half);
    }

    /** Returns a remark for each arm whose forks split into a fast and a slow group. The groups must differ by more than the margin. */
    static List<String> groups(
            final List<ForkRecord> armA, final List<ForkRecord> armB, final Metric metric, final double margin) {
        final List<String> groups = new ArrayList<>();
        for (final List<ForkRecord> arm : List.of(armA, armB)) {
            final TwoGroups found = TwoGroups.of(metric.logsOf(arm));
            if (found.gap() > margin) {
                groups.add("the forks of the " + Role.of(arm.get(0).arm()) + " build form two groups: "
                        + Percent.share(found.slower()) + " of the forks are slower than the others by "
                        + Percent.unsigned(found.gap())
                        + "; the compiler may have chosen between two versions of the code");
            }
        }
        return groups;
    }

    /** Returns remarks that do not affect the verdict: outliers, and how busy the machine was. */
    static List<String> remarks(final double[] values, final List<ForkRecord> armA, final List<ForkRecord> armB) {
        final List<String> remarks = new ArrayList<>();
        final int outliers = Outliers.count(values);
        if (outliers > 0) {
            remarks.add(outliers + " of " + values.length + " values are outliers (Tukey's rule); none was removed");
        }
        remarks.add("median over all iterations: some thread on this machine waited for a processor during "
                + medianShare(iterations(armA, armB), ForkRecord.Iteration::cpuPressure)
                + " of the time; the virtual machine's host used "
                + medianShare(iterations(armA, armB), ForkRecord.Iteration::steal)
                + " of the processor time for other work");
        return remarks;
    }

    private static String medianShare(
            final Stream<ForkRecord.Iteration> iterations,
            final Function<ForkRecord.Iteration, @Nullable Double> share) {
        final double[] known = iterations
                .flatMap(iteration -> Stream.ofNullable(share.apply(iteration)))
                .mapToDouble(Double::doubleValue)
                .toArray();
        return known.length == 0
                ? "an unknown part"
                : Percent.share(Median.withDefaults().evaluate(known));
    }

    private static Stream<ForkRecord.Iteration> iterations(final List<ForkRecord> armA, final List<ForkRecord> armB) {
        return Stream.concat(armA.stream(), armB.stream()).flatMap(fork -> fork.iterations().stream());
    }
}
