package io.balsa.kv.store;

import io.balsa.kv.store.page.KeyOrder;
import io.balsa.kv.store.page.ValueChain;
import io.balsa.statemachine.StateHash;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Computes a hash of a store's contents. The hash does not depend on how the contents are distributed over pages.
 *
 * <p>The hash covers the entries in key order. For each entry, it covers key length, key, version, value length and value, in words of
 * eight bytes. Revisions and history are included only if the store has them. So a store without revisions and history has the same hash as
 * in Balsa's first releases.
 *
 * <p>Threading: the tree's thread, which is blocked until the whole store is read.
 */
public final class StoreHash {
    /**
     * Number of bytes of a value that are read at once. It equals the number of value bytes in one page of a {@code ValueChain}, and is a
     * multiple of 8.
     */
    private static final int PART_LENGTH = ValueChain.DATA_LENGTH;

    private final UnsafeBuffer part = new UnsafeBuffer(new byte[PART_LENGTH]);
    private long hash;

    /** Returns the hash of the whole store. */
    public long of(final RevisionStore store) {
        of(store.current());
        if (!store.isPlain()) {
            addWord(store.revision());
            addWord(store.compactedRevision());
            addWord(store.limits().revisions());
            addWord(store.limits().bytes());
            addWord(store.limits().ageMs());
            final TreeCursor cursor = store.current().newCursor();
            for (boolean more = cursor.seek(part, 0, 0); more; more = cursor.next()) {
                addRevisions(cursor.page(), cursor.payload());
            }
            final long ownHash = hash;
            final long leaseHash = of(store.leases().tree());
            addWord(of(store.system()) + leaseHash + ownHash);
            final ChangeLog changes = store.changes();
            for (long place = changes.first(); place != ChangeLog.END; place = changes.next(place)) {
                addChange(changes.pageOf(place), ChangeLog.offsetOf(place));
            }
        }
        return hash;
    }

    /**
     * Adds a change to the hash. The previous value is not hashed, because the store's hash already covered it while it was the current
     * value.
     */
    private void addChange(final DirectBuffer page, final int offset) {
        addWord(ChangeLayout.revision(page, offset));
        addWord(ChangeLayout.flags(page, offset));
        addBytes(page, offset + ChangeLayout.HEADER_LENGTH, ChangeLayout.keyLength(page, offset));
        if (ChangeLayout.has(page, offset, ChangeLayout.HAS_BEFORE)) {
            final int before = ChangeLayout.before(page, offset);
            addWord(LeafEntry.valueLength(page, before));
            addRevisions(page, before);
        }
    }

    private void addRevisions(final DirectBuffer page, final int payload) {
        addWord(LeafEntry.createRevision(page, payload));
        addWord(LeafEntry.modRevision(page, payload));
        addWord(LeafEntry.changeCount(page, payload));
        addWord(LeafEntry.leaseId(page, payload));
    }

    /** Returns the hash of all entries. */
    public long of(final BPlusTree tree) {
        hash = StateHash.SEED;
        final TreeCursor cursor = tree.newCursor();
        for (boolean more = cursor.seek(part, 0, 0); more; more = cursor.next()) {
            addWord(cursor.keyLength());
            addBytes(cursor.keyBuffer(), cursor.keyOffset(), cursor.keyLength());
            addWord(cursor.version());
            addWord(cursor.valueLength());
            addValue(cursor);
        }
        addWord(tree.size());
        return hash;
    }

    private void addValue(final TreeCursor cursor) {
        final int length = cursor.valueLength();
        for (int from = 0; from < length; from += PART_LENGTH) {
            final int partLength = Math.min(PART_LENGTH, length - from);
            cursor.copyValue(from, part, 0, partLength);
            addBytes(part, 0, partLength);
        }
    }

    private void addBytes(final DirectBuffer buffer, final int offset, final int length) {
        hash = mix(hash, buffer, offset, length);
    }

    /** Mixes bytes into a hash, eight at a time. */
    static long mix(final long before, final DirectBuffer buffer, final int offset, final int length) {
        long mixed = before;
        int i = 0;
        for (; i <= length - Long.BYTES; i += Long.BYTES) {
            mixed = StateHash.mix(mixed, buffer.getLong(offset + i, ByteOrder.BIG_ENDIAN));
        }
        return i < length ? StateHash.mix(mixed, KeyOrder.head(buffer, offset + i, length - i)) : mixed;
    }

    private void addWord(final long word) {
        hash = StateHash.mix(hash, word);
    }
}
