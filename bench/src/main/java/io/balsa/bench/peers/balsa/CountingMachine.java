package io.balsa.bench.peers.balsa;

import io.balsa.bench.peers.system.Requests;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Counts commands, and answers with the first 8 bytes of the command, followed by the count. */
class CountingMachine implements StateMachine {
    /** The session that a {@link FeedMachine} sends its events to. */
    long subscriberId;

    private final long callNs;
    private long count;

    /** @param callNs time for which each command blocks */
    CountingMachine(final long callNs) {
        this.callNs = callNs;
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        if (callNs > 0) {
            LockSupport.parkNanos(callNs);
        }
        count++;
        response.buffer().putLong(0, command.buffer().getLong(command.offset()));
        response.buffer().putLong(Long.BYTES, count);
        response.length(2 * Long.BYTES);
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        response.buffer().putLong(0, count);
        response.length(Long.BYTES);
    }

    @Override
    public StateSnapshot beginSnapshot() {
        return new Count(count, subscriberId);
    }

    @Override
    public void loadSnapshot(final SnapshotSource source) {
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[2 * Long.BYTES]);
        source.read(bytes, 0, bytes.capacity());
        count = bytes.getLong(0);
        subscriberId = bytes.getLong(Long.BYTES);
    }

    @Override
    public void close() {}

    /** The commands for this state machine. They share one array. */
    static final class Commands implements Requests {
        private final UnsafeBuffer command;

        Commands(final int commandBytes) {
            command = new UnsafeBuffer(new byte[commandBytes]);
        }

        @Override
        public byte[] request(final long tag) {
            command.putLong(0, tag);
            return command.byteArray();
        }

        @Override
        public @Nullable String failure(final long tag, final DirectBuffer answer) {
            return answer.getLong(0) == tag ? null : "the answer belongs to another command";
        }
    }

    private record Count(long value, long subscriberId) implements StateSnapshot {
        @Override
        public boolean write(final SnapshotSink sink) throws IOException {
            final UnsafeBuffer bytes = new UnsafeBuffer(new byte[2 * Long.BYTES]);
            bytes.putLong(0, value);
            bytes.putLong(Long.BYTES, subscriberId);
            sink.write(bytes, 0, bytes.capacity());
            return false;
        }

        @Override
        public void close() {}
    }
}
