package io.balsa.rocksdb;

import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** The changes of one batch, in a native batch with an index. They serve a state machine that has all keys of its database. */
final class NativeChanges implements Changes {
    private static final byte[] HEAD_KEY = KeySpace.ALL.first();

    private final Engine engine;
    private final Engine.Write writeBatch;
    private final long longestKeptBytes;
    private NativeBatch batch = new NativeBatch();
    private long bytes;
    private boolean hasSavePoint;

    /** Whether the batch has its head, and only waits for room. */
    private boolean isSealed;

    NativeChanges(final Engine engine) {
        this.engine = engine;
        longestKeptBytes = engine.options.writeBufferBytes() / 8;
        writeBatch = options -> engine.rocks.write(options, batch.changes);
    }

    @Override
    public byte @Nullable [] get(final byte[] key) throws RocksDBException {
        return isEmpty()
                ? engine.rocks.get(engine.reading, key)
                : batch.changes.getFromBatchAndDB(engine.rocks, engine.reading, key);
    }

    @Override
    public boolean slowsCursors() {
        return false;
    }

    @Override
    public int mostSkipped() {
        return 0;
    }

    @Override
    public RocksIterator iteratorOver(final RocksIterator written, final ReadOptions range) {
        return isEmpty() ? written : batch.changes.newIteratorWithBase(engine.ofService, written, range);
    }

    @Override
    public <T extends @Nullable Object> T over(
            final NativeCursor cursor,
            final SkippingCursor.Source source,
            final byte[] from,
            final byte @Nullable [] until,
            final Function<Cursor, T> reader) {
        return reader.apply(cursor);
    }

    @Override
    public void set(final byte[] key, final byte @Nullable [] value) throws RocksDBException {
        if (!hasSavePoint) {
            batch.changes.setSavePoint();
            hasSavePoint = true;
        }
        bytes += ENTRY_OVERHEAD_BYTES + key.length + (value == null ? 0L : value.length);
        if (value == null) {
            batch.changes.delete(key);
        } else {
            batch.changes.put(key, value);
        }
    }

    @Override
    public void keep() throws RocksDBException {
        if (hasSavePoint) {
            hasSavePoint = false;
            batch.changes.popSavePoint();
        }
    }

    @Override
    public void undo() throws RocksDBException {
        if (hasSavePoint) {
            hasSavePoint = false;
            batch.changes.rollbackToSavePoint();
        }
    }

    @Override
    public void addRecord(final long index, final DirectBuffer record, final int offset, final int length)
            throws RocksDBException {
        bytes += length + 2L * ENTRY_OVERHEAD_BYTES;
        batch.putRecord(engine.ofNode, index, record, offset, length);
    }

    @Override
    public boolean isEmpty() {
        return bytes == 0 || batch.changes.count() == 0;
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public boolean tryHold(final byte[] head) {
        return false;
    }

    /** Only a group in a shared database can hand keys over. */
    @Override
    public void write(final byte[] head, final GroupCopies.@Nullable Range handedOver) throws RocksDBException {
        if (!isSealed) {
            batch.changes.put(engine.ofNode, HEAD_KEY, head);
            isSealed = true;
        }
        engine.awaitBuffer(bytes);
        engine.write(writeBatch);
        discardBatch();
    }

    @Override
    public void writeHeld(final boolean waits) {
        // Each batch is written at its end.
    }

    @Override
    public void discardBatch() {
        // A native batch never shrinks.
        if (bytes > longestKeptBytes) {
            batch.close();
            batch = new NativeBatch();
        }
        batch.changes.clear();
        bytes = 0;
        isSealed = false;
        hasSavePoint = false;
    }

    @Override
    public void close() {
        batch.close();
    }
}
