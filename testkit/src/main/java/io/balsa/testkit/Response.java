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
     * Returns the response. If the response is too long, returns an array of that length that is filled with zeroes. A real client would
     * not get the content either.
     */
    byte[] toArray() {
        return length > CAPACITY ? new byte[length] : Arrays.copyOf(bytes, length);
    }
}
