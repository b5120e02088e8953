package io.balsa.compare.fork;

import java.io.EOFException;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.ScalarResult;

/**
 * Measures for each iteration how much processor time it used, and how busy the machine was.
 *
 * <p>Processor time is the sum over all threads of the JVM except the JIT compilers and JMH's own.
 * So it includes the benchmark's threads, the garbage
 * collector and their helpers. It does not include the time in which other processes had the processor. On a shared machine, it therefore varies
 * less than wall time. Pressure is the share of the time in which threads waited for a processor or a disk (Linux's pressure stall information).
 * It is omitted if the kernel does not report it. Steal is processor time that the host of a virtual machine did not provide.
 *
 * <p>The profiler also counts how often the benchmark's threads sleep. This count is useful because it depends on the code alone, not
 * on the machine. If a benchmark normally never sleeps, the count reveals even a single sleep in a thousand operations. The mean time would
 * not show that.
 *
 * <p>Threading: runs on JMH's own thread, between iterations. The other threads of the benchmark get that time for free, and this code is mostly
 * interpreted. So it uses the plainest ways to read files.
 */
public final class PressureProfiler implements InternalProfiler {
    /** Name of the result: processor time per operation in ns. */
    public static final String CPU = "cpu";
    /** Name of the result: how long runnable threads waited for a processor, in ns per operation. */
    public static final String QUEUED = "queued";
    /** Name of the result: share of the time in which some thread of the machine waited for a processor. */
    public static final String CPU_PRESSURE = "cpuPressure";
    /** Name of the result: share of the time in which some thread of the machine waited for a disk. */
    public static final String IO_PRESSURE = "ioPressure";
    /** Name of the result: share of the processor time that the machine's host did not provide. */
    public static final String STEAL = "steal";
    /** Name of the result: how often the benchmark's threads slept, per operation. */
    public static final String SLEEPS = "sleeps";

    /** Name of the result: how long the JIT compilers ran or waited for a processor, in ns. */
    static final String COMPILING = "compiling";

    /** Name of the result: Linux's id of a thread that runs the benchmark; 0 if it is unknown. */
    static final String WORKER_ID = "workerId";

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final File TASKS = new File("/proc/self/task");
    private static final int START_BYTES = 256;
    private static final int STEAL_FIELD = 8;
    private static final int LAST_FIELD = 9;
    private static final double NS_PER_US = 1e3;
    private static final long NOT_TOLD = -1;

    private long workerId;
    private long startNs;
    private ThreadCounts start = new ThreadCounts();
    private long startCpuStallUs;
    private long startIoStallUs;
    private long startSleeps;
    private long[] startTicks = new long[LAST_FIELD];

    @Override
    public String getDescription() {
        return "measures processor time, pressure and steal of each iteration";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmark, final IterationParams iteration) {
        // Later iterations start with the counts of the previous one. So work between two iterations counts, too.
        if (startNs == 0) {
            start = schedules(benchmark);
        }
        startTicks = ticks();
        startCpuStallUs = stallUs("cpu");
        startIoStallUs = stallUs("io");
        startSleeps = sleeps();
        startNs = System.nanoTime();
    }

    @Override
    public Collection<? extends Result<?>> afterIteration(
            final BenchmarkParams benchmark, final IterationParams iteration, final IterationResult result) {
        return end(benchmark, (double) Math.max(1, result.getMetadata().getAllOps()), 1).entrySet().stream()
                .map(figure -> new ScalarResult(figure.getKey(), figure.getValue(), "", AggregationPolicy.AVG))
                .toList();
    }

    /** Returns the results since {@link #beforeIteration}, by name. They may cover several turns. */
    Map<String, Double> end(final BenchmarkParams benchmark, final double operations, final int turns) {
        final double elapsedUs = (System.nanoTime() - startNs) / NS_PER_US;
        // Ignore one sleep per thread and turn: the thread may already be waiting for its next turn.
        final double sleeps = Math.max(0, sleeps() - startSleeps - (long) turns * benchmark.getThreads());
        final long cpuStallUs = stallUs("cpu");
        final long ioStallUs = stallUs("io");
        final double steal = stealBetween(startTicks, ticks());
        final ThreadCounts end = schedules(benchmark);
        final List<long[]> given = end.since(start);
        start = end;
        final Map<String, Double> results = new HashMap<>();
        if (!given.isEmpty()) {
            results.put(CPU, sum(given, 0) / operations);
            results.put(QUEUED, sum(given, 1) / operations);
            results.put(COMPILING, sum(given, 2));
            results.put(WORKER_ID, (double) workerId);
        }
        results.put(SLEEPS, sleeps / operations);
        if (Arrays.stream(startTicks).anyMatch(ticks -> ticks > 0)) {
            results.put(STEAL, steal);
        }
        if (cpuStallUs != NOT_TOLD) {
            results.put(CPU_PRESSURE, Math.min(1, (cpuStallUs - startCpuStallUs) / elapsedUs));
        }
        if (ioStallUs != NOT_TOLD) {
            results.put(IO_PRESSURE, Math.min(1, (ioStallUs - startIoStallUs) / elapsedUs));
        }
        return results;
    }

