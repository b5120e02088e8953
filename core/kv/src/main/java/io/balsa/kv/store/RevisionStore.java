package io.balsa.kv.store;

import static io.balsa.kv.store.page.PageArena.NO_PAGE;

import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.store.page.FrozenMemory;
import io.balsa.kv.store.page.StorePages;
import io.balsa.kv.store.page.Summary;
import io.balsa.statemachine.StateHash;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * An ordered off-heap map that keeps a history of its contents.
 *
 * <p>Each transaction that changes something has a revision, one higher than the previous one. {@link #begin} starts a transaction and
 * {@link #end} ends it. The current records are in one tree. The record that a change replaces goes into the {@link ChangeLog}, where
 * {@link RecordCursor} finds it. If the replaced value is large, it is not copied: the change becomes the owner of the value's pages.
 *
 * <p>A change that is made without {@link #begin} belongs to {@link #FIRST_REVISION} and is not recorded in the history. A store without
 * history forgets each revision as soon as there is a newer one.
 *
 * <p>Threading: one thread; another one may read a {@link FrozenStore}. Ownership: buffers are borrowed for the call. Errors: the same as
 * for {@link BPlusTree}.
 */
public final class RevisionStore implements AutoCloseable {
    /** Revision of a new store. */
    public static final long FIRST_REVISION = 1;
    /** Result of {@link #compactedRevision} if no revision was ever discarded. */
    public static final long NEVER_COMPACTED = -1;

    private static final int NO_ENTRY = -1;
    private static final UnsafeBuffer EMPTY = new UnsafeBuffer(new byte[0]);

    private final StorePages memory = new StorePages();
    private final BPlusTree current = new BPlusTree(memory);
    private final SampleHash sample = new SampleHash(current);
    private final BPlusTree deleted = new BPlusTree(memory);
    private final LeaseTable leases = new LeaseTable(memory);
    private final BPlusTree system = new BPlusTree(memory);
    private final ChangeLog changes = new ChangeLog(memory.pages());
    private final KeptHistory history = new KeptHistory(memory, changes, deleted);
    private final Visits visits = new Visits();
    private final EntryHead head = new EntryHead();
    private final UnsafeBuffer removedKey = new UnsafeBuffer(new byte[BPlusTree.MAX_KEY_LENGTH]);

    private long revision = FIRST_REVISION;
    private long versionOffset;
    private long timeMs;
    private boolean isOpen;
    /** Whether the changes of the current transaction go into the history. */
    private boolean isRecorded;

    private boolean hasChanged;
    /** The value of {@link ChangeLog#pagesSoFar} when the current transaction started. */
    private long pagesBefore;

    /** Returns the tree of the current records. The caller may only read it. */
    public BPlusTree current() {
        return current;
    }

    /** Returns the revision of the newest change, even if its transaction has not ended yet. */
    public long revision() {
        return hasChanged ? revision + 1 : revision;
    }

    /** Returns the oldest revision that can still be read, or {@link #NEVER_COMPACTED}. */
    public long compactedRevision() {
        return history.compactedRevision();
    }

    /** Returns the oldest complete revision in the history. The history also contains all changes of later revisions. */
    public long firstRecorded() {
        return history.firstRecorded();
    }

    /**
     * Returns the oldest revision at which a {@link ChangeCursor} can start without missing a change. This revision can differ between
     * replicas.
     */
    public long firstUnreleased() {
        return history.firstUnreleased();
    }

    /**
     * Delays the release of compacted changes. A compacted change stays in memory until the total length of all later changes reaches
     * {@code bytes}. The default is 0.
     */
    public void delayRelease(final LongSupplier bytes) {
        history.delayRelease(bytes);
    }

    /** Returns the system map, which contains the store's internal data, such as users. */
    public BPlusTree system() {
        return system;
    }

    /** Returns the leases. */
    public LeaseTable leases() {
        return leases;
    }

    /** Returns how much history the store keeps. */
    public HistoryLimits limits() {
        return history.limits();
    }

    /** Returns a cursor over the current records. */
    public RecordCursor newCursor() {
        return new RecordCursor(current, deleted, changes, visits);
    }

    /** Returns the counter for the work of all cursors. */
    public Visits visits() {
        return visits;
    }

    /** Estimates the visits that later changes add to a read at a revision. The result is the same on all replicas. */
    public long visitsSince(final long atRevision) {
        return changes.mostChangesFrom(changes.find(atRevision + 1)) * RecordCursor.HISTORY_VISITS;
    }

    /**
     * Returns the summary of the current records in a range. It is valid until the next read or change.
     *
     * @param isExact false to accept bounds that are too wide, and that differ between replicas; this is faster after many deletes
     */
    public Summary summarize(final Selection range, final boolean isExact) {
        return current.summaries().of(current.balance().root(), range, isExact, visits);
    }

    /**
     * Keeps further changes in memory for a while, so that a read can continue at its revision, see {@link #firstUnreleased}. An open
     * transaction must not have changed anything yet.
     */
    public void holdChanges() {
        history.hold();
        isRecorded = isOpen;
    }

    /** Returns the part of {@link #usedBytes} that belongs to forgotten changes. The store releases it when it needs the memory. */
    public long forgottenBytes() {
        return changes.forgottenMemory();
    }

    /**
     * Makes a cursor show the records as they were at a revision.
     *
     * @param atRevision the revision, from {@link #compactedRevision} to {@link #revision}
     */
    public void show(final RecordCursor cursor, final long atRevision) {
        cursor.showBefore(atRevision >= revision() ? ChangeLog.END : changes.find(atRevision + 1), atRevision);
    }

    /**
     * Makes a cursor show the records as they were between two changes of a transaction.
     *
     * @param atRevision revision of the transaction, from {@link #firstRecorded} to {@link #revision}
     * @param changeCount the cursor shows the state after this many changes of the transaction
     */
    public void showInside(final RecordCursor cursor, final long atRevision, final long changeCount) {
        long place = changes.find(atRevision);
        for (long i = 0; i < changeCount && place != ChangeLog.END && changes.revision(place) == atRevision; i++) {
            place = changes.next(place);
        }
        cursor.showBefore(place, atRevision - 1);
    }

    /** Starts a transaction. {@code nowMs} is the time of the transaction, in milliseconds since 1970, UTC. */
    public void begin(final long nowMs) {
        timeMs = nowMs;
        isOpen = true;
        isRecorded = history.needsChanges();
        changes.forgetNew(!history.limits().keepSomething());
        pagesBefore = changes.pagesSoFar();
    }

    /** Ends a transaction. If the transaction has changed something, its revision becomes the newest revision. */
    public void end() {
        if (hasChanged) {
            hasChanged = false;
            revision++;
            history.forgetOld(revision, timeMs);
        }
        isOpen = false;
        isRecorded = false;
        history.release(changes.pagesSoFar() - pagesBefore);
    }

    /**
     * Sets the value of a key.
     *
     * @param version see {@link #versionOf}
     * @param leaseId lease that the key is attached to, 0 for none
     * @return the previous version, {@link BPlusTree#NO_VERSION} if the key did not exist
     */
    public long put(
            final DirectBuffer key,
            final int keyOffset,
            final int keyLength,
            final DirectBuffer value,
            final int valueOffset,
            final int valueLength,
            final long version,
            final long leaseId) {
        final boolean exists = current.seek(key, keyOffset, keyLength);
        final UnsafeBuffer page = current.page();
        final int payload = exists ? current.payload() : NO_ENTRY;
        final long previous = exists ? LeafEntry.version(page, payload) : BPlusTree.NO_VERSION;
        final int chain = exists ? LeafEntry.chain(page, payload) : NO_PAGE;
        describe(page, payload, version, leaseId);
        if (isRecorded) {
            head.change = record(page, payload, key, keyOffset, keyLength, 0);
        }
        attach(page, payload, key, keyOffset, keyLength, leaseId);
        current.set(key, keyOffset, keyLength, value, valueOffset, valueLength, head);
        if (chain != NO_PAGE && !isRecorded) {
            memory.values().free(chain);
        }
        return previous;
    }

    /**
     * Appends bytes to the value of a key. If the key does not exist, the bytes become its value. See {@link #put}.
     *
     * <p>If the length is 0, only the version, the revision and the lease change.
     */
    public long append(
            final DirectBuffer key,
            final int keyOffset,
            final int keyLength,
            final DirectBuffer suffix,
            final int offset,
            final int length,
            final long version,
            final long leaseId) {
        final boolean exists = current.seek(key, keyOffset, keyLength);
        final UnsafeBuffer page = current.page();
        final int payload = exists ? current.payload() : NO_ENTRY;
        final long previous = current.version();
        describe(page, payload, version, leaseId);
        if (isRecorded) {
            final int flags = current.chain() == NO_PAGE ? 0 : ChangeLayout.SHARES_VALUE;
            head.change = record(page, payload, key, keyOffset, keyLength, flags);
        }
        attach(page, payload, key, keyOffset, keyLength, leaseId);
        current.extend(key, keyOffset, keyLength, suffix, offset, length, head);
        return previous;
    }

    /** Removes a key. Returns false if it did not exist. */
    public boolean remove(final DirectBuffer key, final int keyOffset, final int keyLength) {
        final boolean exists = current.seek(key, keyOffset, keyLength);
        if (exists) {
            removeCurrent(key, keyOffset, keyLength);
        }
        return exists;
    }

    /**
     * Removes the entry that the last seek in the tree {@link #current} has found. The key argument must not point into the pages of that
     * tree.
     */
    private void removeCurrent(final DirectBuffer key, final int keyOffset, final int keyLength) {
        hasChanged |= isOpen;
        attach(current.page(), current.payload(), key, keyOffset, keyLength, 0);
        if (!isRecorded) {
            current.remove();
            return;
        }
        final long place = record(current.page(), current.payload(), key, keyOffset, keyLength, ChangeLayout.DELETES);
        deleted.seek(key, keyOffset, keyLength);
        deleted.set(key, keyOffset, keyLength, EMPTY, 0, 0, head.deleted(revision + 1, place));
        current.take();
    }

    /**
     * Removes all keys from {@code from} up to but excluding {@code end}.
     *
     * @param endLength length of {@code end}, 0 if there is no upper bound
     * @return the number of removed keys
     */
    public long removeRange(
            final DirectBuffer from,
            final int fromOffset,
            final int fromLength,
            final DirectBuffer end,
            final int endOffset,
            final int endLength) {
        long count = 0;
        while (current.seekFrom(from, fromOffset, fromLength)
                && (endLength == 0 || current.compareKey(end, endOffset, endLength) < 0)) {
            final int length = current.keyLength();
            removedKey.putBytes(0, current.page(), current.payload() - length, length);
            removeCurrent(removedKey, 0, length);
            count++;
        }
        return count;
    }

    /**
     * Forgets all changes before a revision. This only moves the start of the history. The memory is released in small steps.
     *
     * @param toRevision oldest revision to keep; must be greater than {@link #compactedRevision} and at most {@link #revision}
     */
    public void compact(final long toRevision) {
        history.compact(toRevision);
    }

    /** Also forgets the changes of {@link #compactedRevision} itself, if they are large. Only a watch from that revision needs them. */
    public void forgetCompactedIfLarge() {
        history.forgetCompactedIfLarge();
    }

    /** Forgets more of the oldest changes than the open transaction has added. Keeps those of that transaction. */
    public void trimHistory() {
        if (hasChanged) {
            history.trim(changes.pagesSoFar() - pagesBefore, revision);
        }
    }

    /** Returns whether {@link #release} would free memory. */
    public boolean canRelease(final boolean isUrgent) {
        return changes.hasForgotten() && (isUrgent || changes.bytesAfterForgotten() >= history.delayedBytes());
    }

    /** Continues at a higher revision, and forgets all changes, also for readers of compacted ones. No transaction may be open. */
    public void skipTo(final long higherRevision) {
        revision = higherRevision;
        history.skipTo(revision);
        history.forgetOld(revision, timeMs);
    }

    /** Returns the version that the command with this log index gives to keys. It is also the id of a lease that the command creates. */
    public long versionOf(final long index) {
        return index + versionOffset;
    }

    /** Sets the distance of a version from its log index. A snapshot does not contain it. */
    public void offsetVersions(final long offset) {
        versionOffset = offset;
    }

    /** Sets how much history the store keeps. */
    public void limit(final HistoryLimits newLimits) {
        history.limit(newLimits, revision, timeMs);
    }

    /**
     * Releases the memory of some changes that have left the history, if there are any. The store's contents do not change.
     *
     * @param isUrgent whether to ignore {@link #delayRelease}
     */
    public void release(final boolean isUrgent) {
        if (isUrgent) {
            history.releaseRecent();
        } else {
            history.release(0);
        }
    }

    /** Returns whether the store contains only keys, values and versions, like a store in Balsa's first releases. */
    boolean isPlain() {
        return revision == FIRST_REVISION
                && history.compactedRevision() == NEVER_COMPACTED
                && history.limits().equals(HistoryLimits.NOTHING)
                && leases.size() == 0
                && system.size() == 0;
    }

    /**
     * Returns a hash of a few counters, such as the newest revision, the compacted revision, the number of entries, and the sum of their
     * versions. The bytes of keys and values count only through a {@link SampleHash}, so the time does not grow with the store.
     */
    public long quickHash() {
        return sample.of(counterHash());
    }

    /** Like {@link #quickHash}, without the sample. */
    public long counterHash() {
        long hash = StateHash.mix(StateHash.SEED, revision);
        hash = StateHash.mix(hash, history.compactedRevision());
        hash = StateHash.mix(hash, leases.size());
        hash = StateHash.mix(StateHash.mix(hash, system.size()), system.versionSum());
        return StateHash.mix(StateHash.mix(hash, current.size()), current.versionSum());
    }

    /** Returns the off-heap memory in bytes. */
    public long reservedBytes() {
        return memory.reservedBytes();
    }

    /** Returns the total length of the pages in use, in bytes. */
    public long usedBytes() {
        return memory.usedBytes();
    }

    /** Returns {@link #usedBytes} without the changes that a compaction has reached. So a compaction lowers this size at once. */
    public long sizeBytes() {
        return usedBytes() - history.compactedMemory();
    }

    /** Returns the length of the history that is kept, in bytes. */
    public long historyBytes() {
        return changes.keptBytes();
    }

    /**
     * Returns a snapshot of the contents for another thread, while this thread continues to change the store.
     *
     * @throws IllegalStateException when the previous snapshot is not closed
     */
    public FrozenStore freeze() {
        final FrozenMemory frozen = memory.freeze();
        return new FrozenStore(
                isPlain(),
                revision,
                history.compactedRevision(),
                history.firstRecorded(),
                history.limits(),
                current.freeze(frozen),
                leases.freeze(frozen),
                system.freeze(frozen),
                changes.freeze(frozen.pages()),
                frozen);
    }

    /** Frees all memory. Memory that an open snapshot needs is freed when the snapshot is closed. */
    @Override
    public void close() {
        memory.close();
    }

    /** Returns the memory of the store. */
    public StorePages memory() {
        return memory;
    }

    ChangeLog changes() {
        return changes;
    }

    /** Sets the revisions and the history limits to the values from a snapshot. */
    void restore(
            final long newRevision,
            final long compactedRevision,
            final long firstRecorded,
            final HistoryLimits newLimits) {
        revision = newRevision;
        history.restore(compactedRevision, firstRecorded, newLimits);
    }

    /**
     * Adds a change from a snapshot. The current records must already be loaded, and the changes must be added in their order.
     *
     * @param cell contains the key, followed by the {@link LeafEntry} from before the change
     */
    void restoreChange(
            final long changeRevision,
            final long changeTimeMs,
            final int flags,
            final UnsafeBuffer cell,
            final int keyLength,
            final int entryLength,
            final int ownedBytes) {
        final BPlusTree tree = current.seek(cell, 0, keyLength) ? current : deleted;
        final boolean isKnown = tree == current || deleted.seek(cell, 0, keyLength);
        final long previous = isKnown ? LeafEntry.change(tree.page(), tree.payload()) : ChangeLog.NONE;
        if (ownedBytes > 0) {
            changes.shareChain(previous, LeafEntry.chain(cell, keyLength));
        } else if ((flags & ChangeLayout.SHARES_VALUE) != 0 && current.chain() != NO_PAGE) {
            LeafEntry.chain(cell, keyLength, current.chain());
        }
        final long place = changes.append(
                changeRevision, changeTimeMs, flags, previous, cell, 0, keyLength, entryLength, ownedBytes);
        if (tree == current) {
            tree.change(place);
        } else {
            deleted.set(cell, 0, keyLength, EMPTY, 0, 0, head.deleted(changeRevision, place));
        }
    }

    private void attach(
            final UnsafeBuffer page,
            final int payload,
            final DirectBuffer key,
            final int keyOffset,
            final int keyLength,
            final long leaseId) {
        final long oldLeaseId = payload == NO_ENTRY ? 0 : LeafEntry.leaseId(page, payload);
        if (oldLeaseId != leaseId) {
            leases.move(key, keyOffset, keyLength, oldLeaseId, leaseId);
        }
    }

    /** @param payload offset of the replaced entry within {@code page}, or {@link #NO_ENTRY} */
    private void describe(final UnsafeBuffer page, final int payload, final long version, final long leaseId) {
        if (!isOpen) {
            head.first(version);
            return;
        }
        hasChanged = true;
        final long next = revision + 1;
        head.version = version;
        head.createRevision = payload == NO_ENTRY ? next : LeafEntry.createRevision(page, payload);
        head.modRevision = next;
        head.changeCount = payload == NO_ENTRY ? 1 : LeafEntry.changeCount(page, payload) + 1;
        head.leaseId = leaseId;
        head.change = ChangeLog.NONE;
    }

    /** Adds a change to the history, and returns its position there. */
    private long record(
            final UnsafeBuffer page,
            final int payload,
            final DirectBuffer key,
            final int keyOffset,
            final int keyLength,
            final int flags) {
        final long next = revision + 1;
        if (payload == NO_ENTRY) {
            final long previous = takeDeleted(key, keyOffset, keyLength);
            return changes.append(next, timeMs, flags, previous, key, keyOffset, keyLength, 0, 0);
        }
        final int valueLength = LeafEntry.valueLength(page, payload);
        final boolean isInline = LeafEntry.chain(page, payload) == NO_PAGE;
        return changes.append(
                next,
                timeMs,
                flags | ChangeLayout.HAS_BEFORE,
                LeafEntry.change(page, payload),
                page,
                payload - keyLength,
                keyLength,
                LeafEntry.HEADER_LENGTH + (isInline ? valueLength : 0),
                isInline || (flags & ChangeLayout.SHARES_VALUE) != 0 ? 0 : valueLength);
    }

    /** Returns the position of a deleted key's last change in the history, and removes the key from the tree of deleted keys. */
    private long takeDeleted(final DirectBuffer key, final int offset, final int length) {
        if (deleted.size() == 0 || !deleted.seek(key, offset, length)) {
            return ChangeLog.NONE;
        }
        final long change = LeafEntry.change(deleted.page(), deleted.payload());
        deleted.remove();
        return change;
    }
}
