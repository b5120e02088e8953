package io.balsa.rocksdb;

import io.balsa.statemachine.ApplyException;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.NoRoomException;
import io.balsa.statemachine.StateHash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;
import org.rocksdb.WriteBatchWithIndex;

/**
 * The state of one state machine in an {@link Engine}, with the changes that are not written yet.
 * The documentation of the package shows its keys.
 *
 * <p>A write without room can be repeated. Any other error of RocksDB is final: nothing is read or written afterwards.
 *
 * <p>Threading: one thread at a time, except for reads of a snapshot.
 */
final class Database {
    /** Upper limit of the bytes that a write buffer needs for an entry, besides its key and value. */
    private static final int ENTRY_OVERHEAD_BYTES = 64;

    /** The index of a database that contains a part of a migration or of a checkpoint. */
    static final long INCOMPLETE = -1;

    private static final int HASH_OFFSET = Long.BYTES;
    private static final int VERSION_OFFSET = HASH_OFFSET + Long.BYTES;

    private final Engine engine;
    private final RocksDB rocks;
    private final KeySpace space;
    private final byte[] headKey;
    private final @Nullable SharedDatabase shared;
    private final GroupCopies copies;
    private final ParallelReads parallelReads;
    private final CRC32C checksum = new CRC32C();
    private final ByteBuffer head = ByteBuffer.allocate(VERSION_OFFSET + Integer.BYTES);
    private final Engine.Write writeBatch;

    private BatchPool.@Nullable Lent batch;
    /** The keys that a split has handed over. The next write deletes them. */
    private GroupCopies.@Nullable Range handedOver;

    /** The folder of an empty group whose token has found no room. The next write stores it. */
    private @Nullable Path folderWithoutToken;

    /** Whether the space of deleted keys is reclaimed after the next write. */
    private boolean reclaims;

    private boolean hasShrunk;

    private long index;
    private long deletedUntilIndex;
    private long changesHash;
    private long unwrittenBytes;
    /** Whether the batch has its record and its head, and only waits for room. */
    private boolean isSealed;

    private boolean writesParts;
    private boolean hasSavePoint;
    private long hashAtSavePoint;
    private @Nullable LinkedCheckpoint checkpoint;
    private volatile @Nullable ApplyException failure;

    /** Opens a state. It takes over the caller's use of the engine, also if it fails. */
    Database(final Engine engine, final KeySpace space, final @Nullable SharedDatabase shared) throws IOException {
        this.engine = engine;
        this.space = space;
        this.shared = shared;
        rocks = engine.rocks;
        headKey = space.first();
        writeBatch = options -> engine.rocks.write(options, unwritten());
        try {
            rocks.get(engine.ofNode, headKey, head.array());
        } catch (final RocksDBException e) {
            engine.release(false);
            throw new IOException(engine.describe(e), e);
        }
        parallelReads = new ParallelReads(rocks, engine.readers);
        copies = new GroupCopies(engine, space);
        index = head.getLong(0);
        changesHash = head.getLong(HASH_OFFSET);
    }

    void claimLater(final Path stateFolder) {
        folderWithoutToken = stateFolder;
    }

    Path folder() {
        return engine.folder;
    }

    long index() {
        return index;
    }

    /** Returns the hash of the changes in a command version, or 0 before its first command. */
    long changesHash(final int version) {
        return version == head.getInt(VERSION_OFFSET) ? changesHash : 0;
    }

    /** Restarts the hash with each version. Before that, nodes may have run different builds, or have migrated at different indexes. */
    void afterCommand(final int version) {
        if (version != head.getInt(VERSION_OFFSET)) {
            head.putInt(VERSION_OFFSET, version);
            changesHash = 0;
        }
    }

    boolean hasUnwrittenChanges() {
        return batch != null && batch.changes.count() > 0;
    }

    private BatchPool.Lent borrow() {
        if (batch == null) {
            batch = engine.batches.take();
        }
        return batch;
    }

    private WriteBatchWithIndex unwritten() {
        return borrow().changes;
    }

    private void releaseBatch() {
        if (batch != null) {
            engine.batches.release(batch, unwrittenBytes);
            batch = null;
            unwrittenBytes = 0;
        }
    }

    ParallelReads parallelReads() {
        return parallelReads;
    }

    byte @Nullable [] get(final byte[] key) {
        checkIntact();
        try {
            return batch == null
                    ? rocks.get(engine.reading, space.stored(key))
                    : batch.changes.getFromBatchAndDB(rocks, engine.reading, space.stored(key));
        } catch (final RocksDBException e) {
            throw fail(e);
        }
    }

    byte @Nullable [] get(final Snapshot snapshot, final byte[] key) {
        try (ReadOptions earlier = Engine.newReading().setSnapshot(snapshot)) {
            return rocks.get(earlier, space.stored(key));
        } catch (final RocksDBException e) {
            throw fail(e);
        }
    }

