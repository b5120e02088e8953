package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Format;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.RangeOperation;
import io.balsa.rocksdb.Batch;
import io.balsa.rocksdb.RocksStateMachine;
import io.balsa.rocksdb.SharedDatabase;
import io.balsa.rocksdb.StateReader;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;

/** The state machine that keeps a {@link Range} in the database of its host. */
public final class RocksRange extends RocksStateMachine {
    /** A longer command is decoded before it enters the log, to count the heap of its lock. */
    private static final int LONG_COMMAND_BYTES = 16 << 10;

    /** Covers the operation and the id. */
    private static final int START_BYTES = 32;

    private final SharedDatabase database;
    private final int groupId;
    private final LockHeap lockHeap;
    private final Range range;
    private final Consumer<Range> onClosed;
    private long countedHeapBytes;

    public RocksRange(
            final SharedDatabase database,
            final int groupId,
            final RecentValues recent,
            final LockHeap lockHeap,
            final Consumer<Range> onClosed) {
        super(database, groupId);
        this.database = database;
        this.groupId = groupId;
        this.lockHeap = lockHeap;
        this.onClosed = onClosed;
        range = new Range(groupId, recent, Rows.STEP_ROWS, this::reclaimSpace);
    }

    public Range range() {
        return range;
    }

    @Override
    public int commandVersion() {
        return Format.THIRD_COMMAND_VERSION;
    }

    @Override
    public boolean needsAdministrator(final DirectBuffer command, final int offset, final int length) {
        return length > 0 && RangeOperation.needsAdministrator(command.getByte(offset));
    }

    @Override
    public String whyNoBackup() {
        return Format.NO_GROUP_BACKUP;
    }

    @Override
    protected void loadCache(final StateReader state) {
        range.reload(state);
        countHeap(range.locks().heapBytes());
    }

    @Override
    protected void apply(final CommittedCommand command, final Batch batch, final ResponseWriter response) {
        range.apply(command, batch, response);
        countHeap(range.locks().heapBytes());
        if (command.length() > LONG_COMMAND_BYTES && isPrepare(command.buffer(), command.offset())) {
            lockHeap.onApplied(groupId, idOfLongPrepare(command.buffer(), command.offset()));
        }
    }

    private void countHeap(final long bytes) {
        lockHeap.add(bytes - countedHeapBytes);
        countedHeapBytes = bytes;
    }

    private static Id idOfLongPrepare(final DirectBuffer command, final int offset) {
        final In start = In.copyOf(command, offset, START_BYTES);
        RangeOperation.read(start);
        return start.id();
    }

    private static boolean isPrepare(final DirectBuffer command, final int offset) {
        final int code = command.getByte(offset);
        return code == RangeOperation.PREPARE.ordinal() || code == RangeOperation.PREPARE_MORE.ordinal();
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

    /** On a full disk, the steps that end a transaction still pass. So do clears. Deletes, and the steps of a clear, need room for the values that they copy. */
    @Override
    protected boolean canTake(
            final DirectBuffer command,
            final int offset,
            final int length,
            final long pendingBytes,
            final StateReader state) {
        final Supplier<Demand> demand = () -> Demand.of(range, In.copyOf(command, offset, length));
        if ((isDiskFull() && demand.get().addsData())
                || !database.tryTakeRoom(() -> demand.get().copiedBytes(state))) {
            range.lacksHeap = false;
            return false;
        }
        final long lockBytes = length > LONG_COMMAND_BYTES ? demand.get().lockHeapBytes() : 0;
        final boolean hasHeap = lockBytes > 0
                ? lockHeap.tryPromise(groupId, idOfLongPrepare(command, offset), lockBytes, System.nanoTime())
                : length == 0 || !isPrepare(command, offset) || lockHeap.hasRoomForShort();
        range.lacksHeap |= !hasHeap;
        return hasHeap;
    }

    @Override
    public void close() {
        countHeap(0);
        onClosed.accept(range);
        super.close();
    }
}
