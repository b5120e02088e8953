package io.balsa.bench.jmh;

import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.result.MicroRecord;
import io.balsa.compare.fork.PressureProfiler;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * Runs the benchmarks of this package with the settings of a profile. The benchmarks run in separate JVMs, which have the same flags as the
 * current JVM.
 */
public final class JmhSuite {
    private static final String ALLOCATION = "gc.alloc.rate.norm";
    /** Time to start a JVM and connect it to JMH, on a busy machine. */
    private static final double FORK_OVERHEAD_SECONDS = 5;

    private static final double MS_PER_SECOND = 1e3;

    private final BenchSettings settings;
    private final boolean brief;

    /** Creates a suite of all benchmarks that the settings select. */
    public JmhSuite(final BenchSettings settings) {
        this(settings, false);
    }

    private JmhSuite(final BenchSettings settings, final boolean brief) {
        this.settings = settings;
        this.brief = brief;
    }

    /** Returns a suite of the same benchmarks. Each benchmark runs only with the first value of each parameter. */
    public JmhSuite brief() {
        return new JmhSuite(settings, true);
    }

    /**
     * Benchmarks for one run of JMH. {@code parameters} apply to all of them. A parameter that is not listed there runs with all values
     * that the benchmark declares.
     */
    private record Selection(String include, Map<String, List<String>> parameters) {}

    private List<Selection> selections() {
        return brief
                ? entries().stream().map(this::first).toList()
                : List.of(new Selection(
                        settings.text(BenchSetting.JMH_INCLUDE), settings.lists(BenchSetting.JMH_PARAMETERS)));
    }

    private Selection first(final BenchmarkListEntry entry) {
        final Map<String, List<String>> parameters = new TreeMap<>();
        valuesOf(entry).forEach((name, values) -> parameters.put(name, values.subList(0, 1)));
        return new Selection("^" + Pattern.quote(entry.getUsername()) + "$", parameters);
    }

    /** Returns the values of a benchmark's parameters, by name. The settings override the benchmark's own values. */
    private Map<String, List<String>> valuesOf(final BenchmarkListEntry entry) {
        final Map<String, List<String>> held = settings.lists(BenchSetting.JMH_PARAMETERS);
        final Map<String, List<String>> all = new TreeMap<>();
        entry.getParams()
                .orElse(Map.of())
                .forEach((name, values) -> all.put(name, held.getOrDefault(name, List.of(values))));
        return all;
    }

    private Collection<BenchmarkListEntry> entries() {
        return find(settings.text(BenchSetting.JMH_INCLUDE));
    }

    private static Collection<BenchmarkListEntry> find(final String pattern) {
        final OutputFormat silent = OutputFormatFactory.createFormatInstance(
                new PrintStream(PrintStream.nullOutputStream(), false, StandardCharsets.UTF_8), VerboseMode.SILENT);
        return BenchmarkList.defaultList().find(silent, List.of(pattern), List.of());
    }

    /**
     * The results of the benchmarks.
     *
     * @param measured the results, in the order in which the benchmarks ran
     * @param failures one line for each benchmark that failed or whose JVM ended too early; the line gives the reason
     */
    public record Outcome(List<MicroRecord> measured, List<String> failures) {}

    /** A listener that is notified about each benchmark. Threading: the thread that runs the suite. */
    @FunctionalInterface
    public interface Listener {
        /**
         * Called when a benchmark starts.
         *
         * @param number number of the benchmark; the first has number 1
         * @param name name with parameters
         */
        void onBenchmark(int number, String name);

        /** Called when a benchmark has ended with a result. Not called if it failed. */
        default void onMeasured(final MicroRecord record) {}
    }

    /** Returns whether the profile selects any benchmarks. */
    public boolean isWanted() {
        return !settings.text(BenchSetting.JMH_INCLUDE).isEmpty();
    }

    /** Returns the number of benchmarks. Each combination of parameters counts as one benchmark. */
    public int count() {
        return entries().stream()
                .mapToInt(entry -> brief ? 1 : combinations(entry))
                .sum();
    }

    private int combinations(final BenchmarkListEntry entry) {
        return valuesOf(entry).values().stream().mapToInt(List::size).reduce(1, (one, other) -> one * other);
    }

    /** Returns the longest planned duration of one benchmark. */
    public double secondsPerBenchmark() {
        final int iterations =
                settings.integer(BenchSetting.JMH_WARMUP_ITERATIONS) + settings.integer(BenchSetting.JMH_ITERATIONS);
        return settings.integer(BenchSetting.JMH_FORKS)
                * (FORK_OVERHEAD_SECONDS
                        + iterations * settings.integer(BenchSetting.JMH_ITERATION_MS) / MS_PER_SECOND);
    }