    /** Reads a range of a snapshot, or of the current state for null. */
    List<Map.Entry<byte[], byte[]>> scan(
            final @Nullable Snapshot snapshot,
            final byte[] from,
            final byte @Nullable [] untilExclusive,
            final int limit) {
        if (limit < 0) {
            throw new IllegalArgumentException("the limit of a scan is negative: limit=" + limit);
        }
        final List<Map.Entry<byte[], byte[]>> found = new ArrayList<>();
        checkIntact();
        if (limit > 0) {
            scan(
                    snapshot,
                    from,
                    untilExclusive,
                    (key, value) -> found.add(Map.entry(key, value)) && found.size() < limit);
        }
        return found;
    }

    /** @param found gets each key and its value, and returns whether the scan continues */
    void scan(
            final @Nullable Snapshot snapshot,
            final byte[] from,
            final byte @Nullable [] until,
            final BiPredicate<byte[], byte[]> found) {
        withCursor(snapshot, from, until, keys -> {
            boolean isOnKey = keys.seek(from);
            while (isOnKey && found.test(keys.key(), keys.value())) {
                isOnKey = keys.next();
            }
            return isOnKey;
        });
    }

    <T extends @Nullable Object> T withCursor(
            final @Nullable Snapshot snapshot,
            final byte[] from,
            final byte @Nullable [] until,
            final Function<Cursor, T> reader) {
        checkIntact();
        final byte[] first = from.clone();
        final byte[] last = until == null ? null : Arrays.compareUnsigned(from, until) < 0 ? until.clone() : first;
        final byte[] storedFirst = space.stored(first);
        final byte[] storedEnd = space.end(last);
        try (Slice start = storedFirst.length == 0 ? null : new Slice(storedFirst);
                Slice end = storedEnd == null ? null : new Slice(storedEnd);
                ReadOptions range = Engine.newReading();
                NativeCursor cursor =
                        new NativeCursor(newIterator(snapshot, range, start, end), space, first, last, this::fail)) {
            return reader.apply(cursor);
        }
    }

    private RocksIterator newIterator(
            final @Nullable Snapshot snapshot,
            final ReadOptions range,
            final @Nullable Slice start,
            final @Nullable Slice end) {
        if (start != null) {
            range.setIterateLowerBound(start);
        }
        if (end != null) {
            range.setIterateUpperBound(end);
        }
        final RocksIterator written = rocks.newIterator(range.setSnapshot(snapshot));
        return snapshot != null || batch == null
                ? written
                : batch.changes.newIteratorWithBase(engine.ofService, written, range);
    }

    void put(final byte[] key, final byte[] value) {
        beforeChange(mix(mix(StateHash.SEED, key), value), (long) key.length + value.length);
        try {
            unwritten().put(space.stored(key), value);
        } catch (final RocksDBException e) {
            throw fail(e);
        }
    }

    void delete(final byte[] key) {
        beforeChange(mix(StateHash.SEED, key), key.length);
        try {
            unwritten().delete(space.stored(key));
        } catch (final RocksDBException e) {
            throw fail(e);
        }
    }

    private void beforeChange(final long hash, final long lengthBytes) {
        if (writesParts && unwrittenBytes > engine.options.writeBufferBytes() / 4) {
            writePart();
        }
        if (!hasSavePoint) {
            unwritten().setSavePoint();
            hashAtSavePoint = changesHash;
            hasSavePoint = true;
        }
        changesHash += hash;
        unwrittenBytes += lengthBytes + ENTRY_OVERHEAD_BYTES;
    }

    /** Runs a migration, whose changes may not fit into the memory. They cannot be undone, so the index is invalid until the next {@link #write}. */
    void writeInParts(final Runnable migration) {
        writesParts = true;
        try {
            migration.run();
        } finally {
            writesParts = false;
        }
    }

    private void writePart() {
        checkIntact();
        keepChanges();
        try {
            seal(INCOMPLETE);
            writeSealed(INCOMPLETE);
        } catch (final RocksDBException e) {
            throw fail(e);
        }
    }

    /** Keeps all changes so far, so that {@link #undoChanges} does not affect them. */
    void keepChanges() {
        if (hasSavePoint) {
            hasSavePoint = false;
            try {
                unwritten().popSavePoint();
            } catch (final RocksDBException e) {
                throw fail(e);
            }
        }
    }

    void undoChanges() {
        checkIntact();
        if (hasSavePoint) {
            hasSavePoint = false;
            changesHash = hashAtSavePoint;
            try {
                unwritten().rollbackToSavePoint();
            } catch (final RocksDBException e) {
                throw fail(e);
            }
        }
    }

    void write(final long newIndex, final DirectBuffer record, final int offset, final int length) {
        checkIntact();
        final boolean endsMigration = index == INCOMPLETE;
        try {
            if (!isSealed) {
                unwrittenBytes += length + 2L * ENTRY_OVERHEAD_BYTES;
                if (checkpoint != null) {
                    checkpoint.beforeWrite(unwrittenBytes);
                }
                borrow().putRecord(engine.ofNode, headKey, newIndex, record, offset, length);
                seal(newIndex);
            }
            writeSealed(newIndex);
            if (endsMigration) {
                // Otherwise, a crash would repeat the whole migration.
                engine.flush(true);
            }
        } catch (final RocksDBException e) {
            throw isSealed ? failUnlessFull(e) : fail(e);
        }
    }

