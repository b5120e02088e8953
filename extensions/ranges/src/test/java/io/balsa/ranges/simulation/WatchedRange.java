package io.balsa.ranges.simulation;

import io.balsa.ranges.protocol.Format;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.RangeOperation;
import io.balsa.ranges.protocol.Read;
import io.balsa.ranges.protocol.Status;
import io.balsa.ranges.range.MemoryRows;
import io.balsa.ranges.range.Range;
import io.balsa.simulation.SimViolation;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import java.io.IOException;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The state machine of a simulated range: the real rules on rows in memory. */
final class WatchedRange implements StateMachine {
    private static final int STEP_ROWS = 16;

    final Range range;

    private final int groupId;
    private final Overseer overseer;
    private final MemoryRows rows = new MemoryRows(this::onSplit);
    private WatchedRange child;

    WatchedRange(final int groupId, final Overseer overseer) {
        this.groupId = groupId;
        this.overseer = overseer;
        range = new Range(groupId, overseer.recent, STEP_ROWS, () -> {});
        range.reload(rows);
    }

    private void onSplit(final int childId, final MemoryRows part) {
        child = new WatchedRange(childId, overseer);
        child.load(part.encode());
    }

    private void load(final byte[] encoded) {
        rows.load(encoded);
        range.reload(rows);
    }

    private byte[] answer(final Consumer<ResponseWriter> call) {
        try {
            return Answer.of(call);
        } catch (final RuntimeException e) {
            if (e instanceof CommandRejectedException
                    && !range.head().hasFormatTwo()
                    && e.getMessage().contains("upgrade")) {
                throw e;
            }
            overseer.judge.require(false, Invariant.SOUND, () -> "group=" + groupId + " throws " + e);
            throw new SimViolation(Invariant.SOUND.text, "group=" + groupId + " throws " + e, e);
        }
    }

    @Override
    public int commandVersion() {
        return Format.THIRD_COMMAND_VERSION;
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        child = null;
        final byte[] answer = answer(writer -> range.apply(command, rows, writer));
        if (child != null) {
            command.split(child.groupId, child);
        }
        if (overseer.isFirst(groupId, command.index(), answer, range.head())) {
            overseer.count("commands " + Status.read(new In(answer)));
            overseer.onRange(groupId, range, rows);
            if (child != null) {
                overseer.onRange(child.groupId, child.range, child.rows);
            }
        }
        Answer.pass(answer, response);
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        final byte[] answer = answer(writer ->
                range.query(In.copyOf(query, offset, length), rows, writer, late -> late.accept(rows, writer)));
        final In request = In.copyOf(query, offset, length);
        final Status status = Status.read(new In(answer));
        if (RangeOperation.read(request) == RangeOperation.READ) {
            final long version = Read.read(request).version();
            overseer.count("reads " + status);
            overseer.judge.require(
                    status != Status.OK || version >= range.head().horizon(),
                    Invariant.HORIZON,
                    () -> "a read at version=" + version + " of " + range.head());
        }
        Answer.pass(answer, response);
    }

    @Override
    public StateSnapshot beginSnapshot() {
        final UnsafeBuffer encoded = new UnsafeBuffer(rows.encode());
        return new StateSnapshot() {
            @Override
            public boolean write(final SnapshotSink sink) throws IOException {
                sink.write(encoded, 0, encoded.capacity());
                return false;
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public void loadSnapshot(final SnapshotSource source) {
        final byte[] encoded = new byte[(int) source.remaining()];
        source.read(new UnsafeBuffer(encoded), 0, encoded.length);
        load(encoded);
    }

    @Override
    public void close() {}
}
