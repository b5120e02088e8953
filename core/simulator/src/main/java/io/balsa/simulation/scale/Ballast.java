package io.balsa.simulation.scale;

import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Counts its commands, and takes as much room on the disk and the heap of its host as the last one says. */
final class Ballast implements StateMachine {
    static final int MAX_BYTES = 256 << 10;

    /** A state takes this many times its length on the heap. */
    static final int HEAP_FACTOR = 2;

    private static final UnsafeBuffer FILLER = new UnsafeBuffer(new byte[MAX_BYTES]);

    private final TroubledHost host;
    private long count;
    private int bytes;

    Ballast(final TroubledHost host) {
        this.host = host;
    }

    static byte[] command(final int bytes) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(bytes).array();
    }

    static long countOf(final byte[] answer) {
        return new UnsafeBuffer(answer).getLong(0);
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        resize(command.buffer().getInt(command.offset(), ByteOrder.BIG_ENDIAN));
        count++;
        query(command.buffer(), 0, 0, response);
    }

    private void resize(final int newBytes) {
        host.allocate((long) HEAP_FACTOR * (newBytes - bytes));
        bytes = newBytes;
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        response.buffer().putLong(0, count);
        response.length(Long.BYTES);
    }

    @Override
    public StateSnapshot beginSnapshot() {
        final UnsafeBuffer head = new UnsafeBuffer(new byte[Long.BYTES]);
        head.putLong(0, count);
        final int length = bytes;
        return new StateSnapshot() {
            @Override
            public boolean write(final SnapshotSink sink) throws IOException {
                sink.write(head, 0, Long.BYTES);
                sink.write(FILLER, 0, length);
                return false;
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public void loadSnapshot(final SnapshotSource source) {
        host.beforeLoad();
        final UnsafeBuffer all = new UnsafeBuffer(new byte[(int) source.remaining()]);
        source.read(all, 0, all.capacity());
        count = all.getLong(0);
        resize(all.capacity() - Long.BYTES);
    }

    @Override
    public void close() {
        resize(0);
    }
}
