package io.balsa.compare.fork;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.openjdk.jmh.annotations.Threads;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.CompilerHints;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.VerboseMode;
import org.openjdk.jmh.util.Optional;

/**
 * Lists the benchmarks on the class path, and the JVM flags that JMH uses for their forks.
 *
 * <p>This program runs with the class path of the measured build, because each version of JMH may store its list of benchmarks in a
 * different format.
 */
public final class BenchmarkLister {
    /** JVM flag that names the command file of the compiler. */
    static final String HINTS = "-XX:CompileCommandFile=";

    private BenchmarkLister() {}

    /** Writes the list to the file that the first argument names. */
    public static void main(final String[] arguments) throws IOException {
        final List<String> flags = new ArrayList<>();
        final List<String> hints = new ArrayList<>();
        CompilerHints.addCompilerHints(flags);
        for (final String flag : flags) {
            if (flag.startsWith(HINTS)) {
                hints.addAll(Files.readAllLines(Path.of(flag.substring(HINTS.length()))));
            }
        }
        flags.removeIf(flag -> flag.startsWith(HINTS)); // JMH deletes the file when this JVM ends.
        try (DataOutputStream out = new DataOutputStream(Files.newOutputStream(Path.of(arguments[0])))) {
            final Map<String, Map<String, String>> counts = new TreeMap<>();
            entries().forEach(entry -> counts.put(entry.getUsername(), counts(entry)));
            new ArmListing(here(), flags, hints, counts, Runtime.getRuntime().availableProcessors()).write(out);
        }
    }

    /** Returns the benchmarks on the class path of this JVM, sorted by name. */
    public static List<JmhBenchmark> here() {
        // JMH lists a benchmark once per mode.
        final Map<String, JmhBenchmark> all = new TreeMap<>();
        for (final BenchmarkListEntry entry : entries()) {
            all.computeIfAbsent(entry.getUsername(), name -> of(entry))
                    .modes()
                    .add(entry.getMode().shortLabel());
        }
        return List.copyOf(all.values());
    }

    private static Collection<BenchmarkListEntry> entries() {
        final PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        return BenchmarkList.defaultList()
                .getAll(OutputFormatFactory.createFormatInstance(nowhere, VerboseMode.SILENT), new ArrayList<>());
    }

    private static Map<String, String> counts(final BenchmarkListEntry entry) {
        final int threads = entry.getThreads().orElse(Defaults.THREADS);
        return Map.of(
                "threads", threads == Threads.MAX ? "max" : "" + threads,
                "threadGroups",
                        Arrays.stream(entry.getThreadGroups())
                                .mapToObj(Integer::toString)
                                .collect(Collectors.joining(",")),
                "batchSize", "" + entry.getMeasurementBatchSize().orElse(Defaults.MEASUREMENT_BATCHSIZE),
                "warmupBatchSize", "" + entry.getWarmupBatchSize().orElse(Defaults.WARMUP_BATCHSIZE),
                "iterations", "" + entry.getMeasurementIterations().orElse(Defaults.MEASUREMENT_ITERATIONS_SINGLESHOT),
                "warmupIterations", "" + entry.getWarmupIterations().orElse(Defaults.WARMUP_ITERATIONS_SINGLESHOT));
    }

    private static JmhBenchmark of(final BenchmarkListEntry entry) {
        final Map<String, List<String>> parameters = new TreeMap<>();
        if (entry.getParams().hasValue()) {
            entry.getParams().get().forEach((name, values) -> parameters.put(name, List.of(values)));
        }
        return new JmhBenchmark(
                entry.getUsername(),
                parameters,
                flags(entry.getJvmArgsPrepend()),
                entry.getJvmArgs().hasValue() ? flags(entry.getJvmArgs()) : null,
                flags(entry.getJvmArgsAppend()),
                new ArrayList<>(),
                entry.getWarmupIterations().orElse(JmhBenchmark.UNDECLARED),
                entry.getWarmupTime().hasValue()
                        ? entry.getWarmupTime().get().convertTo(TimeUnit.MILLISECONDS)
                        : JmhBenchmark.UNDECLARED);
    }

    private static List<String> flags(final Optional<Collection<String>> given) {
        return given.hasValue() ? List.copyOf(given.get()) : List.of();
    }
}
