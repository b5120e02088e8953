package io.balsa.typed;

import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Passes requests to a state machine. As on a node, a request is in the middle of a buffer. */
final class Replica {
    private static final int OFFSET = 5;

    private final StateMachine machine;
    private long index;

    Replica(final StateMachine machine) {
        this.machine = machine;
    }

    /** Returns the response, or why the command was rejected. */
    String apply(final int versionInForce, final byte[] command) {
        try {
            return applyOrThrow(versionInForce, command);
        } catch (final CommandRejectedException e) {
            return "rejected: " + e.getMessage();
        }
    }

    String applyOrThrow(final int versionInForce, final byte[] command) {
        index++;
        final Response response = new Response();
        machine.apply(new Entry(index, 1, 1, versionInForce, inTheMiddle(command), OFFSET, command.length), response);
        return response.text();
    }

    String query(final byte[] query) {
        final Response response = new Response();
        machine.query(inTheMiddle(query), OFFSET, query.length, response);
        return response.text();
    }

    private static UnsafeBuffer inTheMiddle(final byte[] request) {
        final byte[] memory = new byte[OFFSET + request.length + OFFSET];
        Arrays.fill(memory, (byte) -1);
        System.arraycopy(request, 0, memory, OFFSET, request.length);
        return new UnsafeBuffer(memory);
    }

    private record Entry(
            long index, long term, long sessionId, int version, DirectBuffer buffer, int offset, int length)
            implements CommittedCommand {}

    private static final class Response implements ResponseWriter {
        private final byte[] bytes = new byte[40];
        private int length;

        @Override
        public MutableDirectBuffer buffer() {
            return new UnsafeBuffer(bytes);
        }

        @Override
        public int capacity() {
            return bytes.length;
        }

        @Override
        public void length(final int newLength) {
            length = newLength;
        }

        String text() {
            return length > bytes.length ? "too long: " + length : new String(bytes, 0, length, StandardCharsets.UTF_8);
        }
    }
}
