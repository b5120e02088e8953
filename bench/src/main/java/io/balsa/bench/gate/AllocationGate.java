package io.balsa.bench.gate;

import io.balsa.bench.jmh.HarnessAllocation;
import io.balsa.bench.jmh.JmhSuite;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.result.MicroRecord;
import io.balsa.compare.comparison.Suite;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.EnvironmentReader;
import io.balsa.compare.flames.BenchmarkProfiler;
import io.balsa.compare.flames.FlamePage;
import io.balsa.compare.flames.PageHead;
import io.balsa.compare.flames.ProfileEvent;
import io.balsa.compare.flames.Stacks;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.ForkPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs benchmarks with the allocation profiler and finds those that allocate.
 *
 * <p>A JVM itself allocates occasionally, mainly while it warms up. In contrast, an allocation in the measured code appears in every
 * iteration. So a benchmark that exceeds the allocation limit is repeated several times, with longer and longer iterations. The benchmark
 * fails only if it exceeds the limit every time.
 *
 * <p>Threading: one thread; the benchmarks run in separate JVMs, one after the other.
 */
public final class AllocationGate {
    /** Fixed values for some benchmark parameters. One cluster size is enough, because a larger cluster only runs the same code more often. */
    public static final String PARAMETERS = "size=3";

    private static final double PROFILED_SECONDS = 1;
    private static final int LONGER = 4;
    private static final int MOST_TRIES = 3;

    private final BenchSettings settings;
    private final Path directory;
    private final boolean brief;
    private final List<String> failures = new ArrayList<>();

    /**
     * Creates a gate.
     *
     * @param settings which benchmarks to run, how often and for how long
     * @param brief whether each benchmark runs only with the first value of each parameter
     * @param directory directory for JMH's results and logs, and for flame graphs
     */
    public AllocationGate(final BenchSettings settings, final boolean brief, final Path directory) {
        this.settings = settings;
        this.brief = brief;
        this.directory = directory;
    }

    /**
     * A benchmark that allocates.
     *
     * @param record the results of the benchmark
     * @param where the path of the flame graph, or the reason why there is none
     */
    public record Offender(MicroRecord record, String where) {}

    /**
     * The results of the gate.
     *
     * @param measured all benchmarks except those that failed
     * @param offenders the benchmarks that allocate
     * @param failures one line for each benchmark that could not be measured
     */
    public record Verdict(List<MicroRecord> measured, List<Offender> offenders, List<String> failures) {}

    /**
     * Runs all benchmarks. Each benchmark that allocates then runs again under a profiler.
     *
     * @throws IOException if no benchmark is found, or if JMH cannot run
     * @throws InterruptedException if the thread is interrupted
     */
    public Verdict run(final JmhSuite.Listener listener) throws IOException, InterruptedException {
        Files.createDirectories(directory);
        if (count() == 0) {
            throw new IOException("no benchmark matches: pattern=" + settings.text(BenchSetting.JMH_INCLUDE));
        }
        final List<MicroRecord> measured = measure(settings, "all", listener);
        final List<Offender> offenders = new ArrayList<>();
        int iterationMs = settings.integer(BenchSetting.JMH_ITERATION_MS);
        List<MicroRecord> over = over(measured, iterationMs);
        for (int tries = 0; tries < MOST_TRIES && !over.isEmpty(); tries++) {
            iterationMs *= LONGER;
            final List<MicroRecord> again = measureAgain(over, iterationMs);
            again.forEach(record -> measured.replaceAll(before -> isSame(before, record) ? record : before));
            over = over(again, iterationMs);
        }
        for (final MicroRecord record : over) {
            offenders.add(new Offender(record, where(record)));
        }
        return new Verdict(measured, offenders, failures);
    }

    /** Returns the number of benchmarks to run. Each combination of parameters counts as one benchmark. */
    public int count() {
        return suite(settings).count();
    }

    private JmhSuite suite(final BenchSettings chosen) {
        final JmhSuite all = new JmhSuite(chosen);
        return brief ? all.brief() : all;
    }

    /**
     * Returns the path of the benchmark's allocation flame graph, or the reason why it could not be drawn. The benchmark fails the gate in
     * both cases.
     */
    private String where(final MicroRecord record) throws InterruptedException {
        try {
            return "flame graph of the allocations: " + draw(record);
        } catch (final IOException e) {
            return "no flame graph: " + e.getMessage();
        }
    }

    /** Draws a flame graph of a benchmark's allocations. */
    private Path draw(final MicroRecord record) throws IOException, InterruptedException {
        final Path pages = Files.createDirectories(directory.resolve("flame"));
        final Environment environment =
                EnvironmentReader.read(Path.of(System.getProperty("balsa.home", "")), pages, List.of());
        final Path classes = Path.of(System.getProperty("java.class.path"));
        final Arm arm = new Arm(
                "B", "this work tree", environment.commit(), classes, Suite.jvmArguments(), environment.dirty());
        final ForkPlan plan = BenchmarkProfiler.plan(
                record.parameters().isEmpty() ? record.name() : record.name() + record.parameters(), PROFILED_SECONDS);
        final Stacks stacks = new BenchmarkProfiler(classes, pages).profile(arm, plan, ProfileEvent.ALLOC);
        final PageHead head = PageHead.of(
                plan.key(), environment, PageHead.commit(environment), ProfileEvent.ALLOC, List.of("1 fork"));
        return FlamePage.write(
                pages.resolve(BenchmarkProfiler.fileName(plan) + "-alloc.html"), stacks, head, ProfileEvent.ALLOC);
    }

    private static List<MicroRecord> over(final List<MicroRecord> measured, final int iterationMs) {
        return measured.stream()
                .filter(record -> HarnessAllocation.isExceededBy(record, iterationMs))
                .toList();
    }

    /**
     * Measures some benchmarks again with longer iterations. JMH runs each benchmark with all its parameter values. The returned list
     * contains only the results whose parameter values match an element of {@code suspects}.
     */
    private List<MicroRecord> measureAgain(final List<MicroRecord> suspects, final int iterationMs) throws IOException {
        final String methods = suspects.stream()
                .map(record -> Pattern.quote(record.name()))
                .distinct()
                .collect(Collectors.joining("|"));
        final BenchSettings longer = settings.with(BenchSetting.JMH_INCLUDE, "\\.(" + methods + ")$")
                .with(BenchSetting.JMH_ITERATIONS, "3")
                .with(BenchSetting.JMH_ITERATION_MS, String.valueOf(iterationMs));
        return measure(longer, "again", (number, name) -> {}).stream()
                .filter(again -> suspects.stream().anyMatch(record -> isSame(record, again)))
                .toList();
    }

    private static boolean isSame(final MicroRecord one, final MicroRecord other) {
        return one.name().equals(other.name()) && one.parameters().equals(other.parameters());
    }

    private List<MicroRecord> measure(final BenchSettings chosen, final String name, final JmhSuite.Listener listener)
            throws IOException {
        final JmhSuite.Outcome outcome =
                suite(chosen).run(directory.resolve(name + ".json"), directory.resolve(name + ".log"), listener);
        failures.addAll(outcome.failures());
        return outcome.measured();
    }
}
