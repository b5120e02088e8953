package io.balsa.apply;

import io.balsa.statemachine.StateMemory;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Tells how much memory a member has left. Threading: any thread.
 *
 * @param limitBytes limit for the memory outside the heap
 * @param freeBytes returns what is left of that limit
 * @param isHeapShort returns whether live objects nearly fill the heap
 */
public record MemoryGauge(long limitBytes, LongSupplier freeBytes, BooleanSupplier isHeapShort) {
    /** A member that is never short of memory. */
    public static final MemoryGauge PLENTY = new MemoryGauge(0, () -> Integer.MAX_VALUE, () -> false);

    /** Returns the gauge of this process. */
    public static MemoryGauge ofProcess() {
        return new MemoryGauge(StateMemory.limitBytes(), StateMemory::freeBytes, MemoryGauge::isOwnHeapShort);
    }

    /** The first test allocates nothing, but counts garbage. */
    private static boolean isOwnHeapShort() {
        final Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory() > runtime.maxMemory() / 4 * 3
                && OldObjects.POOLS.stream().anyMatch(MemoryGauge::isNearlyFull);
    }

    private static boolean isNearlyFull(final MemoryPoolMXBean pool) {
        // G1 collects old objects long before their pool is full, but updates the other figure only if it has found
        // garbage.
        final MemoryUsage usage = pool.getName().startsWith("G1") ? pool.getUsage() : pool.getCollectionUsage();
        return usage != null && usage.getMax() > 0 && usage.getUsed() > usage.getMax() / 5 * 4;
    }

    private static final class OldObjects {
        /** Only the pool of old objects supports a usage threshold. */
        static final List<MemoryPoolMXBean> POOLS = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
                .toList();

        private OldObjects() {}
    }
}
