package io.balsa.simulation.service;

import io.balsa.kv.KvStateMachine;
import io.balsa.kv.protocol.KvRequestEncoder;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvResponseLayout;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateHash;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import java.io.IOException;
import java.nio.ByteOrder;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Registers plus the key-value store, which keeps a value for each command. Its snapshots have many chunks, and are written while commands
 * change the same pages.
 */
public final class BulkyMachine implements StateMachine {
    private static final int VALUE_BYTES = 1 << 10;

    private final StateMachine registers;
    private final KvStateMachine store = new KvStateMachine();
    private final int keyCount;
    private final Put put = new Put();
    private final Unread unread = new Unread();

    /** Creates a machine whose state grows to the given number of bytes. */
    public BulkyMachine(final StateMachine registers, final int stateBytes) {
        this.registers = registers;
        keyCount = 1 + stateBytes / VALUE_BYTES;
    }

    @Override
    public int commandVersion() {
        return registers.commandVersion();
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        registers.apply(command, response);
        store.apply(put.of(command), unread);
    }

    @Override
    public void onBatchEnd(final long appliedIndex) {
        registers.onBatchEnd(appliedIndex);
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        registers.query(query, offset, length, response);
    }

    @Override
    public long stateHash() {
        return StateHash.mix(registers.stateHash(), store.stateHash());
    }

    @Override
    public StateSnapshot beginSnapshot() {
        return new Both(Objects.requireNonNull(registers.beginSnapshot()), store.beginSnapshot());
    }

    @Override
    public void loadSnapshot(final SnapshotSource source) {
        registers.loadSnapshot(source);
        store.loadSnapshot(source);
    }

    @Override
    public void close() {
        registers.close();
        store.close();
    }

    /** Stores the number of a command under one of the keys. */
    private final class Put implements CommittedCommand {
        private final UnsafeBuffer key = new UnsafeBuffer(new byte[Integer.BYTES]);
        private final UnsafeBuffer value = new UnsafeBuffer(new byte[VALUE_BYTES]);
        private final UnsafeBuffer request =
                new UnsafeBuffer(new byte[KvRequestLayout.HEADER_LENGTH + Integer.BYTES + VALUE_BYTES]);
        private long index;

        private Put of(final CommittedCommand command) {
            index = command.index();
            key.putInt(0, (int) (index % keyCount), ByteOrder.LITTLE_ENDIAN);
            value.setMemory(0, VALUE_BYTES, (byte) index);
            KvRequestEncoder.encode(
                    request, 0, KvRequestLayout.PUT, 0, key, 0, key.capacity(), value, 0, value.capacity());
            return this;
        }

        @Override
        public long index() {
            return index;
        }

        @Override
        public long term() {
            return 0;
        }

        @Override
        public long sessionId() {
            return 0;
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
            return request.capacity();
        }
    }

    /** Receives the answers of the store. */
    private static final class Unread implements ResponseWriter {
        private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[KvResponseLayout.MIN_CAPACITY]);

        @Override
        public MutableDirectBuffer buffer() {
            return buffer;
        }

        @Override
        public int capacity() {
            return buffer.capacity();
        }

        @Override
        public void length(final int length) {
            // The answer is not needed.
        }
    }

    /** One after the other. */
    private static final class Both implements StateSnapshot {
        private final StateSnapshot first;
        private final StateSnapshot second;
        private boolean isFirstWritten;

        private Both(final StateSnapshot first, final StateSnapshot second) {
            this.first = first;
            this.second = second;
        }

        @Override
        public boolean write(final SnapshotSink sink) throws IOException {
            if (isFirstWritten) {
                return second.write(sink);
            }
            isFirstWritten = !first.write(sink);
            return true;
        }

        @Override
        public void close() {
            first.close();
            second.close();
        }
    }
}
