package io.balsa.apply.call;

import io.balsa.client.ResponseStatus;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMemory;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.agrona.BitUtil;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the current response while it is written, and until it is sent.
 *
 * <p>Threading: the apply thread. Ownership: the state machine borrows the view between {@link #open} and {@link #seal}. The bytes do not
 * change until the next {@code open}.
 */
public final class ResponseBuffer implements ResponseWriter {
    private final UnsafeBuffer memory;
    private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
    private int capacity;
    private int length;
    private @Nullable BiConsumer<Executor, Consumer<ResponseWriter>> deferral;

    /** Reserves memory for a response. */
    public ResponseBuffer(final int maxResponseLength) {
        if (maxResponseLength < 1) {
            throw new IllegalArgumentException(
                    "maximum length of a response is too low: maxResponseLength=" + maxResponseLength);
        }
        capacity = maxResponseLength;
        memory = new UnsafeBuffer(StateMemory.collected(maxResponseLength, BitUtil.CACHE_LINE_LENGTH));
    }

    /** Creates a buffer without memory. The caller must wrap {@link #bytes} around some. */
    public ResponseBuffer() {
        memory = new UnsafeBuffer(0, 0);
    }

    /** Starts an empty response that may grow to the given length. */
    public void open(final int maxResponseLength) {
        capacity = maxResponseLength;
        view.wrap(room(maxResponseLength), 0, maxResponseLength);
        length = 0;
    }

    /** Returns the same buffer as {@link #bytes}. First grows that buffer to the given length if necessary. */
    public MutableDirectBuffer room(final int bytes) {
        if (bytes > memory.capacity()) {
            memory.wrap(StateMemory.collected(bytes, BitUtil.CACHE_LINE_LENGTH));
        }
        return memory;
    }

    /** Revokes the state machine's access to the buffer. */
    public void seal() {
        if (BorrowedViews.REVOKED) {
            view.wrap(0, 0);
        }
    }

    /** Replaces the response with a readable message. If the text is too long, the rest is cut off. ASCII needs no allocation. */
    public void explain(final String text) {
        length = Math.min(text.length(), capacity);
        for (int i = 0; i < length; i++) {
            final char letter = text.charAt(i);
            if (letter > Byte.MAX_VALUE) {
                final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
                length = Math.min(bytes.length, capacity);
                memory.putBytes(0, bytes, 0, length);
                return;
            }
            memory.putByte(i, (byte) letter);
        }
    }

    /** Returns {@code RESPONSE_TOO_LARGE} if the response is too long to be sent, otherwise {@code OK}. */
    public ResponseStatus status() {
        return length > capacity ? ResponseStatus.RESPONSE_TOO_LARGE : ResponseStatus.OK;
    }

    /** Returns the number of bytes to send. It is 0 if the response is too long. */
    public int sendLength() {
        return length > capacity ? 0 : length;
    }

    public MutableDirectBuffer bytes() {
        return memory;
    }

    /** Sets what {@link #later} does. With null, it answers at once. */
    public void deferTo(final @Nullable BiConsumer<Executor, Consumer<ResponseWriter>> newDeferral) {
        deferral = newDeferral;
    }

    @Override
    public void later(final Executor executor, final Consumer<ResponseWriter> answer) {
        if (deferral == null) {
            answer.accept(this);
        } else {
            deferral.accept(executor, Objects.requireNonNull(answer, "answer"));
        }
    }

    @Override
    public MutableDirectBuffer buffer() {
        return view;
    }

    @Override
    public int capacity() {
        return capacity;
    }

    @Override
    public void length(final int responseLength) {
        if (responseLength < 0) {
            throw new IllegalArgumentException("response length is negative: length=" + responseLength);
        }
        length = responseLength;
    }
}
