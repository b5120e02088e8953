package io.balsa.compare.fork;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.util.Version;

/** The settings that a fork has really run with. */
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

    /** The setting with the length of the turns in ms, if they were shorter than the iterations. */
    public static final String TURN_MS = "turnMs";

    /** The setting with the part of a declared warm-up that the fork has followed, in ms. */
    public static final String WARMUP_MS = "warmupMs";

    /** The setting that says why the forks of a pair ran one after the other: {@link #BY_FAILURE} or {@link #BY_BIAS}. */
    public static final String APART = "apart";

    /** The forks cannot exist at the same time. */
    public static final String BY_FAILURE = "failure";

    /** Turns change the result of the benchmark. */
    public static final String BY_BIAS = "bias";

    private ForkNotes() {}

    /** Returns whether JMH runs single calls in this mode, and uses the batch size only to divide their number. */
    static boolean onlyDividesByBatch(final String mode) {
        return mode.equals(Mode.Throughput.shortLabel()) || mode.equals(Mode.AverageTime.shortLabel());
    }

    static Map<String, String> of(final BenchmarkParams run, final String unit) {
        final Map<String, String> notes = new HashMap<>();
        notes.put(UNIT, unit);
        notes.put("mode", run.getMode().shortLabel());
        notes.put(THREADS, Integer.toString(run.getThreads()));
        notes.put("threadGroups", Arrays.toString(run.getThreadGroups()));
        notes.put("batchSize", Integer.toString(run.getMeasurement().getBatchSize()));
        notes.put("operationsPerInvocation", Integer.toString(run.getOpsPerInvocation()));
        notes.put("JVM", System.getProperty("java.vm.version"));
        notes.put("JMH", Version.getPlainVersion());
        if (run.getMode() == Mode.SingleShotTime) {
            notes.put("iterations", Integer.toString(run.getMeasurement().getCount()));
            notes.put("warmupIterations", Integer.toString(run.getWarmup().getCount()));
            notes.put("warmupBatchSize", Integer.toString(run.getWarmup().getBatchSize()));
        }
        return notes;
    }
}
