package io.balsa.compare.fork;

import com.sun.management.ThreadMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.Collection;
import java.util.List;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.ScalarResult;

/**
 * Measures how much memory each iteration allocates, and how often the garbage collector runs during the iteration.
 *
 * <p>JMH has its own allocation profiler. But in older versions of JMH, that profiler sleeps for half a second after each iteration. A
 * comparison has many short iterations, so with that profiler it would take six times as long.
 *
 * <p>Threading: runs on JMH's own thread, between iterations. The allocations of that thread are not counted. The allocations of a thread
 * that ends during the iteration are not counted either.
 */
public final class AllocationProfiler implements InternalProfiler {
    /** Name of the result: allocated bytes per operation. */
    public static final String ALLOCATED = "allocated";
    /** Name of the result: number of garbage collections. */
    public static final String COLLECTIONS = "collections";

    private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

    private ThreadCounts startBytes = new ThreadCounts();
    private long startCollections;

    @Override
    public String getDescription() {
        return "measures allocated bytes and garbage collections of each iteration";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmark, final IterationParams iteration) {
        startCollections = collections();
        startBytes = allocatedByThread();
    }

    @Override
    public Collection<? extends Result<?>> afterIteration(
            final BenchmarkParams benchmark, final IterationParams iteration, final IterationResult result) {
        final double bytes = allocatedByThread().since(startBytes).stream()
                .mapToDouble(counts -> counts[0])
                .sum();
        final long operations = Math.max(1, result.getMetadata().getAllOps());
        return List.of(
                new ScalarResult(ALLOCATED, bytes / operations, "B/op", AggregationPolicy.AVG),
                new ScalarResult(COLLECTIONS, (double) (collections() - startCollections), "", AggregationPolicy.SUM));
    }

    /** Returns the bytes that each thread has allocated so far, except for the current thread. */
    @SuppressWarnings("deprecation") // Java 17 has no Thread.threadId.
    private static ThreadCounts allocatedByThread() {
        final long[] ids = THREADS.getAllThreadIds();
        final long[] bytes = THREADS.getThreadAllocatedBytes(ids);
        final ThreadCounts allocated = new ThreadCounts();
        for (int i = 0; i < ids.length; i++) {
            if (ids[i] != Thread.currentThread().getId()) {
                allocated.put(ids[i], bytes[i]);
            }
        }
        return allocated;
    }

    private static long collections() {
        long count = 0;
        for (final GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            count += collector.getCollectionCount();
        }
        return count;
    }
}
