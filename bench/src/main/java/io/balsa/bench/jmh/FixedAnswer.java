package io.balsa.bench.jmh;

import io.balsa.snapshot.SnapshotSink;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * A state machine that costs almost nothing. It answers each command with the command's index, and each query with the query's length. It has no
 * state to store in a snapshot.
 */
final class FixedAnswer implements StateMachine, StateSnapshot {
    private final int length;

    FixedAnswer() {
        this(Long.BYTES);
    }

    /** @param length length of each answer in bytes, at least 8; the bytes after the index are undefined */
    FixedAnswer(final int length) {
        this.length = length;
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        response.buffer().putLong(0, command.index(), ByteOrder.LITTLE_ENDIAN);
        response.length(length);
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        response.buffer().putLong(0, length, ByteOrder.LITTLE_ENDIAN);
        response.length(this.length);
    }

    @Override
    public StateSnapshot beginSnapshot() {
        return this;
    }

    @Override
    public boolean write(final SnapshotSink sink) {
        return false;
    }

    @Override
    public void close() {
        // Neither the state machine nor its snapshot has resources to release.
    }
}
