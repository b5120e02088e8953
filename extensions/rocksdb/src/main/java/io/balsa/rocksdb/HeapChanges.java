package io.balsa.rocksdb;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/**
 * The changes of a group in a {@link SharedDatabase}. It <em>holds</em> whole batches on the heap, and writes many of them as one, in the order
 * of their keys. A key that changes often is then written once, and one that is put and deleted meanwhile is not written at all. A crash loses
 * the held batches, as it loses RocksDB's write buffers, and the node applies them again from its log.
 */
final class HeapChanges implements Changes {
    /** A write of this many rows delays the next command by about two milliseconds. */
    private static final int MOST_ROWS = 1024;

    private static final long MOST_BYTES = 512 << 10;

    /** @param wasPut whether the key was put since the last write. It may then never have been written */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Row(byte @Nullable [] value, boolean wasPut) {}

    private static final Row DELETED = new Row(null, false);
    private static final Row PUT_AND_DELETED = new Row(null, true);

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Step(byte[] key, @Nullable Row before) {}

    private final Engine engine;
    private final KeySpace space;
    private final HostHeap heap;
    private final NavigableMap<byte[], Row> rows = new TreeMap<>(Arrays::compareUnsigned);
    private List<Map.Entry<byte[], byte[]>> records = new ArrayList<>();

    /** The changes of the batch that has not ended, so that they can be undone. */
    private List<Step> steps = new ArrayList<>();

    private int keptSteps;
    private int heldRecords;

    /** The head after the last held batch, or null if none is held. */
    private byte @Nullable [] heldHead;

    private boolean slowsCursors;
    private long bytes;

    /** The part of the bytes that the host has counted. */
    private long heldBytes;

    /** Names the rows of this state in the cache. A new name discards them. */
    private long owner;

    HeapChanges(final Engine engine, final KeySpace space, final HostHeap heap) {
        this.engine = engine;
        this.space = space;
        this.heap = heap;
        owner = heap.cache.newOwner();
    }

    @Override
    public byte @Nullable [] get(final byte[] key) throws RocksDBException {
        return get(key, null);
    }

    /** @param walk may find the key among the written ones, without a lookup */
    byte @Nullable [] get(final byte[] key, final @Nullable KeyWalk walk) throws RocksDBException {
        final Row row = rows.get(key);
        if (row != null) {
            return row.value == null ? null : row.value.clone();
        }
        final boolean isReached = walk != null && walk.tryReach(key);
        final byte[] cached = isReached ? null : heap.cache.get(owner, key);
        if (cached != null) {
            return RowCache.isAbsent(cached) ? null : cached;
        }
        final byte[] stored =
                walk != null && isReached ? walk.value() : engine.rocks.get(engine.reading, space.stored(key));
        heap.cache.put(owner, key, stored, true);
        return stored;
    }

    @Override
    public int mostSkipped() {
        return SkippingCursor.MOST_SKIPPED;
    }

    @Override
    public RocksIterator iteratorOver(final RocksIterator written, final ReadOptions range) {
        return written;
    }

    @Override
    public <T extends @Nullable Object> T over(
            final NativeCursor cursor,
            final SkippingCursor.Source source,
            final byte[] from,
            final byte @Nullable [] until,
            final Function<Cursor, T> reader) {
        final NavigableMap<byte[], Row> inside =
                until == null ? rows.tailMap(from, true) : rows.subMap(from, true, until, false);
        final Cursor written = new SkippingCursor(cursor, source, heap.emptySpans, space, from, until);
        if (inside.isEmpty()) {
            return reader.apply(written);
        }
        final MergedCursor merged = new MergedCursor(written, cursor, inside);
        final T result = reader.apply(merged);
        slowsCursors |= merged.passedDeletions() > SkippingCursor.MOST_SKIPPED;
        return result;
    }

    @Override
    public boolean slowsCursors() {
        return slowsCursors;
    }

    @Override
    public void set(final byte[] key, final byte @Nullable [] value) {
        final byte[] copy = key.clone();
        final Row before = replace(copy, value == null ? DELETED : new Row(value.clone(), true));
        steps.add(new Step(copy, before));
        if (value == null && before != null && before.wasPut) {
            replace(copy, PUT_AND_DELETED);
        }
    }

