package io.balsa.rocksdb;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactionStyle;
import org.rocksdb.Range;
import org.rocksdb.RocksDBException;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;

/**
 * Frees the disk space of the key ranges that groups have deleted. RocksDB itself does that only when further writes cause a compaction, and
 * a full disk gets no writes. A <em>mark</em> among the records of a group keeps this task across a restart.
 *
 * <p>A compaction that runs out of space could pause all groups. So it is cancelled when it has used half of the free space.
 *
 * <p>Threading: any thread that is a user of the engine.
 */
final class Reclaimer {
    /** In place of the index of a record, this names the mark. It sorts after all records. */
    private static final long MARK = -1;

    private static final long MANIFEST_BYTES = 1 << 20;
    /** More than twice of what a disk writes between two checks of the free space. */
    private static final long LEAST_FREE_BYTES = 16 << 20;

    private static final long CHECK_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final Engine engine;
    private final LongSupplier freeBytes;
    private final Executor watcher;
    /** The sequence number of RocksDB after the last deletion of each marked group. */
    private final NavigableMap<KeySpace, Long> marked = new TreeMap<>(Comparator.comparingInt(KeySpace::groupId));

    private volatile boolean isStopped;

    /** @param watcher provides a second thread during a compaction */
    Reclaimer(final Engine engine, final LongSupplier freeBytes, final Executor watcher) {
        this.engine = engine;
        this.freeBytes = freeBytes;
        this.watcher = watcher;
    }

    /**
     * Deletes the tables that contain only this group, which needs almost no space. After a crash, the group may have any part of its keys, so
     * it must be gone for good. Delete its range afterwards: the tables may have hidden older keys.
     */
    void dropTables(final KeySpace keys) throws RocksDBException {
        // The next start deletes such remains only if the tables know the group.
        if (freeBytes.getAsLong() >= MANIFEST_BYTES && engine.flushedIndex(keys) != 0) {
            engine.rocks.deleteFilesInRanges(engine.ofService, List.of(keys.first(), keys.afterLast()), false);
        }
    }

    /** Called after a group has deleted a range. */
    synchronized void mark(final KeySpace keys) throws RocksDBException {
        if (usedBytes(engine.ofService, keys.first(), keys.afterLast())
                        + usedBytes(engine.ofNode, keys.first(), keys.afterLast())
                > 0) {
            marked.put(keys, engine.rocks.getLatestSequenceNumber());
            try {
                engine.write(options -> engine.rocks.put(engine.ofNode, options, keys.ofRecord(MARK), new byte[0]));
            } catch (final RocksDBException e) {
                // The deletion is written, so it must not fail. Only a restart would forget the mark.
                if (!Engine.isNoRoom(e)) {
                    throw e;
                }
            }
        }
    }

    synchronized void recoverMark(final KeySpace keys) throws RocksDBException {
        if (engine.rocks.get(engine.ofNode, keys.ofRecord(MARK)) != null) {
            marked.put(keys, 0L);
        }
    }

    /** Returns false if a group has to wait for more free space. */
    boolean compactMarked() throws RocksDBException {
        boolean hadRoom = true;
        final NavigableMap<KeySpace, Long> due = dueMarks();
        while (!due.isEmpty() && !isStopped) {
            final NavigableMap<KeySpace, Long> near = firstNeighbours(due);
            final byte[] from = near.firstKey().first();
            final byte[] until = near.lastKey().afterLast();
            if (tryCompact(engine.ofService, from, until) && tryCompact(engine.ofNode, from, until)) {
                unmark(near);
            } else {
                hadRoom = false;
            }
            near.clear();
        }
        return hadRoom || isStopped;
    }

    /** A compaction keeps the keys that an older view can see, even if that view belongs to another group. */
    private synchronized NavigableMap<KeySpace, Long> dueMarks() throws RocksDBException {
        final long oldestView = engine.rocks.getLongProperty("rocksdb.oldest-snapshot-sequence");
        final NavigableMap<KeySpace, Long> due = new TreeMap<>(marked);
        due.values().removeIf(sequence -> oldestView != 0 && oldestView < sequence);
        return due;
    }

    /** Groups that may share a table are compacted together. Otherwise each of them would rewrite it. */
    private NavigableMap<KeySpace, Long> firstNeighbours(final NavigableMap<KeySpace, Long> due) {
        final long tableBytes = engine.options.ofTables().targetFileSizeBase();
        KeySpace last = due.firstKey();
        for (final KeySpace next : due.tailMap(last, false).keySet()) {
            if (usedBytes(engine.ofService, last.afterLast(), next.first()) > tableBytes) {
                break;
            }
            last = next;
        }
        return due.headMap(last, true);
    }

    private synchronized void unmark(final Map<KeySpace, Long> compacted) throws RocksDBException {
        for (final Map.Entry<KeySpace, Long> mark : compacted.entrySet()) {
            if (marked.remove(mark.getKey(), mark.getValue())) {
                engine.write(options -> engine.rocks.delete(
                        engine.ofNode, options, mark.getKey().ofRecord(MARK)));
            }
        }
    }

    private boolean tryCompact(final ColumnFamilyHandle family, final byte[] from, final byte[] until)
            throws RocksDBException {
        // A universal compaction rewrites the whole column family.
        final boolean rewritesAll = family.equals(engine.ofService)
                && engine.options.ofTables().compactionStyle() == CompactionStyle.UNIVERSAL;
        if (usedBytes(family, from, until)
                <= (rewritesAll ? engine.rocks.getLongProperty("rocksdb.live-sst-files-size") / 10 : 0)) {
            return true;
        }
        // The compaction begins with a flush, which cannot be cancelled.
        final long spareBytes =
                freeBytes.getAsLong() - engine.rocks.getAggregatedLongProperty("rocksdb.cur-size-all-mem-tables");
        if (spareBytes < LEAST_FREE_BYTES) {
            return false;
        }
        try (CompactRangeOptions options = new CompactRangeOptions()) {
            options.setExclusiveManualCompaction(false).setAllowWriteStall(true).setCanceled(false);
            final CompletableFuture<Void> watch =
                    CompletableFuture.runAsync(() -> cancelBelow(spareBytes / 2, options), watcher);
            try {
                engine.rocks.compactRange(family, from, until, options);
                return true;
            } catch (final RocksDBException e) {
                if (!options.canceled()) {
                    throw e;
                }
                return false;
            } finally {
                options.setCanceled(true);
                watch.join();
            }
        }
    }

    private void cancelBelow(final long leastFreeBytes, final CompactRangeOptions options) {
        while (!options.canceled() && !isStopped && freeBytes.getAsLong() >= leastFreeBytes) {
            LockSupport.parkNanos(CHECK_NS);
        }
        options.setCanceled(true);
    }

    private long usedBytes(final ColumnFamilyHandle family, final byte[] from, final byte[] until) {
        try (Slice first = new Slice(from);
                Slice end = new Slice(until)) {
            final List<Range> range = List.of(new Range(first, end));
            // Each new group has its token in a write buffer, which is no reason for a compaction.
            return engine.rocks.getApproximateSizes(family, range, SizeApproximationFlag.INCLUDE_FILES)[0]
                    + (family.equals(engine.ofService)
                            ? engine.rocks.getApproximateMemTableStats(family, range.get(0)).size
                            : 0);
        }
    }

    /** Cancels the running compaction, and starts no other. The marks stay. */
    void stop() {
        isStopped = true;
    }
}
