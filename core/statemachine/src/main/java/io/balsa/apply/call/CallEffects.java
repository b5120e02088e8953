package io.balsa.apply.call;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.balsa.client.ResponseStatus;
import io.balsa.pool.BufferPool;
import io.balsa.statemachine.Events;
import io.balsa.statemachine.Timers;
import java.util.Objects;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * What a series of calls to the state machine did to the node: changes of timers, events, and responses. The node can repeat these effects
 * without the state machine. Each effect starts with one byte for its kind, and numbers are little endian:
 *
 * <pre>
 *   TIMER   timer id (8)     expiry, or NOT_SCHEDULED if cancelled (8)
 *   EVENT   session id (8)   length (4)   event
 *   END     status (1)       length (4)   response; ends each call
 *   CHILD                    length (4)   the group that the last call has created by a split
 * </pre>
 *
 * <p>Threading: the apply thread. A long batch borrows its buffer.
 */
public final class CallEffects {
    /** A larger buffer is left to the garbage collector after its use. */
    public static final int MOST_POOLED_BYTES = 8 << 20;

    private static final byte TIMER = 1;
    private static final byte EVENT = 2;
    private static final byte END = 3;
    private static final byte CHILD = 4;

    private static final int FIRST_CAPACITY = 256;
    private static final int LEAST_BORROWED_BYTES = 16 << 10;

    private final int startOffset;
    private final byte[] own = new byte[FIRST_CAPACITY];
    private final UnsafeBuffer bytes = new UnsafeBuffer(own);
    private UnsafeBuffer borrowed = BufferPool.NONE;
    private @Nullable BufferPool pool;
    private @Nullable Timers timers;
    private @Nullable Events events;
    private int position;
    private boolean isReplaying;

    /** The node has made more calls than the effects describe. */
    public static final class Exhausted extends RuntimeException {
        private Exhausted() {
            super("the log causes a call that was not recorded");
        }
    }

    /** @param startOffset number of bytes at the start of the buffer that belong to the caller */
    public CallEffects(final int startOffset) {
        this.startOffset = startOffset;
        position = startOffset;
    }

    /** Sets where a replay repeats the effects. */
    public void replayInto(final Timers newTimers, final Events newEvents) {
        timers = newTimers;
        events = newEvents;
    }

    /** Sets the pool for long batches. Its buffers must be on the heap. */
    public void borrowFrom(final BufferPool shared) {
        pool = shared;
    }

    /** Returns the buffer that holds the effects. */
    public UnsafeBuffer bytes() {
        return bytes;
    }

    /** Returns the offset after the last effect that was recorded or repeated. */
    public int position() {
        return position;
    }

    /** Forgets the effects, and records those of the next calls. */
    public void startRecording() {
        giveBack();
        bytes.wrap(own);
        isReplaying = false;
        position = startOffset;
    }

    /** Replaces the next calls with the effects in an earlier content of the buffer. */
    public void startReplay(final byte[] recorded) {
        bytes.wrap(recorded);
        isReplaying = true;
        position = startOffset;
    }

    boolean isReplaying() {
        return isReplaying;
    }

    void addTimer(final long timerId, final long expiryMs) {
        bytes.putByte(claim(1), TIMER);
        bytes.putLong(claim(Long.BYTES), timerId, LITTLE_ENDIAN);
        bytes.putLong(claim(Long.BYTES), expiryMs, LITTLE_ENDIAN);
    }

    void addEvent(final long sessionId, final DirectBuffer event, final int offset, final int length) {
        bytes.putByte(claim(1), EVENT);
        bytes.putLong(claim(Long.BYTES), sessionId, LITTLE_ENDIAN);
        addBytes(event, offset, length);
    }

    void endCall(final ResponseStatus status, final @Nullable ResponseBuffer response) {
        bytes.putByte(claim(1), END);
        bytes.putByte(claim(1), (byte) status.code());
        addBytes(response == null ? bytes : response.bytes(), 0, response == null ? 0 : response.sendLength());
    }

    /** Records the group that the last call has created. No call may follow. */
    public void addChild(final byte[] child) {
        bytes.putByte(claim(1), CHILD);
        addBytes(new UnsafeBuffer(child), 0, child.length);
    }

    /** Repeats {@link #addChild}, if that is the next effect. */
    public void repeatChild(final Consumer<byte[]> taker) {
        if (position < bytes.capacity() && bytes.getByte(position) == CHILD) {
            take(1);
            final byte[] child = new byte[bytes.getInt(take(Integer.BYTES), LITTLE_ENDIAN)];
            bytes.getBytes(take(child.length), child);
            taker.accept(child);
        }
    }

    private void addBytes(final DirectBuffer source, final int offset, final int length) {
        bytes.putInt(claim(Integer.BYTES), length, LITTLE_ENDIAN);
        bytes.putBytes(claim(length), source, offset, length);
    }

    private int claim(final int length) {
        final int end = position + length;
        if (end < 0) {
            throw new OutOfMemoryError("the events and responses of one batch exceed 2 GiB");
        }
        if (end > bytes.capacity()) {
            grow(Math.max(end, 2 * bytes.capacity()));
        }
        position = end;
        return end - length;
    }

    private void grow(final int length) {
        final UnsafeBuffer pooled = pool != null && length <= MOST_POOLED_BYTES
                ? pool.take(Math.max(LEAST_BORROWED_BYTES, length))
                : BufferPool.NONE;
        final byte[] larger = pooled.capacity() > 0 ? pooled.byteArray() : new byte[length];
        bytes.getBytes(0, larger, 0, position);
        bytes.wrap(larger);
        giveBack();
        borrowed = pooled;
    }

    private void giveBack() {
        if (pool != null) {
            pool.release(borrowed);
            borrowed = BufferPool.NONE;
        }
    }

    /** Repeats the effects of the next call, and returns its status. */
    ResponseStatus repeatCall(final @Nullable ResponseBuffer response) {
        for (byte kind = bytes.getByte(take(1)); kind != END; kind = bytes.getByte(take(1))) {
            final long id = bytes.getLong(take(Long.BYTES), LITTLE_ENDIAN);
            if (kind == EVENT) {
                final int length = bytes.getInt(take(Integer.BYTES), LITTLE_ENDIAN);
                Objects.requireNonNull(events).send(id, bytes, take(length), length);
            } else {
                repeatTimer(Objects.requireNonNull(timers), id, bytes.getLong(take(Long.BYTES), LITTLE_ENDIAN));
            }
        }
        final ResponseStatus status = ResponseStatus.of(bytes.getByte(take(1)));
        final int length = bytes.getInt(take(Integer.BYTES), LITTLE_ENDIAN);
        final int offset = take(length);
        if (response != null) {
            response.open(length);
            response.buffer().putBytes(0, bytes, offset, length);
            response.length(length);
        }
        return status;
    }

    private static void repeatTimer(final Timers timers, final long timerId, final long expiryMs) {
        if (expiryMs == Timers.NOT_SCHEDULED) {
            timers.cancel(timerId);
        } else {
            timers.schedule(timerId, expiryMs);
        }
    }

    private int take(final int length) {
        if (length > bytes.capacity() - position) {
            throw new Exhausted();
        }
        position += length;
        return position - length;
    }
}
