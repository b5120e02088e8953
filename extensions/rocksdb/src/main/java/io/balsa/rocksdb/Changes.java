package io.balsa.rocksdb;

import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * The changes of a {@link Database} that RocksDB does not have yet. Reads see them. A state machine with its own database keeps them in a native
 * batch, which allocates nothing. The groups of a host keep them on the heap, for several batches.
 *
 * <p>Threading: one thread at a time.
 */
interface Changes {
    /** Upper limit of the bytes that a write buffer needs for an entry, besides its key and value. */
    int ENTRY_OVERHEAD_BYTES = 64;

    byte @Nullable [] get(byte[] key) throws RocksDBException;

    /** Returns after how many tombstones a cursor for {@link #over} should give up; 0 for never. */
    int mostSkipped();

    /** Returns an iterator that also shows the changes, or the given one if {@link #over} adds them. */
    RocksIterator iteratorOver(RocksIterator written, ReadOptions range);

    /**
     * Runs a reader on a cursor that shows the changes.
     *
     * @param source passes the tombstones at which the cursor gives up
     */
    <T extends @Nullable Object> T over(
            NativeCursor cursor,
            SkippingCursor.Source source,
            byte[] from,
            byte @Nullable [] until,
            Function<Cursor, T> reader);

    /** Returns whether a cursor has passed many held deletions. After a write, it could jump over them. */
    boolean slowsCursors();

    /** @param value null deletes the key */
    void set(byte[] key, byte @Nullable [] value) throws RocksDBException;

    /** Ends a call, so that {@link #undo} does not affect its changes. */
    void keep() throws RocksDBException;

    void undo() throws RocksDBException;

    void addRecord(long index, DirectBuffer record, int offset, int length) throws RocksDBException;

    boolean isEmpty();

    /** Returns an upper limit of what the next write adds to the write buffers. */
    long bytes();

    /** Ends a batch without a write, if that is allowed now. */
    boolean tryHold(byte[] head);

    /**
     * Writes all changes and records at once. After an error, the same call may be repeated.
     *
     * @param handedOver keys that this write also deletes, or null
     */
    void write(byte[] head, GroupCopies.@Nullable Range handedOver) throws RocksDBException;

    /**
     * Writes the batches that were held, unless a further one has begun.
     *
     * @param waits whether it waits while RocksDB stalls its writers
     */
    void writeHeld(boolean waits) throws RocksDBException;

    /** Discards the changes of the batch that has not ended. */
    void discardBatch();

    /** Discards all changes. */
    void close();
}
