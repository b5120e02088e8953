package io.balsa.gateway.ring;

import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/** Allocates the rings between the gateway and the duty cycle. */
final class Rings {
    /** Minimum size of a ring. A smaller ring could hold only very short commands. */
    static final int MIN_CAPACITY_BYTES = 4096;

    /** Bit in the type of a record that ends with the id of its group. The records of group 0 have no id. */
    private static final int HAS_GROUP = 1 << 8;

    private Rings() {}

    /** Claims a record for a group; the caller fills {@code length} bytes. Returns the same as {@link ManyToOneRingBuffer#tryClaim}. */
    static int tryClaim(final ManyToOneRingBuffer ring, final int groupId, final int type, final int length) {
        if (groupId == 0) {
            return ring.tryClaim(type, length);
        }
        final int index = ring.tryClaim(type | HAS_GROUP, length + Integer.BYTES);
        if (index >= 0) {
            ring.buffer().putInt(index + length, groupId);
        }
        return index;
    }

    /** Returns the longest record of a group, in bytes. */
    static int maxLength(final ManyToOneRingBuffer ring, final int groupId) {
        return ring.maxMsgLength() - (groupId == 0 ? 0 : Integer.BYTES);
    }

    static int groupOf(final int rawType, final DirectBuffer buffer, final int index, final int rawLength) {
        return rawType < HAS_GROUP ? 0 : buffer.getInt(index + rawLength - Integer.BYTES);
    }

    static int typeOf(final int rawType) {
        return rawType & ~HAS_GROUP;
    }

    static int lengthOf(final int rawType, final int rawLength) {
        return rawType < HAS_GROUP ? rawLength : rawLength - Integer.BYTES;
    }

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
