package io.balsa.compare.verdict;

import io.balsa.compare.fork.ForkEffort;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.statistics.descriptive.Median;
import org.apache.commons.statistics.descriptive.Variance;

/** Chooses how long the next forks of a benchmark warm up and measure, from what its earlier forks have shown. */
public final class ForkLengths {
    /** Code can be evenly slow or fast for a while, and then looks settled. So the first forks warm up for at least this many iterations. */
    private static final int FIRST_WARMUP = 3 * ForkEffort.USUAL_WARMUP;

    /** The search for changes takes cubic time, so a longer series is condensed. */
    private static final int MOST_POINTS = 200;

    private static final int MOST_ITERATIONS = 50;

    /** Warm code changes its speed by up to this much, as when a method is compiled again. */
    private static final double SAME_LEVEL = Math.log(1.05);

    /** Few pairs can agree by chance. So pairs are assumed to differ by at least this much, apart from the noise of their turns. */
    private static final double LEAST_BETWEEN_PAIRS = 0.015;

    /** A pair whose turns add less noise than this share of the margin needs no more of them. */
    private static final double ENOUGH_OF_MARGIN = 0.2;

    /** Converts the median absolute deviation of normal values to the standard error of their median, times the root of their number. */
    private static final double ERROR_PER_DEVIATION = 1.86;

    private ForkLengths() {}

    /**
     * Returns the plan with its warm-up. The first forks follow the declared one. Later forks warm up until the last change of speed that the first
     * ones have shown, in either direction.
     *
     * @param forks the earlier forks of all benchmarks
     */
    public static ForkPlan warmed(final ForkPlan plan, final List<ForkRecord> forks) {
        if (!plan.seeksSteadyState()) {
            return plan;
        }
        final List<ForkRecord> own = plan.among(forks).stream()
                .filter(fork -> ForkPairs.measured(fork) && fork.warmupMs() >= plan.warmupMs())
                .toList();
        if (own.isEmpty()) {
            return plan.warming(FIRST_WARMUP, plan.warmupMs());
        }
        final List<double[]> first = new ArrayList<>();
        int needed = 0;
        for (final ForkRecord fork :
                own.stream().filter(one -> one.block() == own.get(0).block()).toList()) {
            final double[] series = logTimes(fork, plan.iterations());
            final List<ForkRecord> later = plan.among(forks).stream()
                    .filter(one -> one.arm().equals(fork.arm()) && one.block() > fork.block())
                    .toList();
            first.add(series);
            needed = Math.max(needed, Math.min(steadyFrom(series), usualFrom(series, later)));
        }
        if (first.size() > 1) {
            // A change of the machine's speed hits both forks. So only their ratio can call for more than the first
            // warm-up.
            final double[] ratios = IntStream.range(0, Math.min(first.get(0).length, first.get(1).length))
                    .mapToDouble(i -> first.get(1)[i] - first.get(0)[i])
                    .toArray();
            needed = Math.max(Math.min(needed, own.get(0).warmup().size()), steadyFrom(ratios));
        }
        return plan.warming(needed + needed % 2, 0);
    }

    private static double[] logTimes(final ForkRecord fork, final int measured) {
        return Stream.concat(
                        fork.warmup().stream(),
                        fork.iterations().stream().limit(measured).map(ForkRecord.Iteration::time))
                .mapToDouble(time -> Math.log(Math.max(Double.MIN_NORMAL, time)))
                .toArray();
    }

    /**
     * Returns from when a series stays within the speeds at which later forks have ended. Those forks were warm, so the machine causes such changes.
     * Without later forks, no speed is usual.
     */
    private static int usualFrom(final double[] series, final List<ForkRecord> later) {
        final DoubleSummaryStatistics usual = later.stream()
                .flatMapToDouble(fork -> {
                    final double[] times = logTimes(fork, fork.iterations().size());
                    return IntStream.range(times.length - fork.iterations().size() / 2, times.length)
                            .mapToDouble(i -> levelAt(times, i));
                })
                .summaryStatistics();
        return withReserve(1
                + IntStream.range(0, series.length)
                        .filter(i -> levelAt(series, i) < usual.getMin() - SAME_LEVEL
                                || levelAt(series, i) > usual.getMax() + SAME_LEVEL)
                        .max()
                        .orElse(-1));
    }

    /** Returns the median of a value and the two before it, which ignores a single disturbance. */
    private static double levelAt(final double[] series, final int index) {
        return Median.withDefaults().evaluate(Arrays.copyOfRange(series, Math.max(0, index - 2), index + 1));
    }

    /** A quarter more allows for the differences between forks. */
    private static int withReserve(final int iterations) {
        return 5 * iterations / 4;
    }

    private static int steadyFrom(final double[] series) {
        final int step = 1 + series.length / MOST_POINTS;
        final double[] points = IntStream.range(0, series.length / step)
                .mapToDouble(i -> Median.withDefaults().evaluate(Arrays.copyOfRange(series, i * step, (i + 1) * step)))
                .toArray();
        return withReserve(step * WarmUp.of(points, points.length, SAME_LEVEL).settledAt());
    }

    /**
     * Returns the number of iterations that narrows the interval at the lowest price (Kalibera and Jones 2013). It grows with the noise between
     * iterations and with the cost of a start. It falls with the difference between pairs, which only more forks can average out.
     *
     * @param pairs at least one
     */
    public static int iterations(final ForkPlan plan, final ForkPairs pairs, final Question question) {
        final Metric metric = Metric.choose(pairs.armA(), pairs.armB());
        final int count = pairs.armA().size();
        double within = 0;
        double explained = 0;
        for (int pair = 0; pair < count; pair++) {
            final double[] ratios =
                    Metric.logRatios(pairs.armA().get(pair), pairs.armB().get(pair), metric::of);
            final double middle = Median.withDefaults().evaluate(ratios);
            final double error = ERROR_PER_DEVIATION
                    * Median.withDefaults()
                            .evaluate(Arrays.stream(ratios)
                                    .map(ratio -> Math.abs(ratio - middle))
                                    .toArray());
            within += error * error / count;
            explained += error * error / count / ratios.length;
        }
        final double between = Math.max(
                LEAST_BETWEEN_PAIRS * LEAST_BETWEEN_PAIRS,
                Variance.of(pairs.logRatios(metric)).getAsDouble() - explained);
        final double startIterations = 1e3
                * plan.warming(pairs.armB().get(count - 1).warmup().size(), 0)
                        .measuring(0)
                        .seconds()
                / plan.iterationMs();
        final double room = Math.max(question.margin(), Math.abs(Interim.effect(pairs) - question.margin()));
        final double best =
                Math.min(Math.sqrt(startIterations * within / between), within / Math.pow(ENOUGH_OF_MARGIN * room, 2));
        // The noise of percentiles is unknown per iteration. They need many samples, which cost little after a long
        // start.
        final double least = plan.mode() == ForkPlan.Mode.SAMPLE ? startIterations / 2 : 0;
        // The order of the turns is balanced after an even number of rounds.
        return Math.max(plan.iterations(), 2 * (int) (Math.min(MOST_ITERATIONS, Math.max(least, best)) / 2));
    }
}
