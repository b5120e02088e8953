package io.balsa.client.request;

import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reports the results of commands in the order of their sequence numbers. A result that overtakes an earlier one is copied, and waits.
 *
 * <p>Results overtake in two ways. A refusal does not pass through the log. And a new leader answers the old entries that it still applies,
 * before it answers the repeated copies of earlier commands. Only the second kind can be long, and the repeated copy gets the same answer
 * again. So a long answer that finds no room here can be ignored.
 *
 * <p>Threading: one owner. Ownership: buffers are borrowed. Allocates nothing while results arrive in order.
 */
public final class ResultOrder {
    /** Longer results wait only while all waiting results together stay within this limit. */
    static final int MOST_HELD_BYTES = 4 << 20;
    /** A result of at most this length can always wait. The window of the client limits their number. */
    static final int SHORT_BYTES = 1024;

    private record Result(ResponseStatus status, UnsafeBuffer body) {}

    private final ReplyHandler handler;
    private long next = 1;
    /** Null while no result waits. */
    private @Nullable Long2ObjectHashMap<Result> held;

    private long heldBytes;

    public ResultOrder(final ReplyHandler handler) {
        this.handler = handler;
    }

    /** Returns the sequence of the command whose result is reported next. */
    public long next() {
        return next;
    }

    /** Reports the result of the {@link #next} command, and then the results that have waited for it. */
    public void report(final ResponseStatus status, final DirectBuffer buffer, final int offset, final int length) {
        handler.onCommandReply(next++, status, buffer, offset, length);
        reportHeld();
    }

    /** Keeps the result of a command after the {@link #next} one. Returns false if there is no room for it. */
    public boolean tryHold(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final byte[] body = length <= SHORT_BYTES ? new byte[length] : tryAllocate(length);
        if (body == null) {
            return false;
        }
        buffer.getBytes(offset, body);
        if (held == null) {
            held = new Long2ObjectHashMap<>();
        }
        held.put(sequence, new Result(status, new UnsafeBuffer(body)));
        heldBytes += length;
        return true;
    }

    private byte @Nullable [] tryAllocate(final int length) {
        try {
            return heldBytes + length <= MOST_HELD_BYTES ? new byte[length] : null;
        } catch (final OutOfMemoryError _) {
            return null;
        }
    }

    /** Returns whether a result no longer needs to wait. Between two polls, that happens only if the handler has thrown an exception. */
    public boolean isDue() {
        return held != null && held.containsKey(next);
    }

    /** Reports the results that no longer need to wait. */
    public void reportHeld() {
        while (held != null) {
            final Result result = held.remove(next);
            if (result == null) {
                return;
            }
            final int length = result.body().capacity();
            heldBytes -= length;
            held = held.isEmpty() ? null : held;
            handler.onCommandReply(next++, result.status(), result.body(), 0, length);
        }
    }
}
