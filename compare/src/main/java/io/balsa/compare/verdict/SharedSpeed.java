package io.balsa.compare.verdict;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.statistics.descriptive.Median;

/**
 * Detects that the speed of the machine changed for some seconds. Such a change can look like a difference between forks.
 *
 * <p>The forks of a pair take turns, so a change in the machine's speed affects both, and the ratio of their times stays the same. In
 * contrast, a decision of the JIT compiler affects only one fork.
 */
final class SharedSpeed {
    private SharedSpeed() {}

    /**
     * Returns whether the times of the forks form a fast group and a slow group because the machine ran at two speeds. If the cause were
     * inside each fork, the two forks of a pair would often be in different groups. This method counts those mixed pairs. The machine is
     * the cause if the count is less than half of the count expected by chance.
     */
    static boolean madeGroups(final ForkPairs pairs, final Metric metric) {
        final double[] ratios = pairs.logRatios(metric);
        final double middle = Median.withDefaults().evaluate(ratios.clone());
        final List<TwoGroups> groups = Stream.of(pairs.armA(), pairs.armB())
                .map(arm -> TwoGroups.of(metric.logsOf(arm)))
                .filter(found -> found.gap() > 0)
                .toList();
        return !groups.isEmpty()
                && groups.stream()
                        .allMatch(found -> Arrays.stream(ratios)
                                        .filter(ratio -> Math.abs(ratio - middle) > found.gap() / 2)
                                        .count()
                                < found.slower() * (1 - found.slower()) * ratios.length);
    }
}
