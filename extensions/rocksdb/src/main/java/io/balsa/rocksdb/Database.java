package io.balsa.rocksdb;

import io.balsa.statemachine.ApplyException;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.NoRoomException;
import io.balsa.statemachine.StateHash;
import java.io.IOException;
import java.lang.System.Logger.Level;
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

/**
 * The state of one state machine in an {@link Engine}, with the changes that are not written yet.
 * The documentation of the package shows its keys.
 *
 * <p>A write without room can be repeated. Any other error of RocksDB is final: nothing is read or written afterwards.
 *
 * <p>Threading: one thread at a time, except for reads of a snapshot.
 */
final class Database {
    /** The index of a database that contains a part of a migration or of a checkpoint. */
    static final long INCOMPLETE = -1;

    private static final int HASH_OFFSET = Long.BYTES;
    private static final int VERSION_OFFSET = HASH_OFFSET + Long.BYTES;

    private final Engine engine;
    private final RocksDB rocks;
    private final KeySpace space;
    private final @Nullable SharedDatabase shared;
    private final GroupCopies copies;
    private final ParallelReads parallelReads;
    private final CRC32C checksum = new CRC32C();
    private final ByteBuffer head = ByteBuffer.allocate(VERSION_OFFSET + Integer.BYTES);
    private final Changes changes;

    /** Exists from the first read of a record until the next change of the records. */
    private @Nullable RecordReader records;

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
    /** Whether the batch has its record, and only waits for room. */
    private boolean hasRecord;

    /** The index at the last {@link #writeIfIdle}. */
    private long indexAtLastLook;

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
        try {
            rocks.get(engine.ofNode, space.first(), head.array());
        } catch (final RocksDBException e) {
            engine.release(false);
            throw new IOException(engine.describe(e), e);
        }
        changes = shared == null ? new NativeChanges(engine) : new HeapChanges(engine, space, shared.heap);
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

    /** Writes the held batches, if RocksDB takes them at once. Returns whether it now has all changes. */
    boolean tryWriteHeld() {
        // Another thread may be reading the changes for the part of a split.
        if (failure == null && handedOver == null) {
            try {
                changes.writeHeld(false);
            } catch (final RocksDBException e) {
                // If the error lasts, the next write reports it.
                Engine.LOG.log(Level.DEBUG, () -> engine.describe(e));
            }
        }
        return changes.isEmpty();
    }

    /** Writes the held batches if none has ended since the last call. They would take the room of busy groups. */
    void writeIfIdle() {
        if (index == indexAtLastLook) {
            tryWriteHeld();
        }
        indexAtLastLook = index;
    }

    void afterQuery() {
        checkIntact();
        if (changes.slowsCursors()) {
            tryWriteHeld();
        }
    }

    ParallelReads parallelReads() {
        return parallelReads;
    }

    byte @Nullable [] get(final byte[] key) {
        checkIntact();
        try {
            return changes.get(key);
        } catch (final RocksDBException e) {
            throw fail(e);
        }
    }

    List<byte @Nullable []> getAll(final List<byte[]> keys, final long maxBytes) {
        checkIntact();
        if (keys.size() < KeyWalk.LEAST_KEYS || !(changes instanceof HeapChanges held)) {
            return KeyWalk.valuesOf(keys, maxBytes, this::get);
        }
        final byte[] first = keys.get(0);
        final byte[] last = keys.get(keys.size() - 1);
        if (Arrays.compareUnsigned(first, last) > 0) {
            return KeyWalk.valuesOf(keys, maxBytes, this::get);
        }
        return withIterator(null, first, KeySpace.after(last), KeyWalk.MOST_SKIPPED, cursor -> {
            final KeyWalk walk = new KeyWalk(cursor, first, last);
            return KeyWalk.valuesOf(keys, maxBytes, key -> {
                try {
                    return held.get(key, walk);
                } catch (final RocksDBException e) {
                    throw fail(e);
                }
            });
        });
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
        if (snapshot != null) {
            return withIterator(snapshot, first, last, 0, reader::apply);
        }
        final SkippingCursor.Source source = (start, end, part) -> withIterator(null, start, end, 0, part);
        return withIterator(
                null, first, last, changes.mostSkipped(), cursor -> changes.over(cursor, source, first, last, reader));
    }

