package io.balsa.pool;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Lends buffers whose lengths are powers of two, and keeps returned ones for reuse.
 *
 * <p>The limit applies to the lent buffers, and again to the kept ones. So a pool that has warmed up allocates nothing.
 *
 * <p>Threading: thread-safe.
 */
public final class BufferPool {
    /** An empty buffer, for a user that has borrowed nothing. */
    public static final UnsafeBuffer NONE = new UnsafeBuffer(ByteBuffer.allocate(0));

    private static final int LEAST_BYTES = 256;

    private final long limitBytes;
    private final IntFunction<UnsafeBuffer> allocator;

    /** The kept buffers, by the logarithm of their length. */
    private final List<ArrayDeque<UnsafeBuffer>> kept = new ArrayList<>();

    private final AtomicLong lentBytes = new AtomicLong();
    private long keptBytes;

    /** Creates an empty pool of buffers on the heap. */
    public BufferPool(final long limitBytes) {
        this(limitBytes, length -> new UnsafeBuffer(new byte[length]));
    }

    /** @param allocator creates a buffer of a length */
    public BufferPool(final long limitBytes, final IntFunction<UnsafeBuffer> allocator) {
        this.limitBytes = limitBytes;
        this.allocator = allocator;
        while (kept.size() < Integer.SIZE) {
            kept.add(new ArrayDeque<>(0));
        }
    }

    /**
     * Returns the limit of a pool for several groups. It is lower if the process has little memory, but always serves two groups.
     *
     * @param groupBytes the most that one group takes
     * @param memoryBytes the part of the memory that the lent buffers may take; the kept ones can take as much again
     */
    public static long limitFor(final long groupCount, final long groupBytes, final long memoryBytes) {
        return Math.max(2 * groupBytes, Math.min(groupCount * groupBytes, memoryBytes));
    }

    /** Returns whether the lent buffers have reached the limit. The caller must then put off work that would need another one. */
    public boolean isExhausted() {
        return lentBytes.getAcquire() >= limitBytes;
    }

    /** Returns the total length of the lent buffers. */
    public long lentBytes() {
        return lentBytes.getAcquire();
    }

    /** Returns whether {@link #take} would allocate nothing. */
    public synchronized boolean keeps(final int leastBytes) {
        return !keptOf(lengthFor(leastBytes)).isEmpty();
    }

    /** Lends a buffer of at least this length, even if the pool is exhausted. Its content is undefined. */
    public synchronized UnsafeBuffer take(final int leastBytes) {
        final int length = lengthFor(leastBytes);
        UnsafeBuffer buffer = keptOf(length).poll();
        if (buffer == null) {
            buffer = allocator.apply(length);
        } else {
            keptBytes -= length;
        }
        lentBytes.setRelease(lentBytes.getPlain() + length);
        return buffer;
    }

    /** Takes a buffer back. Ignores {@link #NONE}. */
    public void release(final UnsafeBuffer buffer) {
        if (buffer.capacity() > 0) {
            keep(buffer);
        }
    }

    private synchronized void keep(final UnsafeBuffer buffer) {
        lentBytes.setRelease(lentBytes.getPlain() - buffer.capacity());
        // Discard the longest buffers first. Otherwise one burst of long messages would push out the usual lengths for
        // good.
        for (int shift = kept.size() - 1; keptBytes > limitBytes; ) {
            if (kept.get(shift).poll() == null) {
                shift--;
            } else {
                keptBytes -= 1L << shift;
            }
        }
        keptOf(buffer.capacity()).push(buffer);
        keptBytes += buffer.capacity();
    }

    private static int lengthFor(final int leastBytes) {
        return BitUtil.findNextPositivePowerOfTwo(Math.max(LEAST_BYTES, leastBytes));
    }

    private ArrayDeque<UnsafeBuffer> keptOf(final int length) {
        return kept.get(Integer.numberOfTrailingZeros(length));
    }
}
