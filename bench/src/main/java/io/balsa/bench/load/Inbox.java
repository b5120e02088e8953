package io.balsa.bench.load;

import io.balsa.client.EventHandler;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import java.util.concurrent.locks.LockSupport;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Passes replies and events from a client's thread to the thread of a load. One thread fills a buffer while the other reads a second one.
 * The buffers grow to the largest batch, so the client's thread never waits for room, and steady state allocates nothing.
 *
 * <pre>
 *   0 type (int) | 4 length (int) | 8 id or first number (long) | 16 status or last number (long) | 24 bytes, padded to 8
 * </pre>
 *
 * <p>Threading: one thread calls {@link #drain}; any thread calls the other methods.
 */
final class Inbox implements ReplyHandler, EventHandler {
    private static final int LENGTH_OFFSET = 4;
    private static final int FIRST_OFFSET = 8;
    private static final int SECOND_OFFSET = 16;
    private static final int BYTES_OFFSET = 24;

    private static final Type[] TYPES = Type.values();
    private static final ResponseStatus[] STATUSES = ResponseStatus.values();
    private static final DirectBuffer NO_BYTES = new ExpandableArrayBuffer();

    private ExpandableArrayBuffer reading = new ExpandableArrayBuffer();

    // The monitor of this object guards the fields below.
    private ExpandableArrayBuffer filling = new ExpandableArrayBuffer();
    private int filledBytes;
    private boolean isWoken;
    private @Nullable Thread waiter;

    private enum Type {
        COMMAND_REPLY,
        QUERY_REPLY,
        EVENT,
        EVENTS_MISSED,
        SESSION_LOST
    }

    @Override
    public void onCommandReply(
            final long id, final ResponseStatus status, final DirectBuffer buffer, final int offset, final int length) {
        add(Type.COMMAND_REPLY, id, status.ordinal(), buffer, offset, length);
    }

    @Override
    public void onQueryReply(
            final long id, final ResponseStatus status, final DirectBuffer buffer, final int offset, final int length) {
        add(Type.QUERY_REPLY, id, status.ordinal(), buffer, offset, length);
    }

    @Override
    public void onEvent(final long number, final DirectBuffer buffer, final int offset, final int length) {
        add(Type.EVENT, number, 0, buffer, offset, length);
    }

    @Override
    public void onEventsMissed(final long firstNumber, final long lastNumber) {
        add(Type.EVENTS_MISSED, firstNumber, lastNumber, NO_BYTES, 0, 0);
    }

    @Override
    public void onSessionLost() {
        add(Type.SESSION_LOST, 0, 0, NO_BYTES, 0, 0);
    }

    private void add(
            final Type type,
            final long first,
            final long second,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final Thread asleep;
        synchronized (this) {
            filling.putInt(filledBytes, type.ordinal());
            filling.putInt(filledBytes + LENGTH_OFFSET, length);
            filling.putLong(filledBytes + FIRST_OFFSET, first);
            filling.putLong(filledBytes + SECOND_OFFSET, second);
            filling.putBytes(filledBytes + BYTES_OFFSET, buffer, offset, length);
            filledBytes += recordBytes(length);
            asleep = waiter;
            waiter = null;
        }
        LockSupport.unpark(asleep);
    }

    private static int recordBytes(final int length) {
        return BYTES_OFFSET + BitUtil.align(length, Long.BYTES);
    }

    /** Ends the current wait of {@link #drain}, or else the next one. */
    synchronized void wakeup() {
        isWoken = true;
        LockSupport.unpark(waiter);
    }

    /**
     * Delivers everything that has arrived, in order, and returns the number of replies.
     *
     * @param maxWaitNs longest wait if nothing has arrived; 0 for none
     */
    int drain(final ReplyHandler replies, final EventHandler events, final long maxWaitNs) {
        if (maxWaitNs > 0 && tryBeginWait()) {
            LockSupport.parkNanos(this, maxWaitNs);
        }
        final int endOffset = swap();
        int count = 0;
        for (int offset = 0; offset < endOffset; ) {
            final Type type = TYPES[reading.getInt(offset)];
            final int length = reading.getInt(offset + LENGTH_OFFSET);
            final long first = reading.getLong(offset + FIRST_OFFSET);
            final long second = reading.getLong(offset + SECOND_OFFSET);
            final int bytesOffset = offset + BYTES_OFFSET;
            switch (type) {
                case COMMAND_REPLY ->
                    replies.onCommandReply(first, STATUSES[(int) second], reading, bytesOffset, length);
                case QUERY_REPLY -> replies.onQueryReply(first, STATUSES[(int) second], reading, bytesOffset, length);
                case EVENT -> events.onEvent(first, reading, bytesOffset, length);
                case EVENTS_MISSED -> events.onEventsMissed(first, second);
                case SESSION_LOST -> events.onSessionLost();
            }
            count += type == Type.COMMAND_REPLY || type == Type.QUERY_REPLY ? 1 : 0;
            offset += recordBytes(length);
        }
        return count;
    }

    private synchronized boolean tryBeginWait() {
        waiter = filledBytes == 0 && !isWoken ? Thread.currentThread() : null;
        return waiter != null;
    }

    /** Returns the number of bytes to read. */
    private synchronized int swap() {
        final ExpandableArrayBuffer filled = filling;
        final int lengthBytes = filledBytes;
        filling = reading;
        reading = filled;
        filledBytes = 0;
        isWoken = false;
        waiter = null;
        return lengthBytes;
    }
}
