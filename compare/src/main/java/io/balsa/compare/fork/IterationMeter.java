package io.balsa.compare.fork;

import io.balsa.compare.fork.ForkDetails.Fixtures;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;

/**
 * Writes the {@link TurnReport}s of a fork. Reading the costs takes about a millisecond, so that happens once per iteration, not once per turn.
 *
 * <p>Threading: runs on JMH's own thread, between turns.
 */
final class IterationMeter {
    private static final double NS_PER_MS = 1e6;

    private final PressureProfiler pressure = new PressureProfiler();
    private final AllocationMeter allocation = new AllocationMeter();
    private final BenchmarkParams benchmark;
    private final Fixtures fixtures;
    private final boolean readsCosts;

    private final int operationsPerCall;

    /** The operations that JMH counts in this turn for each one of the project's score. */
    private double scale = 1;

    private boolean isFirst = true;
    private int turns;
    private double operations;
    private long startNs;
    private long lengthNs;
    private long startedThreads;
    private long compiledMs;

    /** @param readsCosts false if another profiler runs, in whose samples the reading would appear */
    IterationMeter(final BenchmarkParams benchmark, final boolean readsCosts) {
        this.benchmark = benchmark;
        this.readsCosts = readsCosts;
        operationsPerCall = benchmark.getOpsPerInvocation();
        fixtures = IterationDetails.fixturesOf(benchmark);
        startedThreads = ManagementFactory.getThreadMXBean().getTotalStartedThreadCount() + benchmark.getThreads();
    }

    void beginTurn(final IterationParams iteration) {
        if (ForkNotes.onlyDividesByBatch(benchmark.getMode().shortLabel())) {
            countCalls(iteration.getBatchSize());
        }
        if (turns++ == 0 && readsCosts) {
            pressure.beforeIteration(benchmark, iteration);
            allocation.begin();
        }
        startNs = System.nanoTime();
    }

    /**
     * JMH reports only whole batches, and a turn is often shorter than one. With more operations per call, its counts become exact. The first
     * turn keeps the project's value, because the setup of the trial may read it.
     */
    private void countCalls(final int batchSize) {
        final int factor = isFirst ? 1 : Math.min(batchSize, Integer.MAX_VALUE / operationsPerCall);
        if (benchmark.getOpsPerInvocation() != factor * operationsPerCall) {
            TurnProfiler.setOperationsPerCall(benchmark, factor * operationsPerCall);
        }
        scale = (double) factor * benchmark.getMeasurement().getBatchSize() / batchSize;
    }

    TurnReport endTurn(final IterationResult result, final boolean endsIteration) {
        lengthNs += System.nanoTime() - startNs;
        operations += Math.max(1, result.getMetadata().getAllOps()) / scale;
        final Map<String, Double> figures = endsIteration ? endIteration(result) : Map.of();
        final Result<?> score = result.getRawPrimaryResults().size() == 1
                ? result.getRawPrimaryResults().iterator().next()
                : result.getPrimaryResult();
        final Map<String, String> settings = isFirst ? ForkNotes.of(benchmark, score.getScoreUnit()) : Map.of();
        isFirst = false;
        return new TurnReport(
                scale * new ScoreUnit(score.getScoreUnit()).toNs(score.getScore()),
                Math.max(1, result.getMetadata().getMeasuredOps()) / scale,
                figures,
                IterationDetails.samples(benchmark, result),
                settings);
    }

    private Map<String, Double> endIteration(final IterationResult result) {
        final Map<String, Double> figures = new HashMap<>();
        if (readsCosts) {
            allocation.end(operations, figures);
            figures.putAll(pressure.end(benchmark, operations, turns));
            IterationDetails.addSecondary(benchmark, result, scale, figures);
            markThreads(figures);
        }
        final CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
        final long beforeMs = compiledMs;
        compiledMs = compiler != null && compiler.isCompilationTimeMonitoringSupported()
                ? compiler.getTotalCompilationTime()
                : 0;
        // Linux's figure is better. The JVM counts a compilation only when it ends, and includes the time in which the
        // fork was stopped.
        if (figures.getOrDefault(PressureProfiler.COMPILING, 0.0) == 0) {
            figures.put(PressureProfiler.COMPILING, NS_PER_MS * (compiledMs - beforeMs));
        }
        figures.put(
                IterationDetails.FIXTURES, (double) List.of(Fixtures.values()).indexOf(fixtures));
        figures.put(TurnReport.LENGTH, lengthNs / NS_PER_MS);
        turns = 0;
        operations = 0;
        lengthNs = 0;
        return figures;
    }

    private void markThreads(final Map<String, Double> figures) {
        final long before = startedThreads;
        startedThreads = ManagementFactory.getThreadMXBean().getTotalStartedThreadCount();
        ThreadGroup root = Thread.currentThread().getThreadGroup();
        while (root.getParent() != null) {
            root = root.getParent();
        }
        boolean isAlone = benchmark.getThreads() == 1 && startedThreads <= before;
        final Thread[] threads = new Thread[2 * root.activeCount()];
        for (final Thread thread : Arrays.copyOf(threads, root.enumerate(threads))) {
            final ThreadGroup group = thread.getThreadGroup();
            final boolean isOfJvm =
                    group == null || group.equals(root) || group.getName().equals("InnocuousThreadGroup");
            if (thread.getName().startsWith("process reaper")) {
                figures.put(TurnReport.CHILDREN, 1.0);
                isAlone = false;
            } else if (!isOfJvm
                    && !thread.equals(Thread.currentThread())
                    && !thread.getName().contains(ThreadNames.WORKER)) {
                figures.put(TurnReport.OWN_THREADS, 1.0);
                isAlone = false;
            }
        }
        if (isAlone) {
            figures.put(TurnReport.ONE_THREAD, 1.0);
        }
    }
}
