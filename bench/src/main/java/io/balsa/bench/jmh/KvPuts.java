package io.balsa.bench.jmh;

import io.balsa.kv.KvStateMachine;
import io.balsa.kv.protocol.KvRequestEncoder;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvResponses;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Applies puts and other requests to a store without a log. In its own puts, each value has {@value #VALUE_LENGTH} bytes. Each key has eight bytes, and the keys are spread
 * over the whole key space.
 */
final class KvPuts implements CommittedCommand {
    static final int VALUE_LENGTH = 256;

    private final UnsafeBuffer key = direct(Long.BYTES);
    private final UnsafeBuffer value = direct(VALUE_LENGTH);
    private final UnsafeBuffer request = direct(2 * VALUE_LENGTH);
    private final Response response = new Response();
    private long index;
    private int length;
    private int version;

    private static final class Response implements ResponseWriter {
        private final UnsafeBuffer memory = direct(64 << 10);
        private int length;

        @Override
        public MutableDirectBuffer buffer() {
            return memory;
        }

        @Override
        public int capacity() {
            return memory.capacity();
        }

        @Override
        public void length(final int responseLength) {
            length = responseLength;
        }
    }

    /** Puts a value under the key with this number. Returns the index of the command. */
    long apply(final KvStateMachine machine, final int number) {
        key.putLong(0, number * 0x9E37_79B9_7F4A_7C15L);
        index++;
        length =
                KvRequestEncoder.encode(request, 0, KvRequestLayout.PUT, 0, key, 0, Long.BYTES, value, 0, VALUE_LENGTH);
        machine.apply(this, response);
        return index;
    }

    /** Enables revisions for all later commands. */
    void useRevisions() {
        version = KvRequestLayout.COMMAND_VERSION;
    }

    /** Asks for room first, as a leader does. */
    void command(final KvStateMachine machine, final byte[] command) {
        request.putBytes(0, command);
        if (!machine.canTake(request, 0, command.length, 0)) {
            throw new IllegalStateException("the store is full");
        }
        index++;
        length = command.length;
        machine.apply(this, response);
        machine.onBatchEnd(index);
    }

    void query(final KvStateMachine machine, final byte[] query) {
        request.putBytes(0, query);
        machine.query(request, 0, query.length, response);
    }

    /** Throws an exception if the store has rejected the last request. */
    void checkResponse() {
        final byte[] bytes = new byte[response.length];
        response.memory.getBytes(0, bytes);
        KvResponses.revision(bytes);
    }

    @Override
    public int version() {
        return version;
    }

    @Override
    public long index() {
        return index;
    }

    @Override
    public long term() {
        return 1;
    }

    @Override
    public long sessionId() {
        return 1;
    }

    @Override
    public DirectBuffer buffer() {
        return request;
    }

    @Override
    public int offset() {
        return 0;
    }

    @Override
    public int length() {
        return length;
    }

    private static UnsafeBuffer direct(final int capacity) {
        return new UnsafeBuffer(ByteBuffer.allocateDirect(capacity));
    }
}