    /**
     * Runs the benchmarks. If one fails, the others still run.
     *
     * @param json file for JMH's own results; for a suite from {@code brief()}, the file has only the results of the last benchmark
     * @param log file for JMH's output
     * @throws IOException if JMH cannot run
     */
    public Outcome run(final Path json, final Path log, final Listener listener) throws IOException {
        try (PrintStream stream = new PrintStream(Files.newOutputStream(log), true, StandardCharsets.UTF_8)) {
            final BenchmarkWatch watch =
                    new BenchmarkWatch(OutputFormatFactory.createFormatInstance(stream, VerboseMode.NORMAL), listener);
            for (final Selection selection : selections()) {
                new Runner(options(selection, json), watch).run();
            }
            final List<String> failures = new ArrayList<>();
            watch.reasons()
                    .forEach((benchmark, reason) -> failures.add("a benchmark failed: benchmark=" + benchmark
                            + ", cause=" + (reason.isEmpty() ? "unknown" : reason) + ", log=" + log));
            return new Outcome(watch.measured(), failures);
        } catch (final RunnerException e) {
            throw new IOException("benchmarks failed: cause=" + e.getMessage() + ", log=" + log, e);
        }
    }

    private Options options(final Selection selection, final Path json) {
        final TimeValue iteration = TimeValue.milliseconds(settings.integer(BenchSetting.JMH_ITERATION_MS));
        final OptionsBuilder options = new OptionsBuilder();
        options.include(selection.include());
        selection.parameters().forEach((name, values) -> options.param(name, values.toArray(new String[0])));
        options.forks(settings.integer(BenchSetting.JMH_FORKS))
                .warmupIterations(settings.integer(BenchSetting.JMH_WARMUP_ITERATIONS))
                .warmupTime(iteration)
                .measurementIterations(settings.integer(BenchSetting.JMH_ITERATIONS))
                .measurementTime(iteration)
                .addProfiler(PressureProfiler.class)
                .addProfiler(GCProfiler.class)
                .resultFormat(ResultFormatType.JSON)
                .result(json.toString());
        return options.build();
    }

    /** Returns the results of a benchmark over all its forks. */
    static MicroRecord recordOf(final BenchmarkResult result) {
        final Result<?> score = result.getPrimaryResult();
        final double error = score.getScoreError();
        final double[] allocated = allocatedIn(result);
        if (allocated.length == 0) {
            throw new IllegalStateException(
                    "the allocation profiler reported nothing: benchmark=" + titleOf(result.getParams()));
        }
        return new MicroRecord(
                nameOf(result.getParams()),
                parametersOf(result.getParams()),
                score.getScore(),
                Double.isNaN(error) ? null : error,
                score.getScoreUnit(),
                // Use the median of the iterations, because the last iteration includes JMH's own cleanup allocations.
                allocated[(allocated.length - 1) / 2],
                told(result, PressureProfiler.CPU),
                told(result, PressureProfiler.CPU_PRESSURE),
                told(result, PressureProfiler.IO_PRESSURE),
                told(result, PressureProfiler.STEAL));
    }

    /** Returns the allocated bytes per operation for each iteration, sorted. */
    private static double[] allocatedIn(final BenchmarkResult result) {
        final List<Double> values = new ArrayList<>();
        for (final IterationResult iteration : result.getIterationResults()) {
            final Result<?> value = iteration.getSecondaryResults().get(ALLOCATION);
            if (value != null) {
                values.add(value.getScore());
            }
        }
        return values.stream().mapToDouble(Double::doubleValue).sorted().toArray();
    }

    private static @Nullable Double told(final BenchmarkResult result, final String profiled) {
        final Result<?> value = result.getSecondaryResults().get(profiled);
        return value == null ? null : value.getScore();
    }

    /** Returns the name of a benchmark, followed by its parameters. */
    static String titleOf(final BenchmarkParams parameters) {
        final Map<String, String> values = parametersOf(parameters);
        return nameOf(parameters) + (values.isEmpty() ? "" : " " + values);
    }

    private static String nameOf(final BenchmarkParams parameters) {
        final String name = parameters.getBenchmark();
        final int method = name.lastIndexOf('.');
        return name.substring(name.lastIndexOf('.', method - 1) + 1);
    }

    private static Map<String, String> parametersOf(final BenchmarkParams parameters) {
        final Map<String, String> values = new TreeMap<>();
        for (final String key : parameters.getParamsKeys()) {
            values.put(key, parameters.getParam(key));
        }
        return values;
    }
}
