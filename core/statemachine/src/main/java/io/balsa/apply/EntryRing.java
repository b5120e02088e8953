package io.balsa.apply;

import io.balsa.log.LogCursor;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.ControlledMessageHandler.Action;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * Carries committed entries from the duty cycle to the apply thread, which therefore never touches the log.
 *
 * <pre>
 *   0       8      16     20       24
 *   | index | term | type | length | payload ... |
 * </pre>
 *
 * <p>A payload that is too long for a record goes into a separate buffer. The ring holds at most one such entry.
 *
 * <p>Threading: the duty cycle calls {@link #offer}. The owner of the state calls all other methods.
 */
final class EntryRing implements LogCursor {
    private static final int INDEX_OFFSET = 0;
    private static final int TERM_OFFSET = 8;
    private static final int TYPE_OFFSET = 16;
    private static final int LENGTH_OFFSET = 20;
    private static final int PAYLOAD_OFFSET = 24;
    private static final int ENTRY = 1;
    private static final int NONE = -1;

    private final OneToOneRingBuffer ring;
    private final MutableDirectBuffer records;
    private final UnsafeBuffer longPayload = new UnsafeBuffer(0, 0);
    private final ControlledMessageHandler finder = this::find;
    /** {@code longPayload} is in use until the consumer has reached this position. */
    private long longUntilPosition;

    private long nextIndex;
    /** Offset of the current record. It stays in the ring until the next one is read. */
    private int current = NONE;

    /** @param capacityBytes a power of two */
    EntryRing(final int capacityBytes) {
        ring = new OneToOneRingBuffer(new UnsafeBuffer(BufferUtil.allocateDirectAligned(
                capacityBytes + RingBufferDescriptor.TRAILER_LENGTH, BitUtil.CACHE_LINE_LENGTH)));
        records = ring.buffer();
    }

    /** Copies the entry at a cursor. Returns false if there is no room. */
    boolean offer(final LogCursor entry) {
        final int length = entry.payloadLength();
        final boolean isLong = isLong(length);
        if (isLong && ring.consumerPosition() < longUntilPosition) {
            return false;
        }
        final int record = ring.tryClaim(ENTRY, PAYLOAD_OFFSET + (isLong ? 0 : length));
        if (record == RingBuffer.INSUFFICIENT_CAPACITY) {
            return false;
        }
        records.putLong(record + INDEX_OFFSET, entry.index());
        records.putLong(record + TERM_OFFSET, entry.term());
        records.putInt(record + TYPE_OFFSET, entry.type());
        records.putInt(record + LENGTH_OFFSET, length);
        if (isLong) {
            if (length > longPayload.capacity()) {
                longPayload.wrap(new byte[BitUtil.findNextPositivePowerOfTwo(length)]);
            }
            longPayload.putBytes(0, entry.buffer(), entry.payloadOffset(), length);
            longUntilPosition = ring.producerPosition();
        } else {
            records.putBytes(record + PAYLOAD_OFFSET, entry.buffer(), entry.payloadOffset(), length);
        }
        ring.commit(record);
        return true;
    }

    private boolean isLong(final int payloadLength) {
        return PAYLOAD_OFFSET + payloadLength > ring.maxMsgLength();
    }

    /** Discards all entries before an index. The ring cannot return to a discarded entry. */
    @Override
    public void seek(final long index) {
        nextIndex = index;
        current = NONE;
        ring.controlledRead(finder);
        if (current == NONE) {
            // A read stops at the end of the ring's memory.
            ring.controlledRead(finder);
        }
    }

    private Action find(final int type, final MutableDirectBuffer buffer, final int offset, final int length) {
        if (buffer.getLong(offset + INDEX_OFFSET) < nextIndex) {
            return Action.CONTINUE;
        }
        current = offset;
        return Action.ABORT;
    }

    @Override
    public boolean next(final long lastIndex) {
        seek(nextIndex);
        if (current == NONE || nextIndex > lastIndex) {
            return false;
        }
        nextIndex++;
        return true;
    }

    @Override
    public long index() {
        return records.getLong(current + INDEX_OFFSET);
    }

    @Override
    public long term() {
        return records.getLong(current + TERM_OFFSET);
    }

    @Override
    public int type() {
        return records.getInt(current + TYPE_OFFSET);
    }

    @Override
    public DirectBuffer buffer() {
        return isLong(payloadLength()) ? longPayload : records;
    }

    @Override
    public int payloadOffset() {
        return isLong(payloadLength()) ? 0 : current + PAYLOAD_OFFSET;
    }

    @Override
    public int payloadLength() {
        return records.getInt(current + LENGTH_OFFSET);
    }
}
