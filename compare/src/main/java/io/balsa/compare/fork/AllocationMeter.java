package io.balsa.compare.fork;

import com.sun.management.ThreadMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Map;

/**
 * Measures how much memory each iteration allocates, and how often the garbage collector runs during the iteration.
 *
 * <p>JMH has its own allocation profiler. But in older versions of JMH, that profiler sleeps for half a second after each iteration. A
 * comparison has many short iterations, so with that profiler it would take six times as long.
 *
 * <p>Threading: runs on JMH's own thread, between iterations. The allocations of that thread are not counted.
 */
final class AllocationMeter {
    /** Name of the result: allocated bytes per operation. */
    static final String ALLOCATED = "allocated";
    /** Name of the result: number of garbage collections. */
    static final String COLLECTIONS = "collections";

    private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

    private long startBytes;
    private long startCollections;

    void begin() {
        startCollections = collections();
        startBytes = allocatedBytes();
    }

    void end(final double operations, final Map<String, Double> figures) {
        figures.put(ALLOCATED, Math.max(0, allocatedBytes() - startBytes) / operations);
        figures.put(COLLECTIONS, (double) (collections() - startCollections));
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
