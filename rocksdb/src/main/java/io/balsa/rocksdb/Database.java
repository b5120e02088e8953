package io.balsa.rocksdb;

import io.balsa.statemachine.ApplyException;
import io.balsa.statemachine.StateHash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.zip.CRC32C;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;
import org.rocksdb.WriteBatchWithIndex;
import org.rocksdb.WriteOptions;

/**
 * An open database with the changes that are not written yet. The documentation of the package shows its keys.
 *
 * <p>The first error of RocksDB is final: nothing is read or written afterwards. Threading: one thread at a time, except for reads of a snapshot.
 */
final class Database {
    static final byte[] HEAD_KEY = {};

    private static final System.Logger LOG = System.getLogger("io.balsa.rocksdb");
    /** Upper limit of the bytes that a write buffer needs for an entry, besides its key and value. */
    private static final int ENTRY_OVERHEAD_BYTES = 64;
    /** The check for errors of background threads takes a lock of the database, so not every write makes it. */
    private static final int WRITES_PER_CHECK = 64;

    /** The index of a database that contains a part of a migration. */
    private static final long INCOMPLETE = -1;

    private static final int HASH_OFFSET = Long.BYTES;
    private static final int VERSION_OFFSET = HASH_OFFSET + Long.BYTES;

    private final Path folder;
    private final DatabaseOptions options;
    private final RocksDB rocks;
    private final ColumnFamilyHandle ofService;
    private final ColumnFamilyHandle ofNode;
    private final ReadOptions reading;
    private final WriteOptions writing;
    private final WriteBatchWithIndex unwritten;
    private final ParallelReads parallelReads;
    private final CRC32C checksum = new CRC32C();
    private final ByteBuffer head = ByteBuffer.allocate(VERSION_OFFSET + Integer.BYTES);
    private final ByteBuffer recordKey = ByteBuffer.allocateDirect(Long.BYTES);
    private ByteBuffer recordValue = ByteBuffer.allocateDirect(1 << 12);

    private long index;
    private long deletedUntilIndex;
    private long changesHash;
    private long unwrittenBytes;
    private long writes;
    private boolean writesParts;
    private boolean hasSavePoint;
    private long hashAtSavePoint;
    private @Nullable LinkedCheckpoint checkpoint;
    private volatile @Nullable ApplyException failure;

    /** Opens or creates the database, which then owns the options. */
    Database(final Path folder, final DatabaseOptions options) throws IOException {
        this.folder = folder;
        this.options = options;
        final List<ColumnFamilyHandle> families = new ArrayList<>();
        RocksDB opened = null;
        try {
            opened = options.open(folder, families);
            opened.get(families.get(1), HEAD_KEY, head.array());
        } catch (final RocksDBException e) {
            CloseHelper.closeAll(opened, options);
            throw new IOException(describe(e), e);
        }
        rocks = opened;
        ofService = families.get(0);
        ofNode = families.get(1);
        reading = new ReadOptions();
        writing = new WriteOptions().setDisableWAL(true);
        unwritten = new WriteBatchWithIndex(true);
        parallelReads = new ParallelReads(rocks);
        index = head.getLong(0);
        changesHash = head.getLong(HASH_OFFSET);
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
        return unwritten.count() > 0;
    }

    ParallelReads parallelReads() {
        return parallelReads;
    }

    byte @Nullable [] get(final byte[] key) {
        checkIntact();
        try {
            return unwritten.getFromBatchAndDB(rocks, reading, key);
        } catch (final RocksDBException e) {
            throw fail(e);
        }
    }

