package io.balsa.simulation.service;

import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.TypedStateMachine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The registers as a typed service. Their commands, results, snapshots and hashes pass through the defaults of {@link TypedStateMachine}. */
public final class TypedRegisters implements TypedStateMachine<byte[], byte[], byte[]> {
    private static final Codecs<byte[], byte[], byte[]> CODECS = new Codecs<>(Codec.BYTES, Codec.BYTES, Codec.BYTES);
    /** A typed client writes the version of each command before it. */
    private static final int HEAD_LENGTH = Short.BYTES;

    private final StateMachine registers;
    private final Result result;
    /** A service may return the same array from each {@link #save}, and may change it afterwards. */
    private byte[] saved = {};

    /** @param mostResponseBytes length of the longest result that the registers fill */
    public TypedRegisters(final StateMachine registers, final int mostResponseBytes) {
        this.registers = registers;
        result = new Result(new UnsafeBuffer(new byte[mostResponseBytes]));
    }

    @Override
    public Codecs<byte[], byte[], byte[]> codecs() {
        return CODECS;
    }

    /** Adds the head, which the simulated clients do not send. */
    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        final byte[] bytes = new byte[HEAD_LENGTH + command.length()];
        command.buffer().getBytes(command.offset(), bytes, HEAD_LENGTH, command.length());
        TypedStateMachine.super.apply(Command.of(command, bytes), response);
    }

    @Override
    public byte[] apply(final byte[] command, final CommittedCommand entry) {
        Arrays.fill(saved, (byte) 0);
        registers.apply(Command.of(entry, command), result);
        return result.bytes();
    }

    @Override
    public void onBatchEnd(final long appliedIndex) {
        registers.onBatchEnd(appliedIndex);
    }

    @Override
    public byte[] query(final byte[] query) {
        registers.query(new UnsafeBuffer(query), 0, query.length, result);
        return result.bytes();
    }

    @Override
    public byte[] save() {
        final ByteArrayOutputStream all = new ByteArrayOutputStream();
        try (StateSnapshot view = Objects.requireNonNull(registers.beginSnapshot())) {
            boolean hasMore = true;
            while (hasMore) {
                hasMore = view.write((buffer, offset, length) -> {
                    final byte[] piece = new byte[length];
                    buffer.getBytes(offset, piece);
                    all.writeBytes(piece);
                });
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        saved = all.toByteArray();
        return saved;
    }

    @Override
    public void load(final byte[] state) {
        registers.loadSnapshot(new SnapshotSource() {
            private int position;

            @Override
            public long remaining() {
                return (long) state.length - position;
            }

            @Override
            public void read(final MutableDirectBuffer target, final int offset, final int length) {
                target.putBytes(offset, state, position, length);
                position += length;
            }
        });
    }

    private record Command(long index, long term, long sessionId, DirectBuffer buffer, int offset, int length)
            implements CommittedCommand {
        static Command of(final CommittedCommand entry, final byte[] bytes) {
            return new Command(
                    entry.index(), entry.term(), entry.sessionId(), new UnsafeBuffer(bytes), 0, bytes.length);
        }
    }

    private static final class Result implements ResponseWriter {
        private final UnsafeBuffer buffer;
        private int length;

        Result(final UnsafeBuffer buffer) {
            this.buffer = buffer;
        }

        @Override
        public MutableDirectBuffer buffer() {
            return buffer;
        }

        @Override
        public int capacity() {
            return buffer.capacity();
        }

        @Override
        public void length(final int newLength) {
            length = newLength;
        }

        byte[] bytes() {
            return Arrays.copyOf(buffer.byteArray(), length);
        }
    }
}
