package io.balsa.bench.peers.balsa;

import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import java.io.IOException;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/** Many {@link CountingMachine}s in one group. Each request contains the key of its machine. */
final class KeyedMachines implements StateMachine {
    /** The key is an int32 that follows the tag. */
    static final int KEY_OFFSET = Long.BYTES;

    private final Int2ObjectHashMap<CountingMachine> machines = new Int2ObjectHashMap<>();

    private CountingMachine machine(final DirectBuffer request, final int offset) {
        return machines.computeIfAbsent(request.getInt(offset + KEY_OFFSET), key -> new CountingMachine(0));
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        machine(command.buffer(), command.offset()).apply(command, response);
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        throw new IllegalArgumentException("this state machine takes no queries");
    }

    /** A snapshot contains the number of machines, and then the key and the snapshot of each. */
    @Override
    public StateSnapshot beginSnapshot() {
        final Int2ObjectHashMap<StateSnapshot> parts = new Int2ObjectHashMap<>();
        machines.forEachInt((key, machine) -> parts.put(key, machine.beginSnapshot()));
        return new StateSnapshot() {
            @Override
            public boolean write(final SnapshotSink sink) throws IOException {
                writeInt(sink, parts.size());
                for (final int key : parts.keySet()) {
                    writeInt(sink, key);
                    parts.get(key).write(sink);
                }
                return false;
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public void loadSnapshot(final SnapshotSource source) {
        machines.clear();
        for (int left = readInt(source); left > 0; left--) {
            final CountingMachine machine = new CountingMachine(0);
            machines.put(readInt(source), machine);
            machine.loadSnapshot(source);
        }
    }

    private static void writeInt(final SnapshotSink sink, final int value) throws IOException {
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[Integer.BYTES]);
        bytes.putInt(0, value);
        sink.write(bytes, 0, Integer.BYTES);
    }

    private static int readInt(final SnapshotSource source) {
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[Integer.BYTES]);
        source.read(bytes, 0, Integer.BYTES);
        return bytes.getInt(0);
    }

    @Override
    public void close() {}
}
