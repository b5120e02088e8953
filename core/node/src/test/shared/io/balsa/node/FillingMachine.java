package io.balsa.node;

import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateHash;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.statemachine.TimedStateMachine;
import java.io.IOException;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Returns responses of the length in the command. Stores everything that a state machine can see: its commands and the limit for responses.
 * Version 1 of its commands needs the clock of the cluster. After the first command, administrators need credentials.
 */
final class FillingMachine implements TimedStateMachine {
    private final int commandVersion;
    /** From this command on, the state seems to differ from that of other nodes. */
    private final long wrongFrom;

    private long lastIndex;
    private long hash = StateHash.SEED;

    FillingMachine(final int commandVersion) {
        this(commandVersion, Long.MAX_VALUE);
    }

    /** @param wrongFrom index of the first command after which {@link #quickHash} is wrong */
    FillingMachine(final int commandVersion, final long wrongFrom) {
        this.commandVersion = commandVersion;
        this.wrongFrom = wrongFrom;
    }

    @Override
    public int commandVersion() {
        return commandVersion;
    }

    @Override
    public int timedSince() {
        return 1;
    }

    @Override
    public void onTimer(final long timerId, final long expiryMs) {
        throw new AssertionError("not started: timerId=" + timerId);
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        if (command.version() >= timedSince() != command.timeMs() > 0) {
            throw new AssertionError("version=" + command.version() + ", timeMs=" + command.timeMs());
        }
        lastIndex = command.index();
        final int length = command.buffer().getInt(command.offset());
        hash = StateHash.mix(StateHash.mix(hash, command.index()), command.term() + command.version());
        hash = StateHash.mix(StateHash.mix(StateHash.mix(hash, command.sessionId()), length), response.capacity());
        hash = StateHash.mix(hash, command.timeMs());
        response.buffer().setMemory(0, Math.min(length, response.capacity()), (byte) command.index());
        response.length(length);
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        throw new UnsupportedOperationException("not asked");
    }

    @Override
    public void checkAdministrator(final byte[] credentials) {
        if (hash != StateHash.SEED && credentials.length == 0) {
            throw new CommandRejectedException("no credentials");
        }
    }

    @Override
    public long stateHash() {
        return hash;
    }

    @Override
    public long quickHash() {
        return lastIndex >= wrongFrom ? hash + 1 : hash;
    }

    @Override
    public StateSnapshot beginSnapshot() {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[Long.BYTES]);
        copy.putLong(0, hash);
        return new Copy(copy);
    }

    @Override
    public void loadSnapshot(final SnapshotSource source) {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[Long.BYTES]);
        source.read(copy, 0, Long.BYTES);
        hash = copy.getLong(0);
    }

    @Override
    public void close() {
        // There are no resources to release.
    }

    private record Copy(UnsafeBuffer bytes) implements StateSnapshot {
        @Override
        public boolean write(final SnapshotSink sink) throws IOException {
            sink.write(bytes, 0, Long.BYTES);
            return false;
        }

        @Override
        public void close() {
            // There are no resources to release.
        }
    }
}
