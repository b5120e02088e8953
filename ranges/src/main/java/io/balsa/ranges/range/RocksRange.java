package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Format;
import io.balsa.ranges.protocol.In;
import io.balsa.rocksdb.Batch;
import io.balsa.rocksdb.RocksStateMachine;
import io.balsa.rocksdb.SharedDatabase;
import io.balsa.rocksdb.StateReader;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/** The state machine that keeps a {@link Range} in the database of its host. */
public final class RocksRange extends RocksStateMachine {
    private final SharedDatabase database;
    private final Range range;
    private final Consumer<Range> onClosed;

    public RocksRange(
            final SharedDatabase database,
            final int groupId,
            final RecentValues recent,
            final Consumer<Range> onClosed) {
        super(database, groupId);
        this.database = database;
        this.onClosed = onClosed;
        range = new Range(groupId, recent, Rows.STEP_ROWS, this::reclaimSpace);
    }

    public Range range() {
        return range;
    }

    @Override
    public int commandVersion() {
        return Format.COMMAND_VERSION;
    }

    @Override
    protected void loadCache(final StateReader state) {
        range.reload(state);
    }

    @Override
    protected void apply(final CommittedCommand command, final Batch batch, final ResponseWriter response) {
        range.apply(command, batch, response);
    }

    @Override
    protected void query(
            final DirectBuffer query,
            final int offset,
            final int length,
            final StateReader state,
            final ResponseWriter response) {
        range.query(In.copyOf(query, offset, length), state, response, answer -> later(response, answer));
    }

    /** On a full disk, the steps that end a transaction still pass. So do deletions, while there is room for their old versions. */
    @Override
    protected boolean canTake(
            final DirectBuffer command,
            final int offset,
            final int length,
            final long pendingBytes,
            final StateReader state) {
        return (!isDiskFull() || !range.addsData(In.copyOf(command, offset, length)))
                && database.tryTakeRoom(() -> Range.copiedBytes(In.copyOf(command, offset, length), state));
    }

    @Override
    public void close() {
        onClosed.accept(range);
        super.close();
    }
}
