package io.balsa.pool;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;

/** The limit for memory outside the heap. It is computed at its first use, when a node starts. Threading: any thread. */
public final class DirectMemory {
    /** A busy Java needs up to this much for code, classes, threads and its compiler, however small the container is. */
    private static final long JAVA_BYTES = 96 << 20;
    /** One sixteenth of the machine's memory is reserved besides, for the allocator's waste and for the page cache. */
    private static final int SHARE_FOR_JAVA = 16;
    /**
     * The state may use a quarter of the machine's memory, even if a full heap would leave less than a quarter free. The heap and the
     * state together could then exceed the memory of the machine. This is rare, because few programs fill such a large heap.
     */
    private static final int LEAST_SHARE = 4;

    private static final BufferPoolMXBean DIRECT_BUFFERS =
            ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                    .filter(pool -> pool.getName().equals("direct"))
                    .findFirst()
                    .orElseThrow();
    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();
    /** See {@link #machineBytes}. */
    public static final long MACHINE_BYTES = machineBytes();
    /** The limit of the JVM. */
    public static final long SET_BYTES = setBytes();
    /** The limit at the start. */
    public static final long BYTES = limit(SET_BYTES, HEAP_BYTES, MACHINE_BYTES, 0);

    private static volatile long currentBytes = BYTES;

    private DirectMemory() {}

    /** Returns the limit as it is now, in bytes. In a small container, it sinks when Java itself grows. */
    public static long currentBytes() {
        return currentBytes;
    }

    /** Returns the length of all direct buffers, in bytes. */
    public static long usedBytes() {
        return DIRECT_BUFFERS.getMemoryUsed();
    }

    /** Returns the memory of the machine or of the container, in bytes. */
    public static long machineBytes() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    }

    /**
     * Computes how much memory outside the heap the process may use on this machine. With a higher limit, Linux could kill the process for
     * lack of memory, and kill it again after each restart.
     *
     * @param setBytes limit of the JVM
     * @param heapBytes maximum size of the heap
     * @param machineBytes memory of the machine or of the container
     * @param javaBytes what heap and code have taken so far. The code costs the state nothing while it fits into the unused part of the heap's room
     */
    static long limit(final long setBytes, final long heapBytes, final long machineBytes, final long javaBytes) {
        final long restBytes = machineBytes - Math.max(heapBytes, javaBytes) - machineBytes / SHARE_FOR_JAVA;
        return Math.min(setBytes, Math.max(restBytes, machineBytes / LEAST_SHARE));
    }

    private static long setBytes() {
        final long set = Long.parseLong(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .getVMOption("MaxDirectMemorySize")
                .getValue());
        return set > 0 ? set : HEAP_BYTES;
    }

    /** Measures Java, unless the machine has room for the most that it takes. */
    public static void update() {
        if (limit(BYTES, HEAP_BYTES, MACHINE_BYTES, HEAP_BYTES + JAVA_BYTES) < BYTES) {
            // Threads, symbols and the compiler are in no pool, and take about as much as code and classes.
            final long javaBytes = Math.min(HEAP_BYTES, touchedBytes(MemoryType.HEAP))
                    + Math.min(JAVA_BYTES, 2 * touchedBytes(MemoryType.NON_HEAP));
            currentBytes = limit(BYTES, HEAP_BYTES, MACHINE_BYTES, javaBytes);
        }
    }

    /** The operating system provides a page when it is first used, and takes it back when its pool shrinks. */
    private static long touchedBytes(final MemoryType type) {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == type)
                .mapToLong(pool ->
                        Math.min(pool.getPeakUsage().getUsed(), pool.getUsage().getCommitted()))
                .sum();
    }
}