    private static double sum(final List<long[]> threads, final int column) {
        long sum = 0;
        for (final long[] thread : threads) {
            sum += thread[column];
        }
        return (double) sum;
    }

    private static double stealBetween(final long[] from, final long[] to) {
        long all = 0;
        for (int i = 1; i < LAST_FIELD; i++) {
            all += to[i] - from[i];
        }
        return all == 0 ? 0 : (double) (to[STEAL_FIELD] - from[STEAL_FIELD]) / all;
    }

    /** Returns the {@link #schedule} of all threads except the current one. */
    private ThreadCounts schedules(final BenchmarkParams benchmark) {
        final ThreadCounts all = new ThreadCounts();
        try {
            final String self = new File("/proc/thread-self").getCanonicalFile().getName();
            for (final String task : Objects.requireNonNullElse(TASKS.list(), new String[0])) {
                if (!task.equals(self)) {
                    all.put(Long.parseLong(task), schedule(new File(TASKS, task), benchmark));
                }
            }
        } catch (final IOException e) {
            return new ThreadCounts();
        }
        return all;
    }

    /** Returns what a thread has added to {@link #CPU}, {@link #QUEUED} and {@link #COMPILING}, in ns. */
    private long[] schedule(final File task, final BenchmarkParams benchmark) {
        try {
            final String name = firstLine(new File(task, "comm"));
            final boolean isWorker = ThreadNames.isWorker(name, benchmark.getBenchmark());
            if (isWorker) {
                workerId = Long.parseLong(task.getName());
            }
            final String[] fields = firstLine(new File(task, "schedstat")).split(" ", -1);
            final long ranNs = Long.parseLong(fields[0]);
            final long queuedNs = Long.parseLong(fields[1]);
            return ThreadNames.isCompiler(name)
                    ? new long[] {0, 0, ranNs + queuedNs}
                    : new long[] {ranNs, isWorker ? queuedNs : 0, 0};
        } catch (final IOException e) {
            // The thread has ended since the list was read.
            return new long[3];
        }
    }

    /** Returns how often the benchmark's threads have slept, parked or waited so far. */
    private static long sleeps() {
        long sum = 0;
        for (final ThreadInfo thread : THREADS.getThreadInfo(THREADS.getAllThreadIds())) {
            if (thread != null && thread.getThreadName().contains(ThreadNames.WORKER)) {
                sum += thread.getWaitedCount();
            }
        }
        return sum;
    }

    /**
     * Returns the total time in µs in which some thread of the machine waited for a resource. Returns {@link #NOT_TOLD} if the kernel does not
     * report this time.
     */
    private static long stallUs(final String resource) {
        try {
            final String some = firstLine(new File("/proc/pressure", resource));
            return Long.parseLong(some.substring(some.indexOf("total=") + "total=".length()));
        } catch (final IOException e) {
            return NOT_TOLD;
        }
    }

    /** Returns the processor ticks for each state (user, system, idle and so on), as listed in the first line of {@code /proc/stat}. */
    private static long[] ticks() {
        final long[] ticks = new long[LAST_FIELD];
        try {
            final String[] fields =
                    firstLine(new File("/proc/stat")).replace("  ", " ").split(" ", -1);
            for (int i = 1; i < LAST_FIELD && i < fields.length; i++) {
                ticks[i] = Long.parseLong(fields[i]);
            }
        } catch (final IOException e) {
            return ticks;
        }
        return ticks;
    }

    private static String firstLine(final File file) throws IOException {
        try (FileInputStream in = new FileInputStream(file)) {
            final byte[] bytes = new byte[START_BYTES];
            final String start = new String(bytes, 0, Math.max(0, in.read(bytes)), StandardCharsets.UTF_8);
            if (start.indexOf('\n') < 0) {
                throw new EOFException(file.getPath());
            }
            return start.substring(0, start.indexOf('\n'));
        }
    }
}
