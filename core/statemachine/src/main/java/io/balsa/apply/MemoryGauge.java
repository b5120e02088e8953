package io.balsa.apply;

import com.sun.management.ThreadMXBean;
import io.balsa.monitoring.Garbage;
import io.balsa.statemachine.StateMemory;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Tells how much memory a member has left. Threading: any thread.
 *
 * @param collector see {@link Garbage#collect}
 */
public record MemoryGauge(Predicate<BooleanSupplier> collector, List<Area> areas) {
    /** A member that is never short of memory. */
    public static final MemoryGauge PLENTY = new MemoryGauge(isEnough -> true, List.of());

    /**
     * The heap, or the memory outside it.
     *
     * @param scarceBytes with less free memory, a snapshot should hurry
     * @param shortBytes with less free memory, a snapshot must not grow
     * @param freeBytes returns the free memory; garbage may count as used
     * @param takenBytes returns a count that rises with all that the calling thread allocates
     */
    public record Area(long scarceBytes, long shortBytes, LongSupplier freeBytes, LongSupplier takenBytes) {
        /** The leader of a key-value store rejects puts at 4/64 of the limit, so its clients get a refusal before they would wait. */
        public static Area outsideHeap(final long limitBytes, final LongSupplier freeBytes) {
            return new Area(limitBytes / 8, limitBytes / 64 * 3, freeBytes, () -> -freeBytes.getAsLong());
        }
    }

    /** Returns the gauge of this process. */
    public static MemoryGauge ofProcess() {
        final long heapBytes = Runtime.getRuntime().maxMemory();
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        return new MemoryGauge(
                Garbage::collect,
                List.of(
                        Area.outsideHeap(StateMemory.limitBytes(), StateMemory::freeBytes),
                        new Area(
                                heapBytes / 4,
                                heapBytes / 5,
                                MemoryGauge::freeHeapBytes,
                                threads::getCurrentThreadAllocatedBytes)));
    }

    /** Young objects count only as far as the old generation lacks room, because most of them are garbage. */
    private static long freeHeapBytes() {
        final Runtime runtime = Runtime.getRuntime();
        // Only the pool of old objects supports a usage threshold.
        final long oldFreeBytes = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
                .map(MemoryPoolMXBean::getUsage)
                .mapToLong(old -> old.getMax() - old.getUsed())
                .min()
                .orElse(0);
        return Math.max(oldFreeBytes, runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory());
    }
}
