package io.balsa.client;

import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/** Allocates the rings between the gateway and the duty cycle. */
final class Rings {
    /** Minimum size of a ring. A smaller ring could hold only very short commands. */
    static final int MIN_CAPACITY_BYTES = 4096;

    private Rings() {}

    static ManyToOneRingBuffer allocate(final String name, final int capacityBytes) {
        if (capacityBytes < MIN_CAPACITY_BYTES || !BitUtil.isPowerOfTwo(capacityBytes)) {
            throw new IllegalArgumentException("bad size of the " + name + " ring: bytes=" + capacityBytes
                    + "; use a power of two, at least " + MIN_CAPACITY_BYTES);
        }
        final int lengthBytes = capacityBytes + RingBufferDescriptor.TRAILER_LENGTH;
        return new ManyToOneRingBuffer(
                new UnsafeBuffer(BufferUtil.allocateDirectAligned(lengthBytes, BitUtil.CACHE_LINE_LENGTH)));
    }

    /** Returns whether the ring is empty. This is much faster than a read of an empty ring. Only the reading thread may call it. */
    static boolean isEmpty(final ManyToOneRingBuffer ring) {
        return ring.consumerPosition() == ring.producerPosition();
    }

    /**
     * Returns whether the last read stopped at the end of the ring's memory. Later records are then at the beginning and need another read.
     */
    static boolean isAtBeginning(final ManyToOneRingBuffer ring) {
        return (ring.consumerPosition() & (ring.capacity() - 1)) == 0;
    }
}