    private <T extends @Nullable Object> T withIterator(
            final @Nullable Snapshot snapshot,
            final byte[] first,
            final byte @Nullable [] last,
            final int mostSkipped,
            final Function<NativeCursor, T> reader) {
        final byte[] storedFirst = space.stored(first);
        final byte[] storedEnd = space.end(last);
        try (Slice start = storedFirst.length == 0 ? null : new Slice(storedFirst);
                Slice end = storedEnd == null ? null : new Slice(storedEnd);
                ReadOptions range = Engine.newReading().setMaxSkippableInternalKeys(mostSkipped);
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
        return snapshot != null ? written : changes.iteratorOver(written, range);
    }

    void put(final byte[] key, final byte[] value) {
        set(key, value, mix(mix(StateHash.SEED, key), value));
    }

    void delete(final byte[] key) {
        set(key, null, mix(StateHash.SEED, key));
    }

    private void set(final byte[] key, final byte @Nullable [] value, final long hash) {
        if (writesParts && changes.bytes() > engine.options.writeBufferBytes() / 4) {
            writePart();
        }
        if (!hasSavePoint) {
            hashAtSavePoint = changesHash;
            hasSavePoint = true;
        }
        changesHash += hash;
        try {
            changes.set(key, value);
        } catch (final RocksDBException e) {
            throw fail(e);
        }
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
            store(INCOMPLETE);
        } catch (final RocksDBException e) {
            throw fail(e);
        }
    }

    /** Keeps all changes so far, so that {@link #undoChanges} does not affect them. */
    void keepChanges() {
        if (hasSavePoint) {
            hasSavePoint = false;
            try {
                changes.keep();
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
                changes.undo();
            } catch (final RocksDBException e) {
                throw fail(e);
            }
        }
    }

    void write(final long newIndex, final DirectBuffer record, final int offset, final int length) {
        checkIntact();
        final boolean endsMigration = index == INCOMPLETE;
        records = null;
        try {
            if (!hasRecord) {
                changes.addRecord(newIndex, record, offset, length);
                hasRecord = true;
                if (checkpoint != null) {
                    checkpoint.beforeWrite(changes.bytes());
                }
            }
            final boolean isUrgent = endsMigration || reclaims || handedOver != null || folderWithoutToken != null;
            if (!isUrgent && changes.tryHold(headOf(newIndex))) {
                index = newIndex;
                hasShrunk = false;
            } else {
                store(newIndex);
            }
            hasRecord = false;
            if (endsMigration) {
                // Otherwise, a crash would repeat the whole migration.
                engine.flush(true);
            }
        } catch (final RocksDBException e) {
            throw hasRecord ? failUnlessFull(e) : fail(e);
        }
    }

    private byte[] headOf(final long newIndex) {
        return head.putLong(0, newIndex).putLong(HASH_OFFSET, changesHash).array();
    }

    private void store(final long newIndex) throws RocksDBException {
        if (folderWithoutToken != null && shared != null) {
            shared.claim(space, folderWithoutToken);
            folderWithoutToken = null;
        }
        changes.write(headOf(newIndex), handedOver);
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
        try {
            changes.writeHeld(true);
            records = records != null ? records : new RecordReader(engine, space);
            return records.read(fromIndex);
        } catch (final RocksDBException e) {
            throw fail(e);
        }
    }

    void deleteRecords(final long untilIndexExclusive) {
        checkIntact();
        try {
            records = null;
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
        cancelCheckpoint();
        try {
            if (shared != null) {
                changes.writeHeld(true);
                return copies.beginCheckpoint(this, target);
            }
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

    /** Discards all changes of a group whose stored keys are about to be deleted or replaced. */
    void abandon() {
        changes.close();
    }

    /** Closes the database after its {@link #parallelReads} were closed, and discards unwritten changes. A flush makes the next start faster. */
    void close(final boolean flushes) {
        cancelCheckpoint();
        copies.close();
        try {
            changes.discardBatch();
            if (flushes && failure == null) {
                changes.writeHeld(true);
            }
        } catch (final RocksDBException e) {
            Engine.LOG.log(Level.WARNING, engine.describe(e));
        }
        changes.close();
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
