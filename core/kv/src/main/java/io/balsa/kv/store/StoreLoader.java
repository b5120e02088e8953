package io.balsa.kv.store;

import static io.balsa.kv.store.page.PageArena.NO_PAGE;

import io.balsa.kv.store.page.ValueChain;
import io.balsa.snapshot.SnapshotSource;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Loads a snapshot into an empty store. {@link SnapshotLayout} defines its format.
 *
 * <p>Threading: exclusive access to the store. Errors: {@link IllegalStateException} when the data is not a valid snapshot of a store.
 */
public final class StoreLoader {
    private static final int PART_LENGTH = StoreSnapshot.PIECE_LENGTH;

    private final SnapshotSource source;
    private final RevisionStore store;
    private final int maxKeyLength;
    private final int maxValueLength;
    private final UnsafeBuffer fields = new UnsafeBuffer(new byte[SnapshotLayout.HEADER_LENGTH]);
    private final UnsafeBuffer value = new UnsafeBuffer(new byte[PART_LENGTH]);
    /** Buffer for one key, followed by its {@link LeafEntry}. */
    private final UnsafeBuffer cell = new UnsafeBuffer(
            new byte[BPlusTree.MAX_KEY_LENGTH + LeafEntry.HEADER_LENGTH + LeafEntry.MAX_INLINE_LENGTH]);

    private final EntryHead head = new EntryHead();

    private StoreLoader(
            final SnapshotSource source, final RevisionStore store, final int maxKeyLength, final int maxValueLength) {
        this.source = source;
        this.store = store;
        this.maxKeyLength = maxKeyLength;
        this.maxValueLength = maxValueLength;
    }

    /** Loads all bytes of the source. */
    public static void load(
            final SnapshotSource source, final RevisionStore store, final int maxKeyLength, final int maxValueLength) {
        new StoreLoader(source, store, maxKeyLength, maxValueLength).load();
        require(source.remaining() == 0, "bytes after the last entry", source.remaining());
    }

    private void load() {
        source.read(fields, 0, SnapshotLayout.PLAIN_HEADER_LENGTH);
        final int format = SnapshotLayout.format(fields);
        final long recordCount = SnapshotLayout.recordCount(fields);
        require(format == SnapshotLayout.PLAIN || format == SnapshotLayout.WITH_HISTORY, "format", format);
        if (format == SnapshotLayout.PLAIN) {
            loadRecords(recordCount, store.current(), true);
            return;
        }
        source.read(
                fields,
                SnapshotLayout.PLAIN_HEADER_LENGTH,
                SnapshotLayout.HEADER_LENGTH - SnapshotLayout.PLAIN_HEADER_LENGTH);
        final long leaseCount = SnapshotLayout.leaseCount(fields);
        final long systemCount = SnapshotLayout.systemCount(fields);
        final long pageCount = SnapshotLayout.pageCount(fields);
        store.restore(
                SnapshotLayout.revision(fields),
                SnapshotLayout.compactedRevision(fields),
                SnapshotLayout.firstRecorded(fields),
                SnapshotLayout.limits(fields));
        loadRecords(recordCount, store.current(), false);
        loadRecords(leaseCount, store.leases().tree(), true);
        loadRecords(systemCount, store.system(), true);
        for (long i = 0; i < pageCount; i++) {
            loadPage();
        }
    }

    private void loadRecords(final long count, final BPlusTree tree, final boolean isPlain) {
        for (long i = 0; i < count; i++) {
            loadRecord(tree, isPlain);
        }
        require(tree.size() == count, "entryCount", count);
    }

    private void loadRecord(final BPlusTree tree, final boolean isPlain) {
        if (isPlain) {
            source.read(fields, 0, SnapshotLayout.PLAIN_RECORD_LENGTH);
            head.first(SnapshotLayout.version(fields, 0));
        } else {
            source.read(fields, 0, SnapshotLayout.RECORD_LENGTH);
            SnapshotLayout.readEntry(fields, 0, head);
        }
        final int keyLength = readKey(0);
        final int valueLength = valueLength(0);
        require(head.version > BPlusTree.NO_VERSION, "version", head.version);
        int length = Math.min(valueLength, PART_LENGTH);
        source.read(value, 0, length);
        tree.seek(cell, 0, keyLength);
        tree.set(cell, 0, keyLength, value, 0, length, head);
        for (int done = length; done < valueLength; done += length) {
            length = Math.min(valueLength - done, PART_LENGTH);
            source.read(value, 0, length);
            tree.seek(cell, 0, keyLength);
            tree.extend(cell, 0, keyLength, value, 0, length, head);
        }
        store.leases().move(cell, 0, keyLength, 0, head.leaseId);
    }

    private void loadPage() {
        source.read(fields, 0, SnapshotLayout.PAGE_HEADER_LENGTH);
        final int changeCount = SnapshotLayout.changeCount(fields);
        final long timeMs = SnapshotLayout.timeMs(fields);
        store.changes().openPage();
        for (int i = 0; i < changeCount; i++) {
            loadChange(timeMs);
        }
    }

    private void loadChange(final long timeMs) {
        source.read(fields, 0, SnapshotLayout.CHANGE_LENGTH);
        final int record = SnapshotLayout.CHANGE_LENGTH - SnapshotLayout.RECORD_LENGTH;
        final int flags = SnapshotLayout.changeFlags(fields, 0);
        final int keyLength = readKey(record);
        final int valueLength = valueLength(record);
        final boolean sharesValue = (flags & ChangeLayout.SHARES_VALUE) != 0;
        int entryLength = 0;
        int chain = NO_PAGE;
        if ((flags & ChangeLayout.HAS_BEFORE) != 0) {
            SnapshotLayout.readEntry(fields, record, head);
            if (sharesValue) {
                chain = ChangeLog.UNKNOWN_CHAIN;
            } else if (LeafEntry.isInline(keyLength, valueLength)) {
                source.read(cell, keyLength + LeafEntry.HEADER_LENGTH, valueLength);
            } else {
                chain = loadChain(valueLength);
            }
            LeafEntry.put(cell, keyLength, head, valueLength, chain);
            entryLength = LeafEntry.length(cell, keyLength);
        }
        final boolean ownsValue = chain != NO_PAGE && !sharesValue;
        store.restoreChange(
                SnapshotLayout.changeRevision(fields, 0),
                timeMs,
                flags,
                cell,
                keyLength,
                entryLength,
                ownsValue ? valueLength : 0);
    }

    private int loadChain(final int valueLength) {
        final ValueChain values = store.memory().values();
        final int chain = values.create();
        for (int done = 0; done < valueLength; ) {
            final int length = Math.min(valueLength - done, PART_LENGTH);
            source.read(value, 0, length);
            values.append(chain, done, value, 0, length);
            done += length;
        }
        return chain;
    }

    /** Reads the key into {@link #cell}, and returns its length. */
    private int readKey(final int record) {
        final int keyLength = SnapshotLayout.keyLength(fields, record);
        require(keyLength >= 0 && keyLength <= maxKeyLength, "keyLength", keyLength);
        source.read(cell, 0, keyLength);
        return keyLength;
    }

    private int valueLength(final int record) {
        final int valueLength = SnapshotLayout.valueLength(fields, record);
        require(valueLength >= 0 && valueLength <= maxValueLength, "valueLength", valueLength);
        return valueLength;
    }

    private static void require(final boolean holds, final String field, final long found) {
        if (!holds) {
            throw new IllegalStateException("the snapshot of the store cannot be read: " + field + "=" + found
                    + "; load it with the version of Balsa that wrote it");
        }
    }
}
