package io.balsa.simulation.scale;

import io.balsa.simulation.service.RegisterMachine;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The state of a tenant: its commands, as text. The response is the index of the entry. A split creates an empty child. */
final class WriteList implements StateMachine {
    private static final String SPLIT = "split into ";
    /** A snapshot has at least one word. */
    private static final String HEAD = "a list of writes";

    private final List<String> writes = new ArrayList<>();

    static byte[] split(final int childId) {
        return (SPLIT + childId).getBytes(StandardCharsets.US_ASCII);
    }

    List<String> writes() {
        return writes;
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        final String text = command.buffer().getStringWithoutLengthAscii(command.offset(), command.length());
        if (text.startsWith(SPLIT)) {
            command.split(Integer.parseInt(text.substring(SPLIT.length())), imageOf(List.of()));
        } else {
            writes.add(text);
        }
        response.buffer().putLong(0, command.index());
        response.length(Long.BYTES);
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {}

    @Override
    public StateSnapshot beginSnapshot() {
        return imageOf(writes);
    }

    private static StateSnapshot imageOf(final List<String> writes) {
        final String text = HEAD + "\n" + String.join("\n", writes);
        return new RegisterMachine.Image(new UnsafeBuffer(text.getBytes(StandardCharsets.US_ASCII)));
    }

    @Override
    public void loadSnapshot(final SnapshotSource source) {
        final byte[] bytes = new byte[Math.toIntExact(source.remaining())];
        source.read(new UnsafeBuffer(bytes), 0, bytes.length);
        writes.clear();
        new String(bytes, StandardCharsets.US_ASCII).lines().skip(1).forEach(writes::add);
    }

    @Override
    public void close() {}
}