    byte @Nullable [] get(final Snapshot snapshot, final byte[] key) {
        try (ReadOptions earlier = new ReadOptions().setSnapshot(snapshot)) {
            return rocks.get(earlier, key);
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
        scan(snapshot, from, untilExclusive, limit, (key, value) -> found.add(Map.entry(key, value)));
        return found;
    }

    private void scan(
            final @Nullable Snapshot snapshot,
            final byte[] from,
            final byte @Nullable [] until,
            final long limit,
            final BiConsumer<byte[], byte[]> found) {
        checkIntact();
        if (limit == 0 || (until != null && Arrays.compareUnsigned(from, until) >= 0)) {
            return;
        }
        try (Slice end = until == null ? null : new Slice(until);
                ReadOptions range = end == null ? new ReadOptions() : new ReadOptions().setIterateUpperBound(end);
                RocksIterator keys = snapshot == null
                        ? unwritten.newIteratorWithBase(ofService, rocks.newIterator(range), range)
                        : rocks.newIterator(range.setSnapshot(snapshot))) {
            long count = 0;
            for (keys.seek(from); keys.isValid(); keys.next()) {
                found.accept(keys.key(), keys.value());
                if (++count == limit) {
                    break;
                }
            }
            keys.status();
        } catch (final RocksDBException e) {
            throw fail(e);
        }
    }

    void put(final byte[] key, final byte[] value) {
        beforeChange(mix(mix(StateHash.SEED, key), value), (long) key.length + value.length);
        try {
            unwritten.put(key, value);
        } catch (final RocksDBException e) {
            throw fail(e);
        }
    }

    void delete(final byte[] key) {
        beforeChange(mix(StateHash.SEED, key), key.length);
        try {
            unwritten.delete(key);
        } catch (final RocksDBException e) {
            throw fail(e);
        }
    }

    private void beforeChange(final long hash, final long lengthBytes) {
        if (writesParts && unwrittenBytes > options.writeBufferBytes() / 4) {
            writePart();
        }
        if (!hasSavePoint) {
            unwritten.setSavePoint();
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
            checkBackground(rocks);
            writeWithHead(INCOMPLETE);
        } catch (final RocksDBException e) {
            throw fail(e);
        }
    }

    /** Keeps all changes so far, so that {@link #undoChanges} does not affect them. */
    void keepChanges() {
        if (hasSavePoint) {
            hasSavePoint = false;
            try {
                unwritten.popSavePoint();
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
                unwritten.rollbackToSavePoint();
            } catch (final RocksDBException e) {
                throw fail(e);
            }
        }
    }

    void write(final long newIndex, final DirectBuffer record, final int offset, final int length) {
        checkIntact();
        if (recordValue.capacity() < length) {
            recordValue = ByteBuffer.allocateDirect(Math.max(length, 2 * recordValue.capacity()));
        }
        record.getBytes(offset, recordValue.clear(), length);
        if (checkpoint != null) {
            checkpoint.beforeWrite(unwrittenBytes + length + 2 * ENTRY_OVERHEAD_BYTES);
        }
        try {
            if (++writes % WRITES_PER_CHECK == 0) {
                checkBackground(rocks);
            }
            unwritten.put(ofNode, recordKey.clear().putLong(0, newIndex), recordValue.flip());
            final boolean endsMigration = index == INCOMPLETE;
            writeWithHead(newIndex);
            if (endsMigration) {
                // Otherwise, a crash would repeat the whole migration.
                flush(true);
            }
        } catch (final RocksDBException e) {
            throw fail(e);
        }
    }

    private void writeWithHead(final long newIndex) throws RocksDBException {
        unwritten.put(
                ofNode,
                HEAD_KEY,
                head.putLong(0, newIndex).putLong(HASH_OFFSET, changesHash).array());
        rocks.write(writing, unwritten);
        unwritten.clear();
        unwrittenBytes = 0;
        index = newIndex;
    }

    byte @Nullable [] readRecord(final long fromIndex) {
        try (RocksIterator records = rocks.newIterator(ofNode)) {
            records.seek(keyOf(fromIndex));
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
                rocks.deleteRange(ofNode, writing, keyOf(deletedUntilIndex), keyOf(untilIndexExclusive));
                deletedUntilIndex = untilIndexExclusive;
            }
        } catch (final RocksDBException e) {
            throw fail(e);
        }
    }

    LinkedCheckpoint beginCheckpoint(final Path target) {
        checkIntact();
        cancelCheckpoint();
        try {
            flush(false);
        } catch (final RocksDBException e) {
            throw fail(e);
        }
        checkpoint = new LinkedCheckpoint(rocks, ofNode, index, folder, target, options.writeBufferBytes() / 2);
        return checkpoint;
    }

    /** Returns a hash of all keys and values. */
    long contentHash() {
        final long[] hash = {StateHash.SEED};
        scan(null, new byte[0], null, Long.MAX_VALUE, (key, value) -> hash[0] = mix(mix(hash[0], key), value));
        return hash[0];
    }

    void checkIntact() {
        if (failure != null) {
            throw failure;
        }
    }

    /** After a compaction has failed on a full disk, RocksDB accepts writes for a while, and then blocks them without an error. */
    static void checkBackground(final RocksDB rocks) throws RocksDBException {
        if (rocks.getLongProperty("rocksdb.background-errors") > 0) {
            throw new RocksDBException("a flush or a compaction failed, see the file LOG");
        }
    }

    /** Closes the database after its {@link #parallelReads} were closed, and discards unwritten changes. A flush makes the next start faster. */
    void close(final boolean flushes) {
        cancelCheckpoint();
        try {
            if (flushes && failure == null) {
                flush(true);
            }
        } catch (final RocksDBException e) {
            LOG.log(System.Logger.Level.WARNING, describe(e));
        } finally {
            CloseHelper.closeAll(unwritten, reading, writing, rocks, options);
        }
    }

    private void cancelCheckpoint() {
        if (checkpoint != null) {
            checkpoint.cancel();
        }
    }

    private void flush(final boolean waits) throws RocksDBException {
        try (FlushOptions flush = new FlushOptions().setWaitForFlush(waits).setAllowWriteStall(true)) {
            rocks.flush(flush, List.of(ofService, ofNode));
        }
    }

    private long mix(final long hash, final byte[] bytes) {
        checksum.reset();
        checksum.update(Objects.requireNonNull(bytes, "a key or a value is null"));
        return StateHash.mix(hash, ((long) bytes.length << Integer.SIZE) | checksum.getValue());
    }

    private ApplyException fail(final RocksDBException cause) {
        failure = new ApplyException(
                describe(cause) + "; free or repair the disk, and restart the node."
                        + " If a file is damaged, replace this node",
                cause);
        return failure;
    }

    private String describe(final RocksDBException cause) {
        return "RocksDB failed: folder=" + folder + ", cause=" + cause.getMessage();
    }

    private static byte[] keyOf(final long index) {
        return ByteBuffer.allocate(Long.BYTES).putLong(index).array();
    }
}
