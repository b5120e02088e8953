package io.balsa.ranges.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.statemachine.ResponseWriter;
import java.util.Arrays;
import java.util.function.Consumer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

/** Keeps the response of a state machine. */
public final class Answer implements ResponseWriter {
    private static final int CAPACITY = 512 << 10;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(64);
    private int length;

    public static byte[] of(final Consumer<ResponseWriter> call) {
        final Answer answer = new Answer();
        call.accept(answer);
        assertThat(answer.length).isLessThanOrEqualTo(CAPACITY);
        return Arrays.copyOf(answer.buffer.byteArray(), answer.length);
    }

    static void pass(final byte[] bytes, final ResponseWriter response) {
        if (bytes.length <= response.capacity()) {
            response.buffer().putBytes(0, bytes);
        }
        response.length(bytes.length);
    }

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
}
