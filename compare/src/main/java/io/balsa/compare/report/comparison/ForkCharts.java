package io.balsa.compare.report.comparison;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.ForkRecord.Iteration;
import io.balsa.compare.fork.Role;
import io.balsa.compare.report.Chart;
import io.balsa.compare.report.PercentileCurve;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.compare.verdict.Metric;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.statistics.descriptive.Median;
import org.jspecify.annotations.Nullable;

/**
 * Creates the data for a benchmark's charts, which the page's script draws. The script draws only the charts that have many lines, or that
 * span the whole comparison.
 */
final class ForkCharts {
    private static final String COLOR_A = "--s0";
    private static final String COLOR_B = "--s1";
    private static final double PERCENT = 100;

    private final Benchmark benchmark;
    private final List<ForkRecord> measured;
    private final String group;
    private final int forks;

    /**
     * Creates the charts.
     *
     * @param group prefix for the names of the page elements that show the charts
     * @param forks number of forks in the whole comparison
     */
    ForkCharts(final Benchmark benchmark, final String group, final int forks) {
        this.benchmark = benchmark;
        this.group = group;
        this.forks = forks;
        measured = benchmark.forks().stream().filter(ForkPairs::measured).toList();
    }

    /** Returns all charts that have data. */
    List<Chart> all() {
        final List<Chart> charts = new ArrayList<>();
        if (measured.isEmpty()) {
            return charts;
        }
        charts.add(order());
        charts.add(pressure());
        charts.add(warmUp(fork -> Role.of(fork.arm())));
        if (Benchmark.hasLatencies(benchmark.armA()) && Benchmark.hasLatencies(benchmark.armB())) {
            charts.add(latency());
        }
        return charts;
    }

    /** Returns the charts of a run in which only arm A took part. */
    List<Chart> alone(final String label) {
        final Chart warmUp = warmUp(fork -> "fork");
        return Benchmark.hasLatencies(measured)
                ? List.of(warmUp, latency(curve(label, measured, COLOR_A)))
                : List.of(warmUp);
    }

    private Chart order() {
        final TimeUnit unit = benchmark.unit();
        final Metric metric = benchmark.metric();
        final List<Double> x = orders();
        final ToDoubleFunction<ForkRecord> time = fork -> unit.of(Math.exp(metric.logOf(fork)));
        return new Chart(
                group + "-order",
                "order",
                "Run order: " + metric + ", " + unit.name(),
                x,
                List.of(
                        new Chart.Series(Role.OLD, inOrder(x, benchmark.armA(), time), COLOR_A),
                        new Chart.Series(Role.NEW, inOrder(x, benchmark.armB(), time), COLOR_B)),
                null,
                List.of());
    }

    private Chart pressure() {
        final List<Double> x = orders();
        return new Chart(
                group + "-order",
                "pressure",
                "Pressure on the machine, as a share of the time",
                x,
                List.of(
                        new Chart.Series(
                                "waiting for a processor", inOrder(x, measured, share(Iteration::cpuPressure)), "--s4"),
                        new Chart.Series(
                                "waiting for a disk", inOrder(x, measured, share(Iteration::ioPressure)), "--s5"),
                        new Chart.Series("taken by the host", inOrder(x, measured, share(Iteration::steal)), "--s3")),
                null,
                List.of());
    }

    /**
     * Returns a function that gives a measure of the whole machine's load, such as disk pressure, in percent. The function takes the median
     * over a fork's iterations. It gives NaN if the kernel does not report the value.
     */
    private static ToDoubleFunction<ForkRecord> share(final Function<Iteration, @Nullable Double> part) {
        return fork -> PERCENT
                * Median.withDefaults()
                        .evaluate(fork.iterations().stream()
                                .flatMap(iteration -> Stream.ofNullable(part.apply(iteration)))
                                .mapToDouble(Double::doubleValue)
                                .toArray());
    }

    /**
     * Returns the positions of the benchmark's forks in the comparison. The list also contains the positions of the comparison's first and last
     * fork.
     */
    private List<Double> orders() {
        final TreeSet<Double> orders = new TreeSet<>(List.of(0.0));
        benchmark.forks().forEach(fork -> orders.add((double) fork.order()));
        orders.add(Math.max(orders.last(), forks - 1.0));
        return List.copyOf(orders);
    }

    private static List<@Nullable Double> inOrder(
            final List<Double> x, final List<ForkRecord> forks, final ToDoubleFunction<ForkRecord> value) {
        final List<@Nullable Double> y = new ArrayList<>(Collections.nCopies(x.size(), null));
        for (final ForkRecord fork : forks) {
            final double found = value.applyAsDouble(fork);
            y.set(Collections.binarySearch(x, (double) fork.order()), Double.isFinite(found) ? found : null);
        }
        return y;
    }

    private Chart warmUp(final Function<ForkRecord, String> name) {
        final TimeUnit unit = benchmark.unit();
        final List<Chart.Series> series = new ArrayList<>();
        final int unmeasured =
                measured.stream().mapToInt(fork -> fork.warmup().size()).reduce(0, Math::max);
        final int longest = unmeasured
                + measured.stream().mapToInt(fork -> fork.iterations().size()).reduce(0, Math::max);
        for (final ForkRecord fork : measured) {
            // Warm-ups differ in length. Shift the lines so that all measurements start at the same place.
            final List<@Nullable Double> y = new ArrayList<>(
                    Collections.nCopies(unmeasured - fork.warmup().size(), null));
            fork.warmup().forEach(time -> y.add(time > 0 && Double.isFinite(time) ? unit.of(time) : null));
            fork.iterations().forEach(iteration -> y.add(unit.of(iteration.time())));
            y.addAll(Collections.nCopies(longest - y.size(), null));
            series.add(new Chart.Series(
                    name.apply(fork) + " #" + fork.block(), y, benchmark.armA().contains(fork) ? COLOR_A : COLOR_B));
        }
        return new Chart(
                group + "-warmup",
                "warmup",
                "Warm-up: wall time of all iterations, " + unit.name(),
                IntStream.rangeClosed(1, longest).mapToObj(i -> (double) i).toList(),
                series,
                null,
                unmeasured == 0 ? List.of() : List.of(new Chart.Mark(unmeasured + 0.5, "not measured")));
    }

    Chart latency() {
        return latency(curve(Role.OLD, benchmark.armA(), COLOR_A), curve(Role.NEW, benchmark.armB(), COLOR_B));
    }

    private Chart latency(final Chart.Series... curves) {
        return new Chart(
                group + "-latency",
                PercentileCurve.KIND,
                "Latency by percentile, all measured operations",
                PercentileCurve.x(),
                List.of(curves),
                null,
                List.of());
    }

    private static Chart.Series curve(final String name, final List<ForkRecord> forks, final String color) {
        return new Chart.Series(name, PercentileCurve.y(Benchmark.latencies(forks)), color);
    }
}