    private void seal(final long newIndex) throws RocksDBException {
        unwritten()
                .put(
                        engine.ofNode,
                        headKey,
                        head.putLong(0, newIndex)
                                .putLong(HASH_OFFSET, changesHash)
                                .array());
        if (handedOver != null) {
            // The index of the batch cannot hold a range, but no read follows before the write.
            unwritten()
                    .getWriteBatch()
                    .deleteRange(space.stored(handedOver.from()), space.end(handedOver.untilExclusive()));
        }
        isSealed = true;
    }

    private void writeSealed(final long newIndex) throws RocksDBException {
        if (folderWithoutToken != null && shared != null) {
            shared.claim(space, folderWithoutToken);
            folderWithoutToken = null;
        }
        engine.awaitBuffer(unwrittenBytes);
        engine.write(writeBatch);
        isSealed = false;
        releaseBatch();
        index = newIndex;
        if ((reclaims || handedOver != null) && shared != null) {
            shared.reclaimer.mark(space);
        }
        handedOver = null;
        hasShrunk = reclaims;
        reclaims = false;
    }

    boolean hasShrunk() {
        return hasShrunk;
    }

    void reclaimSpace() {
        reclaims = true;
    }

    byte @Nullable [] readRecord(final long fromIndex) {
        try (Slice end = new Slice(space.ofRecord(Long.MAX_VALUE));
                ReadOptions range = new ReadOptions().setIterateUpperBound(end);
                RocksIterator records = rocks.newIterator(engine.ofNode, range)) {
            records.seek(space.ofRecord(fromIndex));
            records.status();
            return records.isValid() ? records.value() : null;
        } catch (final RocksDBException e) {
            throw fail(e);
        }
    }

    void deleteRecords(final long untilIndexExclusive) {
        checkIntact();
        try {
            // The ranges must not overlap: a flush cuts n nested ranges into n * n / 2 pieces.
            if (untilIndexExclusive > deletedUntilIndex) {
                engine.write(options -> rocks.deleteRange(
                        engine.ofNode,
                        options,
                        space.ofRecord(deletedUntilIndex),
                        space.ofRecord(untilIndexExclusive)));
                deletedUntilIndex = untilIndexExclusive;
            }
        } catch (final RocksDBException e) {
            throw failUnlessFull(e);
        }
    }

    /** Returns a copy of the head, with the given index. */
    byte[] headAt(final long atIndex) {
        return ByteBuffer.wrap(head.array().clone())
                .putLong(0, atIndex)
                .putLong(HASH_OFFSET, changesHash)
                .array();
    }

    void split(final CommittedCommand command, final GroupCopies.Range range, final long[] timerIds) {
        if (shared == null) {
            throw new CommandRejectedException("only a state machine in a SharedDatabase can split");
        }
        command.splitFiles(range.groupId(), copies.part(this, range, command.index()), timerIds);
        handedOver = range;
    }

    DiskStateMachine.Checkpoint beginCheckpoint(final Path target) {
        checkIntact();
        if (shared != null) {
            return copies.beginCheckpoint(this, target);
        }
        cancelCheckpoint();
        try {
            engine.flush(false);
        } catch (final RocksDBException e) {
            // If the error lasts, the next write reports it.
            return () -> {
                throw new IOException(engine.describe(e), e);
            };
        }
        checkpoint = new LinkedCheckpoint(engine, index, target);
        return checkpoint;
    }

    /** Returns a hash of all keys and values. */
    long contentHash() {
        final long[] hash = {StateHash.SEED};
        scan(null, new byte[0], null, (key, value) -> {
            hash[0] = mix(mix(hash[0], key), value);
            return true;
        });
        return hash[0];
    }

    void checkIntact() {
        if (failure != null) {
            throw failure;
        }
    }

    /** Closes the database after its {@link #parallelReads} were closed, and discards unwritten changes. A flush makes the next start faster. */
    void close(final boolean flushes) {
        cancelCheckpoint();
        copies.close();
        releaseBatch();
        if (shared != null) {
            shared.release(space);
        }
        engine.release(flushes && failure == null);
    }

    private void cancelCheckpoint() {
        if (checkpoint != null) {
            checkpoint.cancel();
        }
    }

    private long mix(final long hash, final byte[] bytes) {
        checksum.reset();
        checksum.update(Objects.requireNonNull(bytes, "a key or a value is null"));
        return StateHash.mix(hash, ((long) bytes.length << Integer.SIZE) | checksum.getValue());
    }

    private RuntimeException failUnlessFull(final RocksDBException cause) {
        return Engine.isNoRoom(cause) ? new NoRoomException(engine.describe(cause), cause) : fail(cause);
    }

    private ApplyException fail(final RocksDBException cause) {
        failure = new ApplyException(
                engine.describe(cause) + "; free or repair the disk, and restart the node."
                        + " If a file is damaged, replace this node",
                cause);
        return failure;
    }
}
