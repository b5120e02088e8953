package io.balsa.compare.verdict;

import io.balsa.compare.fork.ForkRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.statistics.descriptive.Median;

/**
 * Describes how a fork reached its final speed. A fork is one run of a benchmark in its own JVM. A level is a speed that lasts for several
 * iterations. The classification follows Barrett et al. 2017, "Virtual machine warmup blows hot and cold".
 *
 * @param kind type of the warm-up
 * @param settledAt index of the first iteration with the final level; the count includes the warm-up iterations
 */
public record WarmUp(Kind kind, int settledAt) {
    /** Speeds that differ by less than about two percent count as equal. */
    private static final double SAME_LEVEL = Math.log(1.02);

    /** Types of warm-up. */
    public enum Kind {
        /** The speed was constant from the first iteration on. */
        FLAT,
        /** The fork became faster, and reached its final speed before the measurement began. */
        WARMED_UP,
        /** The fork became slower, and reached its final speed before the measurement began. */
        SLOWED_DOWN,
        /** The speed changed during the measurement. */
        NOT_SETTLED
    }

    /** Classifies a fork by its wall times. */
    public static WarmUp of(final ForkRecord fork) {
        // Skip warm-up iterations without a time. They were too short to complete a single operation.
        final List<Double> warmup = fork.warmup().stream()
                .filter(time -> time > 0 && Double.isFinite(time))
                .toList();
        final double[] series = Stream.concat(
                        warmup.stream(), fork.iterations().stream().map(ForkRecord.Iteration::time))
                .mapToDouble(Math::log)
                .toArray();
        return of(series, warmup.size());
    }

    /**
     * Classifies how the times of a fork's iterations develop.
     *
     * @param logTimes logarithms of the times of all iterations
     * @param unmeasured number of iterations before the measurement
     */
    public static WarmUp of(final double[] logTimes, final int unmeasured) {
        return of(logTimes, unmeasured, SAME_LEVEL);
    }

    /** Classifies a series in which levels that differ by less than {@code sameLevel} count as equal. */
    static WarmUp of(final double[] logTimes, final int unmeasured, final double sameLevel) {
        final List<Integer> starts = new ArrayList<>(List.of(0));
        starts.addAll(ChangePoints.of(logTimes));
        final double[] levels = new double[starts.size()];
        for (int i = 0; i < levels.length; i++) {
            final int end = i + 1 < levels.length ? starts.get(i + 1) : logTimes.length;
            levels[i] = Median.withDefaults().evaluateRange(logTimes.clone(), starts.get(i), end);
        }
        int settled = levels.length - 1;
        final double last = levels[settled];
        while (settled > 0 && Math.abs(levels[settled - 1] - last) < sameLevel) {
            settled--;
        }
        final int settledAt = starts.get(settled);
        if (settledAt == 0) {
            return new WarmUp(Kind.FLAT, 0);
        }
        if (settledAt > unmeasured) {
            return new WarmUp(Kind.NOT_SETTLED, settledAt);
        }
        for (int i = 0; i < settled; i++) {
            if (levels[i] < last - sameLevel) {
                return new WarmUp(Kind.SLOWED_DOWN, settledAt);
            }
        }
        return new WarmUp(Kind.WARMED_UP, settledAt);
    }
}
