package io.balsa.compare.fork;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.util.Version;

/** What a fork knows, but JMH's result file lacks: the times of its warm-up, and the settings that JMH has really used. */
public final class ForkNotes {
    /** The setting with the unit of JMH's score. */
    public static final String UNIT = "timeUnit";

    /** The setting with the number of threads. */
    public static final String THREADS = "threads";

    /** The settings that define a score. Forks that differ in one of them cannot be compared. */
    public static final Set<String> DEFINING = Set.of(
            "mode",
            THREADS,
            "threadGroups",
            "batchSize",
            "operationsPerInvocation",
            "iterations",
            "warmupIterations",
            "warmupBatchSize");

    static final String WARMUP = "warmup";

    /** JMH creates the profiler that fills this list, and does not give it back. */
    private static final List<String> WARMUP_NS = new ArrayList<>();

    private ForkNotes() {}

    /** Returns the file of the notes that belong to a result file. */
    static Path beside(final Path json) {
        return json.resolveSibling(json.getFileName() + ".notes");
    }

    static void addWarmup(final double ns) {
        WARMUP_NS.add(Double.toString(ns));
    }

    static void write(final RunResult result, final Path json) throws IOException {
        final BenchmarkParams run = result.getParams();
        final Properties notes = new Properties();
        notes.setProperty(WARMUP, String.join(" ", WARMUP_NS));
        notes.setProperty(UNIT, result.getPrimaryResult().getScoreUnit());
        notes.setProperty("mode", run.getMode().shortLabel());
        notes.setProperty(THREADS, Integer.toString(run.getThreads()));
        notes.setProperty("threadGroups", Arrays.toString(run.getThreadGroups()));
        notes.setProperty("batchSize", Integer.toString(run.getMeasurement().getBatchSize()));
        notes.setProperty("operationsPerInvocation", Integer.toString(run.getOpsPerInvocation()));
        notes.setProperty("JVM", System.getProperty("java.vm.version"));
        notes.setProperty("JMH", Version.getPlainVersion());
        if (run.getMode() == Mode.SingleShotTime) {
            notes.setProperty(
                    "iterations", Integer.toString(run.getMeasurement().getCount()));
            notes.setProperty(
                    "warmupIterations", Integer.toString(run.getWarmup().getCount()));
            notes.setProperty(
                    "warmupBatchSize", Integer.toString(run.getWarmup().getBatchSize()));
        }
        try (Writer out = Files.newBufferedWriter(beside(json))) {
            notes.store(out, null);
        }
    }

    static Map<String, String> read(final Path json) throws IOException {
        final Properties notes = new Properties();
        try (Reader in = Files.newBufferedReader(beside(json))) {
            notes.load(in);
        }
        final Map<String, String> all = new TreeMap<>();
        notes.forEach((name, value) -> all.put(name.toString(), value.toString()));
        return all;
    }
}
