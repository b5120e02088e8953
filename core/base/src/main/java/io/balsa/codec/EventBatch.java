package io.balsa.codec;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The layout of the events in an answer that a node sends to a client.
 *
 * <pre>
 *   0              8              16        20
 *   +--------------+--------------+---------+-----------+--------------+---------+---
 *   | last number  | number       | length  | bytes ... | number       | length  | ...
 *   +--------------+--------------+---------+-----------+--------------+---------+---
 * </pre>
 *
 * <p>All fields are little endian. The answer covers all events up to the number in its first field. If one of these events is missing in
 * the answer, the node no longer has that event.
 *
 * <p>Threading: stateless.
 */
public final class EventBatch {
    /** Number of bytes before the first event. */
    public static final int HEADER_LENGTH = 8;
    /** Length in bytes of the head of each event: its number and its length. */
    public static final int EVENT_HEAD_LENGTH = 12;

    /** A client acknowledges events when it has handled this {@link #weight}, after the first answer, and after a gap. */
    public static final int ACK_WEIGHT = 64 << 10;
    /** A node stops sending when a client has not acknowledged this weight. */
    public static final int WINDOW_WEIGHT = 512 << 10;

    private static final int EMPTY_WEIGHT = 64;
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    private static final int LENGTH_OFFSET = 8;

    private EventBatch() {}

    /** Returns what an event counts in flow control: about the memory that it takes on a node, in bytes. */
    public static int weight(final int eventLength) {
        return EMPTY_WEIGHT + eventLength;
    }

    /** Returns the length of an answer with one event. */
    public static int lengthWith(final int eventLength) {
        return HEADER_LENGTH + EVENT_HEAD_LENGTH + eventLength;
    }

    /** Sets the number of the last event that the answer covers. */
    public static void putLastNumber(final MutableDirectBuffer answer, final long number) {
        answer.putLong(0, number, ORDER);
    }

    /** Returns the number of the last event that the answer covers. */
    public static long lastNumber(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset, ORDER);
    }

    /** Writes the number and the length of an event. Returns the offset at which the caller writes the event's bytes. */
    public static int putHead(final MutableDirectBuffer answer, final int offset, final long number, final int length) {
        answer.putLong(offset, number, ORDER);
        answer.putInt(offset + LENGTH_OFFSET, length, ORDER);
        return offset + EVENT_HEAD_LENGTH;
    }

    /** Returns the number of the event at an offset. */
    public static long number(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset, ORDER);
    }

    /** Returns the length of the event at an offset, without its head. */
    public static int length(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + LENGTH_OFFSET, ORDER);
    }
}
