package io.balsa.statemachine;

import io.balsa.monitoring.Logs;
import io.balsa.pool.DirectMemory;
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
        DirectMemory.update();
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
        if (DirectMemory.currentBytes() < DirectMemory.SET_BYTES && freeBytes() < 0 && !HAS_WARNED.getAndSet(true)) {
            Logs.named("io.balsa.node")
                    .log(
                            System.Logger.Level.WARNING,
                            "the state has outgrown its memory, so Linux may kill this process: bytes="
                                    + DirectMemory.MACHINE_BYTES + ", bytes for the state="
                                    + DirectMemory.currentBytes()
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
        return DirectMemory.BYTES;
    }

    /** Returns the memory of the machine or of the container, in bytes. */
    public static long machineBytes() {
        return DirectMemory.machineBytes();
    }

    /**
     * Returns how much memory is left below the limit, in bytes. The result is negative if committed commands needed
     * memory above the limit. In a small container, up to 96 MiB for Java's code count as used once the heap has been nearly full.
     */
    public static long freeBytes() {
        return DirectMemory.currentBytes() - DirectMemory.usedBytes() - BEYOND.get();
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
        DirectMemory.update();
        FREED.add(buffer.capacity());
        FREED.makeRoom(freeBytes());
    }
}
