package io.balsa.kv.store;

import io.balsa.kv.history.HistoryLimits;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Fills an empty store with the changes of another store, and keeps their revisions. The store then keeps its whole history. The version of
 * a key is the revision of its last change, so the log must continue at a higher index.
 *
 * <p>Up to the compacted revision, the other store may have discarded changes. After it, they must be complete.
 *
 * <p>Threading: exclusive access to the store. Errors: {@link IllegalArgumentException} if a change is missing.
 */
public final class StoreImport {
    private final RevisionStore store;
    private final BPlusTree tree;
    private final long compactedRevision;
    private long revision;

    /** @param compactedRevision see {@link RevisionStore#compactedRevision} */
    public StoreImport(final RevisionStore store, final long compactedRevision) {
        this.store = store;
        this.compactedRevision = compactedRevision;
        tree = store.current();
    }

    /** Sets the revision of the following changes. It must not decrease. */
    public void moveTo(final long next) {
        if (next < Math.max(revision, RevisionStore.FIRST_REVISION) || next > newest() + 1) {
            throw new IllegalArgumentException("the history has a gap: revision=" + next + ", previous=" + newest());
        }
        if (next > revision) {
            revision = next;
            endAt(next - 1, next < compactedRevision ? HistoryLimits.NOTHING : HistoryLimits.EVERYTHING);
            store.begin(0);
        }
    }

    /** Adds a put. The numbers describe the key after the put. */
    public void put(
            final byte[] key,
            final byte[] value,
            final long createRevision,
            final long changeCount,
            final long leaseId) {
        final UnsafeBuffer name = new UnsafeBuffer(key);
        final boolean follows = tree.seek(name, 0, key.length)
                ? createRevision == LeafEntry.createRevision(tree.page(), tree.payload())
                        && changeCount == LeafEntry.changeCount(tree.page(), tree.payload()) + 1
                : createRevision == revision && changeCount == 1;
        if (!follows) {
            addPredecessor(name, createRevision, changeCount - 1);
        }
        store.put(name, 0, key.length, new UnsafeBuffer(value), 0, value.length, revision, leaseId);
    }

    /** Adds a delete. */
    public void delete(final byte[] key) {
        final UnsafeBuffer name = new UnsafeBuffer(key);
        if (!tree.seek(name, 0, key.length)) {
            addPredecessor(name, RevisionStore.FIRST_REVISION, 1);
        }
        store.remove(name, 0, key.length);
    }

    /** Ends the import. */
    public void finish() {
        endAt(newest(), HistoryLimits.EVERYTHING);
    }

    /** Adds a record in place of a compacted one, so that the next change continues its numbers. No read can see this record. */
    private void addPredecessor(final UnsafeBuffer key, final long createRevision, final long changeCount) {
        if (revision > compactedRevision) {
            throw new IllegalArgumentException(
                    "a change does not follow the previous change of its key: revision=" + revision);
        }
        if (tree.seek(key, 0, key.capacity())) {
            store.leases().move(key, 0, key.capacity(), LeafEntry.leaseId(tree.page(), tree.payload()), 0);
            tree.remove();
            tree.seek(key, 0, key.capacity());
        }
        final EntryHead head = new EntryHead().first(revision);
        head.createRevision = createRevision;
        head.changeCount = changeCount;
        tree.set(key, 0, key.capacity(), key, 0, 0, head);
    }

    private long newest() {
        return Math.max(revision, firstRecorded());
    }

    private long firstRecorded() {
        return Math.max(compactedRevision, RevisionStore.FIRST_REVISION);
    }

    private void endAt(final long last, final HistoryLimits limits) {
        store.end();
        store.restore(last, compactedRevision, firstRecorded(), limits);
    }
}
