package io.balsa.testkit;

import io.balsa.statemachine.ResponseWriter;
import java.util.Arrays;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Receives the responses of a state machine. */
final class Response implements ResponseWriter {
    private static final int CAPACITY = 64 << 10;

    private final byte[] bytes = new byte[CAPACITY];
    private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
    private int length;

    @Override
    public MutableDirectBuffer buffer() {
        return buffer;
    }

    @Override
    public int capacity() {
        return CAPACITY;
    }

    @Override
    public void length(final int newLength) {
        length = newLength;
    }

    /**
     * Returns the response. If the response is too long, returns only zeroes, in an array of the same length. A real client would not get
     * the content of such a response either.
     */
    byte[] toArray() {
        return length > CAPACITY ? new byte[length] : Arrays.copyOf(bytes, length);
    }
}
