package io.balsa.statemachine;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import io.balsa.monitoring.Logs;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.BufferUtil;
import org.agrona.UnsafeApi;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A block of memory outside the heap for replicated state.
 *
 * <p>If the process has reached {@code -XX:MaxDirectMemorySize}, the block is still allocated, directly from the operating system. This is
 * necessary because a committed command must be applied. Without the memory, the node would stop at this command, and again after each restart.
 * All other nodes would stop, too.
 *
 * <p>The leader enforces the limit earlier, before a command is in the log. If too little memory is left, it rejects commands that would make
 * the state larger ({@link StateMachine#canTake}). {@link #freeBytes} returns how much memory is left.
 *
 * <p>Threading: each block has one owner, which closes it. Any thread may call {@link #freeBytes}. Errors: an {@link OutOfMemoryError} if
 * the operating system has no more memory.
 */
public final class StateMemory implements AutoCloseable {
    /** Memory allocated above the limit, in bytes. */
    private static final AtomicLong BEYOND = new AtomicLong();

    private static final FreedMemory FREED = new FreedMemory();

    /** A busy Java needs up to this much for code, classes, threads and its compiler, however small the container is. */
    private static final long JAVA_BYTES = 96 << 20;
    /** One sixteenth of the machine's memory is reserved besides, for the allocator's waste and for the page cache. */
    private static final int SHARE_FOR_JAVA = 16;
    /**
     * The state may use a quarter of the machine's memory, even if a full heap would leave less than a quarter free. The heap and the
     * state together could then exceed the memory of the machine. This is rare, because few programs fill such a large heap.
     */
    private static final int LEAST_SHARE = 4;

    private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

    private static volatile boolean ranOut;

    private final @Nullable ByteBuffer direct;
    private final UnsafeBuffer buffer;
    private boolean closed;

    /**
     * Allocates a block. Its content is undefined.
     *
     * @param bytes length, at least 1
     */
    public StateMemory(final int bytes) {
        Limit.update();
        FREED.makeRoom(freeBytes() - bytes);
        direct = allocateDirect(bytes);
        if (direct == null) {
            buffer = new UnsafeBuffer(UnsafeApi.allocateMemory(bytes), bytes);
            BEYOND.addAndGet(bytes);
        } else {
            buffer = new UnsafeBuffer(direct);
        }
        warnIfOutgrown();
    }

    /** A member must take committed data, also from a leader with more memory. Linux would kill it without a message. */
    private static void warnIfOutgrown() {
        if (Limit.currentBytes < Limit.SET_BYTES && freeBytes() < 0 && !HAS_WARNED.getAndSet(true)) {
            Logs.named("io.balsa.node")
                    .log(
                            System.Logger.Level.WARNING,
                            "the state has outgrown its memory, so Linux may kill this process: bytes="
                                    + Limit.MACHINE_BYTES + ", bytes for the state=" + Limit.currentBytes
                                    + "; give the machine or the container more memory");
        }
    }

    private static @Nullable ByteBuffer allocateDirect(final int bytes) {
        if (isExhausted(bytes)) {
            return null;
        }
        try {
            return ByteBuffer.allocateDirect(bytes);
        } catch (final OutOfMemoryError e) {
            ranOut = true;
            return null;
        }
    }

    /**
     * Returns whether an allocation would fail again. This check avoids a slow failure: the JVM spends half a second trying to free memory
     * before it fails an allocation.
     */
    private static boolean isExhausted(final int bytes) {
        return ranOut && freeBytes() < bytes;
    }

    /**
     * Returns memory that does not have to be closed, because the garbage collector releases it with the buffer. If the limit for direct memory
     * is reached, the buffer is allocated on the heap.
     *
     * @param alignment alignment of the buffer's address, a power of two; ignored for a buffer on the heap
     */
    public static ByteBuffer collected(final int bytes, final int alignment) {
        if (isExhausted(bytes + alignment)) {
            return ByteBuffer.allocate(bytes);
        }
        try {
            return BufferUtil.allocateDirectAligned(bytes, alignment);
        } catch (final OutOfMemoryError e) {
            ranOut = true;
            return ByteBuffer.allocate(bytes);
        }
    }

    /** Returns the memory of the block, <em>borrowed</em> until the block is closed. */
    public UnsafeBuffer buffer() {
        return buffer;
    }

    /**
     * Returns the maximum memory outside the heap that the process should use, in bytes. This is {@code -XX:MaxDirectMemorySize}, or less if the
     * machine or the container does not have that much memory.
     */
    public static long limitBytes() {
        return Limit.BYTES;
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

    /** Returns the memory of the machine or of the container, in bytes. */
    public static long machineBytes() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    }

    /**
     * Returns how much memory is left below the limit, in bytes. The result is negative if committed commands needed
     * memory above the limit. In a small container, up to 96 MiB for Java's code count as used once the heap has been nearly full.
     */
    public static long freeBytes() {
        return Limit.currentBytes - Limit.DIRECT_BUFFERS.getMemoryUsed() - BEYOND.get();
    }

    /** Releases the block. Further calls have no effect. */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        if (direct == null) {
            BEYOND.addAndGet(-buffer.capacity());
            UnsafeApi.freeMemory(buffer.addressOffset());
        } else {
            BufferUtil.free(direct);
        }
        Limit.update();
        FREED.add(buffer.capacity());
        FREED.makeRoom(freeBytes());
    }

    /** The limit for memory outside the heap. It is computed at its first use, when a node starts. */
    private static final class Limit {
        static final BufferPoolMXBean DIRECT_BUFFERS =
                ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                        .filter(pool -> pool.getName().equals("direct"))
                        .findFirst()
                        .orElseThrow();
        static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();
        static final long MACHINE_BYTES = machineBytes();
        static final long SET_BYTES = setBytes();
        static final long BYTES = limit(SET_BYTES, HEAP_BYTES, MACHINE_BYTES, 0);
        static volatile long currentBytes = BYTES;

        private Limit() {}

        private static long setBytes() {
            final long set = Long.parseLong(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                    .getVMOption("MaxDirectMemorySize")
                    .getValue());
            return set > 0 ? set : HEAP_BYTES;
        }

        /** Measures Java, unless the machine has room for the most that it takes. */
        static void update() {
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
                    .mapToLong(pool -> Math.min(
                            pool.getPeakUsage().getUsed(), pool.getUsage().getCommitted()))
                    .sum();
        }
    }
}