    private @Nullable Row replace(final byte[] key, final @Nullable Row row) {
        final Row before = row == null ? rows.remove(key) : rows.put(key, row);
        bytes += lengthOf(key, row) - lengthOf(key, before);
        return before;
    }

    private static long lengthOf(final byte[] key, final @Nullable Row row) {
        return row == null ? 0 : 2L * ENTRY_OVERHEAD_BYTES + key.length + (row.value == null ? 0 : row.value.length);
    }

    @Override
    public void keep() {
        keptSteps = steps.size();
    }

    @Override
    public void undo() {
        while (steps.size() > keptSteps) {
            final Step step = steps.remove(steps.size() - 1);
            replace(step.key, step.before);
        }
    }

    @Override
    public void addRecord(final long index, final DirectBuffer record, final int offset, final int length) {
        final byte[] copy = new byte[length];
        record.getBytes(offset, copy);
        records.add(Map.entry(space.ofRecord(index), copy));
        bytes += 2L * ENTRY_OVERHEAD_BYTES + length;
    }

    @Override
    public boolean isEmpty() {
        return rows.isEmpty();
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public boolean tryHold(final byte[] head) {
        if (rows.size() + records.size() >= MOST_ROWS
                || bytes >= MOST_BYTES
                || engine.lacksRoom()
                || !heap.tryTake(bytes - heldBytes)) {
            return false;
        }
        heldBytes = bytes;
        heldHead = head.clone();
        heldRecords = records.size();
        steps = new ArrayList<>();
        keptSteps = 0;
        return true;
    }

    @Override
    public void write(final byte[] head, final GroupCopies.@Nullable Range handedOver) throws RocksDBException {
        write(head, handedOver, true);
    }

    @Override
    public void writeHeld(final boolean waits) throws RocksDBException {
        if (heldHead != null && steps.isEmpty() && records.size() == heldRecords) {
            write(heldHead, null, waits);
        }
    }

    private void write(final byte[] head, final GroupCopies.@Nullable Range handedOver, final boolean waits)
            throws RocksDBException {
        try (WriteBatch batch = new WriteBatch(Math.toIntExact(Math.min(bytes, MOST_BYTES)))) {
            for (final Map.Entry<byte[], Row> entry : rows.entrySet()) {
                final byte[] key = space.stored(entry.getKey());
                final Row row = entry.getValue();
                if (row.value != null) {
                    batch.put(key, row.value);
                } else if (!row.wasPut || engine.rocks.keyMayExist(engine.reading, key, null)) {
                    batch.delete(key);
                }
            }
            for (final Map.Entry<byte[], byte[]> record : records) {
                batch.put(engine.ofNode, record.getKey(), record.getValue());
            }
            batch.put(engine.ofNode, space.first(), head);
            if (handedOver != null) {
                for (final GroupCopies.Span span : handedOver.spans()) {
                    batch.deleteRange(space.stored(span.from()), space.end(span.untilExclusive()));
                }
            }
            if (waits) {
                engine.awaitBuffer(bytes);
                engine.write(options -> engine.rocks.write(options, batch));
            } else if (!engine.tryWrite(options -> engine.rocks.write(options, batch))) {
                return;
            }
        }
        if (handedOver == null) {
            rows.forEach((key, row) -> {
                heap.cache.put(owner, key, row.value, false);
                heap.emptySpans.onWrite(space.stored(key), row.value == null);
            });
        } else {
            forgetWritten();
        }
        clear();
    }

    @Override
    public void discardBatch() {
        keptSteps = 0;
        undo();
        records.subList(heldRecords, records.size()).clear();
        bytes = heldBytes;
    }

    @Override
    public void close() {
        clear();
        forgetWritten();
    }

    private void forgetWritten() {
        owner = heap.cache.newOwner();
        heap.emptySpans.remove(space.first(), space.afterLast());
    }

    /** An idle group keeps no large list. */
    private void clear() {
        heap.release(heldBytes);
        rows.clear();
        records = new ArrayList<>();
        steps = new ArrayList<>();
        keptSteps = 0;
        heldRecords = 0;
        heldHead = null;
        slowsCursors = false;
        bytes = 0;
        heldBytes = 0;
    }
}
