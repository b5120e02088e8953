package buffers;

import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import java.io.IOException;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Adds up numbers. It reads each command where the node keeps it, and writes the answer into the node's buffer. {@link SumClient} sends the
 * commands.
 */
public final class Sum implements StateMachine {
    private long sum;

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        if (command.length() != Long.BYTES) {
            throw new CommandRejectedException("a command is one number of 8 bytes: length=" + command.length());
        }
        sum += command.buffer().getLong(command.offset());
        answer(response);
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        answer(response);
    }

    private void answer(final ResponseWriter response) {
        response.buffer().putLong(0, sum);
        response.length(Long.BYTES);
    }

    /** Snapshots are rare, so they may allocate. */
    @Override
    public StateSnapshot beginSnapshot() {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[Long.BYTES]);
        copy.putLong(0, sum);
        return new StateSnapshot() {
            @Override
            public boolean write(final SnapshotSink sink) throws IOException {
                sink.write(copy, 0, Long.BYTES);
                return false; // nothing is left to write
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public void loadSnapshot(final SnapshotSource source) {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[Long.BYTES]);
        source.read(copy, 0, Long.BYTES);
        sum = copy.getLong(0);
    }

    @Override
    public void close() {}
}
