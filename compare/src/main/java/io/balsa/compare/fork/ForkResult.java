package io.balsa.compare.fork;

import io.balsa.compare.fork.ForkDetails.Fixtures;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import org.apache.commons.statistics.descriptive.Median;
import org.jspecify.annotations.Nullable;

/** Collects the reports of a fork, and joins its turns to iterations. Threading: one thread. */
final class ForkResult {
    private static final TurnReport NONE = new TurnReport(0, 0, Map.of(), Map.of(), Map.of());
    private static final double NS_PER_MS = 1e6;

    private final Settling settling = new Settling();
    private final List<Double> times = new ArrayList<>();
    private final List<TurnReport> measured = new ArrayList<>();
    private final Map<String, Histogram> latencies = new TreeMap<>();
    private final Map<String, String> settings = new TreeMap<>();
    private final List<Stretch> stretches = new ArrayList<>();

    private TurnReport latest = NONE;
    private TurnReport begun = NONE;
    private double warmedMs;

    /** Collects the reports of a stretch while it runs. */
    private @Nullable ForkResult alone;

    void beginStretch() {
        alone = new ForkResult();
    }

    void endStretch() {
        final ForkResult ended = Objects.requireNonNull(alone);
        alone = null;
        stretches.add(Stretch.of(true, ended.iterations(), ended.details(settings, List.of()), ended.percentiles()));
    }

    void add(final TurnOrder order, final TurnReport turn) {
        if (alone != null) {
            alone.add(order, turn);
            return;
        }
        settings.putAll(turn.settings());
        begun = turn.after(begun);
        if (!order.endsIteration()) {
            if (order.isMeasured()) {
                settings.put(ForkNotes.TURN_MS, Integer.toString(order.lengthMs()));
            }
            return;
        }
        latest = new TurnReport(begun.ns(), begun.operations(), turn.figures(), Map.of(), Map.of());
        begun = NONE;
        if (turn.has(TurnReport.MEASURED)) {
            measured.add(latest);
            turn.samples().forEach((method, counts) -> {
                final Histogram histogram = latencies.computeIfAbsent(method, none -> LatencyHistogram.create());
                counts.forEach((ns, count) ->
                        histogram.recordValueWithCount(Math.min(LatencyHistogram.HIGHEST_NS, ns), count));
            });
        } else {
            final double lengthMs = turn.get(TurnReport.LENGTH);
            settling.add(latest.ns(), lengthMs, turn.get(PressureProfiler.COMPILING) / NS_PER_MS);
            // A setup warms nothing up. A slow call does, although it outlasts its turn.
            warmedMs += times.isEmpty() || turn.fixtures() != Fixtures.NONE
                    ? Math.max(order.lengthMs(), callNs() / NS_PER_MS)
                    : lengthMs;
        }
        times.add(round(latest.ns()));
    }

    /** Counts the latest iteration of the warm-up as several, so that the number of iterations still gives the age of the fork. */
    void countAs(final int iterations) {
        times.addAll(Collections.nCopies(iterations - 1, round(latest.ns())));
    }

    /** Returns whether the fixtures of the latest iteration have added more than half of its length. */
    boolean hasSlowFixtures(final int iterationMs) {
        return latest.fixtures() != Fixtures.NONE
                && latest.get(TurnReport.LENGTH) > 1.5 * iterationMs + callNs() / NS_PER_MS;
    }

    /** Returns the latest whole iteration. Before the first one, it has no figures. */
    TurnReport latest() {
        return latest;
    }

    /** Returns how long one call of the benchmark took in the latest iteration. */
    double callNs() {
        final boolean timesBatches = !ForkNotes.onlyDividesByBatch(settings.getOrDefault("mode", ""));
        return latest.ns()
                * Integer.parseInt(settings.getOrDefault("operationsPerInvocation", "1"))
                / (timesBatches ? 1 : Integer.parseInt(settings.getOrDefault("batchSize", "1")));
    }

    boolean isComplete() {
        return latest.has(TurnReport.LAST);
    }

    boolean isSettled() {
        return settling.isSettled();
    }

    double warmedMs() {
        return warmedMs;
    }

    List<Double> warmup() {
        return List.copyOf(times.subList(0, times.size() - measured.size()));
    }

    /** Returns the median time per operation in the later half of all iterations so far. There must be one. */
    double recentNs() {
        return Median.withDefaults()
                .evaluate(times.stream()
                        .skip(times.size() / 2)
                        .mapToDouble(Double::doubleValue)
                        .toArray());
    }

    ScoreUnit unit() {
        return new ScoreUnit(settings.getOrDefault(ForkNotes.UNIT, "ns/op"));
    }

    List<ForkRecord.Iteration> iterations() {
        return measured.stream()
                .map(one -> new ForkRecord.Iteration(
                        round(one.ns()),
                        round(one.get(PressureProfiler.CPU)),
                        round(one.get(AllocationMeter.ALLOCATED)),
                        (int) one.get(AllocationMeter.COLLECTIONS),
                        told(one, PressureProfiler.CPU_PRESSURE),
                        told(one, PressureProfiler.IO_PRESSURE),
                        told(one, PressureProfiler.STEAL),
                        told(one, PressureProfiler.SLEEPS),
                        told(one, PressureProfiler.QUEUED)))
                .toList();
    }

    private static @Nullable Double told(final TurnReport iteration, final String name) {
        return iteration.has(name) ? round(iteration.get(name)) : null;
    }

    /** @param started the settings with which the fork was started */
    ForkDetails details(final Map<String, String> started, final List<String> remarks) {
        final Map<String, List<Double>> methods = new TreeMap<>();
        final Map<String, Double> counters = new TreeMap<>();
        for (final String figure : latest.figures().keySet()) {
            final String name = figure.substring(figure.indexOf('.') + 1);
            if (figure.startsWith(IterationDetails.METHOD)) {
                methods.put(
                        name,
                        measured.stream().map(one -> round(one.get(figure))).toList());
            } else if (figure.startsWith(IterationDetails.COUNTER)) {
                counters.put(
                        name,
                        round(measured.stream()
                                .mapToDouble(one -> one.get(figure))
                                .average()
                                .orElse(0)));
            }
        }
        final Map<String, String> all = new TreeMap<>(settings);
        all.putAll(started);
        return new ForkDetails(
                measured.stream().map(TurnReport::operations).toList(),
                methods,
                counters,
                latest.fixtures(),
                ForkPlan.Mode.SINGLE_SHOT.jmhName().equals(settings.get("mode")),
                List.copyOf(remarks),
                all,
                List.copyOf(stretches));
    }

    @Nullable
    String histogram() {
        return latencies.containsKey("") ? LatencyHistogram.encode(latencies.get("")) : null;
    }

    Map<String, Double> percentiles() {
        final Map<String, Double> values = new LinkedHashMap<>();
        latencies.forEach((method, histogram) -> {
            for (final String percent : List.of("50", "99", "99.9")) {
                values.put((method + " p" + percent).strip(), (double)
                        histogram.getValueAtPercentile(Double.parseDouble(percent)));
            }
            if (method.isEmpty()) {
                values.put("max", (double) histogram.getMaxValue());
            }
        });
        return values;
    }

    /** Rounds to six significant digits, which is more precision than any of these values needs. */
    private static double round(final double value) {
        if (value == 0 || !Double.isFinite(value)) {
            return 0;
        }
        final double scale = Math.pow(10, 5 - Math.floor(Math.log10(Math.abs(value))));
        return Math.rint(value * scale) / scale;
    }
}
