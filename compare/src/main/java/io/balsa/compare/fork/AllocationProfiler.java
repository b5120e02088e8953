package io.balsa.compare.fork;

import com.sun.management.ThreadMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;

/**
 * Measures how much memory each iteration allocates, and how often the garbage collector runs during the iteration.
 *
 * <p>JMH has its own allocation profiler. But in older versions of JMH, that profiler sleeps for half a second after each iteration. A
 * comparison has many short iterations, so with that profiler it would take six times as long.
 *
 * <p>Threading: runs on JMH's own thread, between iterations. The allocations of that thread are not counted.
 */
public final class AllocationProfiler implements InternalProfiler {
    /** Name of the result: allocated bytes per operation. */
    public static final String ALLOCATED = "allocated";
    /** Name of the result: number of garbage collections. */
    public static final String COLLECTIONS = "collections";

    private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

    private long startBytes;
    private long startCollections;

    @Override
    public String getDescription() {
        return "measures allocated bytes and garbage collections of each iteration";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmark, final IterationParams iteration) {
        startCollections = collections();
        startBytes = allocatedBytes();
    }

    @Override
    public Collection<? extends Result<?>> afterIteration(
            final BenchmarkParams benchmark, final IterationParams iteration, final IterationResult result) {
        final double bytes = (double) Math.max(0, allocatedBytes() - startBytes);
        final long operations = Math.max(1, result.getMetadata().getAllOps());
        return List.of(DetailProfiler.own(ALLOCATED, bytes / operations), DetailProfiler.own(COLLECTIONS, (double)
                (collections() - startCollections)));
    }

    /** Returns the bytes that all other threads have allocated so far, including the threads that have ended. */
    private static long allocatedBytes() {
        long all;
        try {
            all = (Long)
                    ThreadMXBean.class.getMethod("getTotalThreadAllocatedBytes").invoke(THREADS);
        } catch (final ReflectiveOperationException e) {
            // Early updates of Java 17 lack this method, and know only the live threads.
            all = Arrays.stream(THREADS.getThreadAllocatedBytes(THREADS.getAllThreadIds()))
                    .sum();
        }
        return all - THREADS.getCurrentThreadAllocatedBytes();
    }

    private static long collections() {
        long count = 0;
        for (final GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            count += collector.getCollectionCount();
        }
        return count;
    }
}
