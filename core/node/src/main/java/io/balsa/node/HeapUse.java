package io.balsa.node;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;

/**
 * The heap of a process. This class is internal.
 *
 * @param usedBytes includes garbage
 * @param liveBytes what the last collection of old objects has left, 0 before the first one
 */
public record HeapUse(long maxBytes, long usedBytes, long liveBytes) {
    static HeapUse ofProcess() {
        final Runtime runtime = Runtime.getRuntime();
        // Only the pool of old objects supports a usage threshold.
        final long liveBytes = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP
                        && pool.isUsageThresholdSupported()
                        && pool.getCollectionUsage() != null)
                .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                .sum();
        return new HeapUse(runtime.maxMemory(), runtime.totalMemory() - runtime.freeMemory(), liveBytes);
    }
}
