package io.balsa.compare.scores;

import io.balsa.compare.report.Chart;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The latency of one tag of a log over time. In a long log, neighbouring intervals form one step with their highest values. So the memory
 * is bounded, and a stall stays visible.
 */
final class Timeline {
    /** The percentiles that are drawn. */
    static final List<Double> PERCENTS = List.of(50.0, 99.0, 100.0);

    private static final List<String> NAMES = List.of("p50", "p99", "max");
    private static final int MOST_STEPS = 500;
    private static final double MS_PER_SECOND = 1e3;

    private NavigableMap<Long, Step> steps = new TreeMap<>();

    /** Intervals that start in the same period of this length form one step. */
    private long periodMs = 1;

    /** The latencies in ms, one for each of {@link #PERCENTS}; they are 0 if nothing was recorded. */
    private record Step(long fromMs, long untilMs, List<Double> latencies) {
        Step join(final Step other) {
            return new Step(
                    Math.min(fromMs, other.fromMs),
                    Math.max(untilMs, other.untilMs),
                    IntStream.range(0, latencies.size())
                            .mapToObj(i -> Math.max(latencies.get(i), other.latencies.get(i)))
                            .toList());
        }
    }

    /** Adds an interval. The order of the intervals does not matter. */
    void add(final double startSeconds, final double lengthSeconds, final List<Double> latenciesMs) {
        put(new Step(
                Math.round(startSeconds * MS_PER_SECOND),
                Math.round((startSeconds + Math.max(0, lengthSeconds)) * MS_PER_SECOND),
                latenciesMs));
        while (steps.size() > MOST_STEPS) {
            final NavigableMap<Long, Step> finer = steps;
            steps = new TreeMap<>();
            periodMs *= 2;
            finer.values().forEach(this::put);
        }
    }

    private void put(final Step step) {
        steps.merge(Math.floorDiv(step.fromMs(), periodMs), step, Step::join);
    }

    /** Returns whether the log has intervals with different times. */
    boolean isKnown() {
        return steps.size() > 1;
    }

    /** Returns the start of the first interval, which must exist. */
    long startMs() {
        return steps.firstEntry().getValue().fromMs();
    }

    /** Draws each step from its start to its end, because a single point between two gaps would be invisible. */
    Chart chart(final String title, final long originMs) {
        final List<Double> x = new ArrayList<>();
        final List<List<Double>> points = new ArrayList<>();
        long lastMs = startMs();
        for (final Step step : steps.values()) {
            final long lengthMs = step.untilMs() - step.fromMs();
            if (lengthMs > 0 && step.fromMs() - lastMs > lengthMs / 2) {
                x.add((lastMs - originMs) / MS_PER_SECOND);
                points.add(List.of(0.0, 0.0, 0.0));
            }
            for (final long atMs : List.of(step.fromMs(), step.untilMs())) {
                lastMs = Math.max(lastMs, atMs);
                x.add((lastMs - originMs) / MS_PER_SECOND);
                points.add(step.latencies());
            }
        }
        final List<Chart.Series> series = new ArrayList<>();
        for (int i = 0; i < NAMES.size(); i++) {
            final List<@Nullable Double> y = new ArrayList<>();
            for (final List<Double> point : points) {
                y.add(point.get(i) > 0 ? point.get(i) : null);
            }
            series.add(new Chart.Series(NAMES.get(i), y));
        }
        return new Chart("time", "time", title, x, series, null, List.of());
    }
}
