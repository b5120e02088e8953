package io.balsa.simulation.service;

import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateHash;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import java.io.IOException;
import java.nio.ByteOrder;
import java.util.concurrent.Executor;
import java.util.function.LongToIntFunction;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A state machine with a few registers, and a hash over all commands since the start. So if two machines ever differ, their hashes differ
 * forever.
 *
 * <p>A write returns 1, a swap returns whether it was successful, and a query returns the value of the register. Some responses are padded
 * to be long. Some commands fail: see {@link Mishap}.
 */
public final class RegisterMachine implements StateMachine {
    /** Observes the applied commands. */
    @FunctionalInterface
    public interface Listener {
        /** A command was applied; {@code hash} covers all commands so far. */
        void onApplied(long index, long sessionId, long operationId, long hash);

        /** A command is about to be applied. */
        default void beforeCommand() {}

        /** A query is being executed. */
        default void onQuery() {}

        /** Returns the executor for the answer to this query, or null to answer at once. */
        default @Nullable Executor lateExecutor() {
            return null;
        }
    }

    private final int commandVersion;
    private final long[] registers;
    /** What queries see: the registers at the end of the last batch, like a database that is flushed only then. */
    private final long[] flushed;

    private final LongToIntFunction responseBytes;
    private final Listener listener;
    private long hash = StateHash.SEED;

    /** @param responseBytes returns the length of the response to an operation, at least that of a long */
    public RegisterMachine(final int registerCount, final LongToIntFunction responseBytes, final Listener listener) {
        this(0, registerCount, responseBytes, listener);
    }

    /** Creates a machine of a build that supports commands up to a version. Each version has a different effect on the hash. */
    public RegisterMachine(
            final int commandVersion,
            final int registerCount,
            final LongToIntFunction responseBytes,
            final Listener listener) {
        this.commandVersion = commandVersion;
        registers = new long[registerCount];
        flushed = new long[registerCount];
        this.responseBytes = responseBytes;
        this.listener = listener;
    }

    @Override
    public int commandVersion() {
        return commandVersion;
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        listener.beforeCommand();
        final DirectBuffer buffer = command.buffer();
        final int offset = command.offset();
        final long operationId = RegisterCommand.operationId(buffer, offset);
        final int register = RegisterCommand.register(buffer, offset);
        final Mishap mishap = RegisterCommand.mishap(buffer, offset);
        final boolean isWanted = !RegisterCommand.isSwap(buffer, offset)
                || registers[register] == RegisterCommand.expected(buffer, offset);
        final boolean made = isWanted && mishap != Mishap.REJECTED;
        if (made) {
            registers[register] = operationId;
        }
        // An old build only knows the versions up to its own.
        final long version = Math.min(command.version(), commandVersion);
        final long place = command.index() + (version << Integer.SIZE);
        hash = StateHash.mix(StateHash.mix(hash, place), made ? operationId : -operationId);
        answer(response, responseBytes.applyAsInt(operationId), made ? 1 : 0);
        listener.onApplied(command.index(), command.sessionId(), operationId, hash);
        if (mishap == Mishap.REJECTED) {
            throw new CommandRejectedException(reasonToReject(operationId));
        }
        if (mishap == Mishap.ABANDONED) {
            throw new CommandRejectedException("");
        }
        if (mishap == Mishap.THROWN) {
            throw new IllegalStateException("this command is to fail: operation=" + operationId);
        }
    }

    /** Returns the reason that a client gets if its operation was rejected. */
    public static String reasonToReject(final long operationId) {
        return "rejected " + operationId;
    }

    /** A response beyond the node's limit is left to the node. */
    private static void answer(final ResponseWriter response, final int length, final long value) {
        response.buffer().putLong(0, value, ByteOrder.LITTLE_ENDIAN);
        if (length > Long.BYTES && length <= response.capacity()) {
            response.buffer().setMemory(Long.BYTES, length - Long.BYTES, (byte) length);
        }
        response.length(length);
    }

    @Override
    public void onBatchEnd(final long appliedIndex) {
        System.arraycopy(registers, 0, flushed, 0, registers.length);
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        listener.onQuery();
        final int register = query.getInt(offset, ByteOrder.LITTLE_ENDIAN);
        final long value = flushed[register];
        final Executor executor = listener.lateExecutor();
        if (executor == null) {
            answer(response, Long.BYTES, value);
        } else {
            response.later(executor, late -> answer(late, Long.BYTES, value));
        }
    }

    @Override
    public long stateHash() {
        long all = hash;
        for (final long value : registers) {
            all = StateHash.mix(all, value);
        }
        return all;
    }

    /** Copy the state, because it is small. */
    @Override
    public StateSnapshot beginSnapshot() {
        final UnsafeBuffer image = new UnsafeBuffer(new byte[Long.BYTES * (registers.length + 1)]);
        image.putLong(0, hash, ByteOrder.LITTLE_ENDIAN);
        for (int i = 0; i < registers.length; i++) {
            image.putLong(Long.BYTES * (i + 1), registers[i], ByteOrder.LITTLE_ENDIAN);
        }
        return new Image(image);
    }

    @Override
    public void loadSnapshot(final SnapshotSource source) {
        final UnsafeBuffer image = new UnsafeBuffer(new byte[Long.BYTES * (registers.length + 1)]);
        source.read(image, 0, image.capacity());
        hash = image.getLong(0, ByteOrder.LITTLE_ENDIAN);
        for (int i = 0; i < registers.length; i++) {
            registers[i] = image.getLong(Long.BYTES * (i + 1), ByteOrder.LITTLE_ENDIAN);
            flushed[i] = registers[i];
        }
    }

    @Override
    public void close() {
        // There is nothing to release.
    }

    /** The state is written in two steps, so that faults can happen in between. */
    public static final class Image implements StateSnapshot {
        private final UnsafeBuffer image;
        private int written;

        public Image(final UnsafeBuffer image) {
            this.image = image;
        }

        @Override
        public boolean write(final SnapshotSink sink) throws IOException {
            final int length = written == 0 ? Long.BYTES : image.capacity() - written;
            sink.write(image, written, length);
            written += length;
            return written < image.capacity();
        }

        @Override
        public void close() {
            // There is nothing to release.
        }
    }
}
