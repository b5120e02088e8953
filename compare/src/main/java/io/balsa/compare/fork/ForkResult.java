package io.balsa.compare.fork;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.balsa.compare.fork.ForkRecord.Iteration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** The results of a fork. They come from JMH's JSON file and the {@link ForkNotes}. */
record ForkResult(
        List<Double> warmup,
        List<Iteration> iterations,
        Map<String, Double> percentiles,
        @Nullable String histogram,
        @Nullable String failure,
        ForkDetails details) {

    private static final ObjectMapper MAPPER = new ObjectMapper();

    static ForkResult failed(final String failure) {
        return new ForkResult(List.of(), List.of(), Map.of(), null, failure, ForkDetails.NONE);
    }

    /**
     * Reads the files of a successful fork.
     *
     * @param started the settings with which the fork was started
     * @param mostWarmups the limit of its warm-up; 0 if it has none
     */
    static ForkResult read(
            final Path json, final Map<String, String> started, final int mostWarmups, final List<String> known)
            throws IOException {
        final JsonNode runs = MAPPER.readTree(Files.readString(json));
        if (runs.size() != 1) {
            return failed("the name must match exactly one benchmark: found=" + runs.size()
                    + "; check the name, and whether this build has the benchmark");
        }
        final JsonNode run = runs.get(0);
        final JsonNode primary = run.path("primaryMetric");
        final Histogram histogram = histogramOf(primary);
        final JsonNode secondary = run.path("secondaryMetrics");
        final List<Iteration> iterations = iterationsOf(primary, secondary);
        final Map<String, String> settings = ForkNotes.read(json);
        settings.putAll(started);
        final List<Double> warmup = Stream.of(
                        String.valueOf(settings.remove(ForkNotes.WARMUP)).split(" ", -1))
                .filter(ns -> !ns.isEmpty())
                .map(ns -> round(Double.parseDouble(ns)))
                .toList();
        final List<String> remarks = new ArrayList<>(known);
        if (mostWarmups > 0 && warmup.size() >= mostWarmups) {
            remarks.add(
                    "in some forks, the compiler or the speed had not settled when the warm-up reached its limit: iterations="
                            + mostWarmups + "; more warm-up iterations raise the limit");
        }
        final ForkDetails details = detailsOf(run, secondary, remarks, settings);
        return new ForkResult(
                warmup,
                iterations,
                histogram == null ? Map.of() : percentilesOf(histogram, secondary, details),
                histogram == null ? null : LatencyHistogram.encode(histogram),
                null,
                details);
    }

    private static ForkDetails detailsOf(
            final JsonNode run,
            final JsonNode secondary,
            final List<String> remarks,
            final Map<String, String> settings) {
        final Map<String, List<Double>> methods = new TreeMap<>();
        final Map<String, Double> counters = new TreeMap<>();
        secondary.fieldNames().forEachRemaining(label -> {
            final String name = label.substring(label.lastIndexOf('.') + 1);
            if (label.startsWith(DetailProfiler.OWN + DetailProfiler.METHOD)) {
                methods.put(name, values(secondary, DetailProfiler.METHOD + name));
            } else if (label.startsWith(DetailProfiler.OWN + DetailProfiler.COUNTER)) {
                counters.put(name, round(secondary.path(label).path("score").asDouble()));
            }
        });
        return new ForkDetails(
                values(secondary, DetailProfiler.OPERATIONS),
                methods,
                counters,
                ForkDetails.Fixtures.values()[(int) value(secondary, DetailProfiler.FIXTURES, 0)],
                run.path("mode").asText().equals(ForkPlan.Mode.SINGLE_SHOT.jmhName()),
                remarks,
                settings);
    }

    private static double toNs(final JsonNode metric, final double score) {
        return new ScoreUnit(metric.path("scoreUnit").asText()).toNs(score);
    }

    private static List<Iteration> iterationsOf(final JsonNode primary, final JsonNode secondary) {
        final double[] times = timesOf(primary);
        final List<Iteration> iterations = new ArrayList<>();
        for (int i = 0; i < times.length; i++) {
            iterations.add(new Iteration(
                    times[i],
                    value(secondary, PressureProfiler.CPU, i),
                    value(secondary, AllocationProfiler.ALLOCATED, i),
                    (int) value(secondary, AllocationProfiler.COLLECTIONS, i),
                    told(secondary, PressureProfiler.CPU_PRESSURE, i),
                    told(secondary, PressureProfiler.IO_PRESSURE, i),
                    told(secondary, PressureProfiler.STEAL, i),
                    told(secondary, PressureProfiler.SLEEPS, i),
                    told(secondary, PressureProfiler.QUEUED, i)));
        }
        return iterations;
    }

    private static double value(final JsonNode secondary, final String name, final int iteration) {
        return round(raw(secondary, name).path(iteration).asDouble());
    }

    private static List<Double> values(final JsonNode secondary, final String name) {
        return IntStream.range(0, raw(secondary, name).size())
                .mapToObj(i -> value(secondary, name, i))
                .toList();
    }

    private static JsonNode raw(final JsonNode secondary, final String name) {
        return secondary.path(DetailProfiler.OWN + name).path("rawData").path(0);
    }

    private static @Nullable Double told(final JsonNode secondary, final String name, final int iteration) {
        return secondary.has(DetailProfiler.OWN + name) ? value(secondary, name, iteration) : null;
    }

    private static double[] timesOf(final JsonNode primary) {
        final JsonNode sampled = primary.path("rawDataHistogram").path(0);
        if (sampled.isMissingNode()) {
            final JsonNode plain = primary.path("rawData").path(0);
            final double[] times = new double[plain.size()];
            Arrays.setAll(times, i -> round(toNs(primary, plain.get(i).asDouble())));
            return times;
        }
        final double[] means = new double[sampled.size()];
        Arrays.setAll(means, i -> round(toNs(primary, meanOf(sampled.get(i)))));
        return means;
    }

    private static double meanOf(final JsonNode iteration) {
        double sum = 0;
        double count = 0;
        for (final JsonNode pair : iteration) {
            sum += pair.get(0).asDouble() * pair.get(1).asDouble();
            count += pair.get(1).asDouble();
        }
        return count == 0 ? 0 : sum / count;
    }

    private static @Nullable Histogram histogramOf(final JsonNode primary) {
        final JsonNode sampled = primary.path("rawDataHistogram").path(0);
        if (sampled.isMissingNode()) {
            return null;
        }
        final Histogram histogram = LatencyHistogram.create();
        for (final JsonNode iteration : sampled) {
            for (final JsonNode pair : iteration) {
                histogram.recordValueWithCount(
                        Math.min(
                                LatencyHistogram.HIGHEST_NS,
                                Math.round(toNs(primary, pair.get(0).asDouble()))),
                        pair.get(1).asLong());
            }
        }
        return histogram;
    }

    private static Map<String, Double> percentilesOf(
            final Histogram histogram, final JsonNode secondary, final ForkDetails details) {
        final Map<String, Double> values = new LinkedHashMap<>();
        for (final String name : List.of("p50", "p99", "p99.9")) {
            final double percent = Double.parseDouble(name.substring(1));
            values.put(name, (double) histogram.getValueAtPercentile(percent));
            for (final String method : details.methods().keySet()) {
                final JsonNode own = secondary.path(method).path("scorePercentiles");
                values.put(
                        method + " " + name,
                        toNs(
                                secondary.path(method),
                                own.path(Double.toString(percent)).asDouble()));
            }
        }
        values.put("max", (double) histogram.getMaxValue());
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
