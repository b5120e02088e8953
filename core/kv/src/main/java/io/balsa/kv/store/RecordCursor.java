package io.balsa.kv.store;

import io.balsa.kv.store.page.KeyOrder;
import io.balsa.kv.store.page.PageLayout;
import org.agrona.DirectBuffer;

/**
 * Iterates over the records of a store in key order, either the current ones or those at an earlier moment.
 *
 * <p>To show an earlier moment, the cursor stores the position of the first change after that moment. For a key that has not changed since
 * then, the cursor shows the current record. For any other key, the cursor finds the key's first change after that moment. That change
 * contains the earlier record. A separate tree lists the keys that were deleted after that moment.
 *
 * <p>Usage: {@code for (boolean more = cursor.start(...); more; more = cursor.next())}. The loop also ends if the allowed {@link Visits} are
 * used up, see {@link #isPaused}. After any change of the store, the cursor's position is invalid.
 *
 * <p>Threading: the store's thread.
 */
public final class RecordCursor {
    /** Cost of finding an earlier record in the history, in visits. */
    static final int HISTORY_VISITS = 4;

    final TreeWalk current;
    final TreeWalk deleted;
    final Visits visits;

    private final ChangeLog changes;
    private final RecordView found;
    private Selection selection = new Selection();
    private long bound = ChangeLog.END;
    private long revision = Long.MAX_VALUE;
    private boolean isDescending;
    private boolean hasCurrent;
    private boolean hasDeleted;
    /** The walk that is at the cursor's key. */
    private TreeWalk walk;

    private boolean isPaused;

    RecordCursor(final BPlusTree records, final BPlusTree deletedKeys, final ChangeLog changes, final Visits visits) {
        this.changes = changes;
        this.visits = visits;
        current = new TreeWalk(records, false, visits);
        deleted = new TreeWalk(deletedKeys, true, visits);
        found = new RecordView(records.valuePages().table());
        walk = current;
    }

    /**
     * Makes the cursor show the records as they were before the given change. Pass {@link ChangeLog#END} for the current records.
     *
     * @param wholeRevision a revision whose changes are all before that change
     */
    void showBefore(final long change, final long wholeRevision) {
        bound = change;
        revision = change == ChangeLog.END ? Long.MAX_VALUE : wholeRevision;
    }

    long revision() {
        return revision;
    }

    /** Moves to the record of one key. Returns false if there is none. Do not call {@link #next} afterwards. */
    public boolean find(final DirectBuffer key, final int offset, final int length) {
        if (current.find(key, offset, length)) {
            return load(current.leaf(), current.slot(), false);
        }
        return bound != ChangeLog.END
                && deleted.find(key, offset, length)
                && load(deleted.leaf(), deleted.slot(), true);
    }

    /** Moves to the first selected record, in ascending or descending order of keys. Returns false if there is none. */
    public boolean start(final Selection wanted, final boolean descending) {
        startWalks(wanted, descending);
        return settle();
    }

    /** Moves to the next selected record. Returns false if there is none. */
    public boolean next() {
        step();
        return settle();
    }

    /** Returns whether the cursor has stopped before the end. Only the key of {@link #record} is then valid: it is the next one to visit. */
    public boolean isPaused() {
        return isPaused;
    }

    /** Returns the current record. */
    public RecordView record() {
        return found;
    }

    /**
     * Counts the records of a range, or those before the key at which the cursor pauses. For an earlier moment, the cursor corrects the
     * current count by the keys that were created or deleted since then.
     *
     * @param range a selection without bounds for revisions; it is undefined after the call
     */
    public long count(final Selection range) {
        long correction = 0;
        isPaused = false;
        if (bound != ChangeLog.END) {
            range.createdIn(revision + 1, Long.MAX_VALUE);
            for (startWalks(range, false); choose(); step()) {
                correction += (load(walk.leaf(), walk.slot(), walk.isOfDeleted) ? 1 : 0) - (walk.isOfDeleted ? 0 : 1);
            }
            if (isPaused) {
                range.to.set(found.keyBuffer(), found.keyOffset(), found.keyLength(), false);
            }
        }
        return correction
                + current.tree
                        .summaries()
                        .of(current.tree.balance().root(), range, false, visits)
                        .count();
    }

    /** Shows the record of a key in a leaf. Returns false if the key did not exist at the moment that the cursor shows. */
    boolean load(final DirectBuffer leaf, final int slot, final boolean isDeleted) {
        visits.add(1);
        found.key(leaf, PageLayout.keyOffset(leaf, slot), PageLayout.keyLength(leaf, slot));
        final int payload = found.keyOffset() + found.keyLength();
        final long last = LeafEntry.change(leaf, payload);
        if (last < bound) {
            found.entry(leaf, payload);
            return !isDeleted;
        }
        visits.add(HISTORY_VISITS);
        final long first = changes.firstSince(bound, last, visits);
        final int offset = ChangeLog.offsetOf(first);
        final DirectBuffer page = changes.pageOf(first);
        found.entry(page, ChangeLayout.before(page, offset));
        return ChangeLayout.has(page, offset, ChangeLayout.HAS_BEFORE);
    }

    private void startWalks(final Selection wanted, final boolean descending) {
        selection = wanted;
        isDescending = descending;
        isPaused = false;
        hasCurrent = current.select(wanted, revision) && current.start(descending);
        hasDeleted = deleted.select(wanted, revision) && deleted.start(descending);
    }

    private boolean settle() {
        for (; choose(); step()) {
            if (load(walk.leaf(), walk.slot(), walk.isOfDeleted) && selection.allows(found)) {
                return true;
            }
        }
        return false;
    }

    /** Chooses the walk whose key comes first. Returns false at the end, and if the cursor must pause. */
    private boolean choose() {
        if (!hasCurrent && !hasDeleted) {
            return false;
        }
        walk = hasCurrent ? current : deleted;
        if (hasCurrent && hasDeleted) {
            final int order = KeyOrder.compare(
                    current.leaf(),
                    current.keyOffset(),
                    current.keyLength(),
                    deleted.leaf(),
                    deleted.keyOffset(),
                    deleted.keyLength());
            if (order == 0) {
                // The key was created again while no history was kept. A pause at its outdated entry would repeat the
                // key.
                hasDeleted = deleted.next();
            } else if ((order < 0) == isDescending) {
                walk = deleted;
            }
        }
        isPaused = visits.isSpent();
        if (isPaused) {
            found.key(walk.leaf(), walk.keyOffset(), walk.keyLength());
        }
        return !isPaused;
    }

    private void step() {
        if (walk.isOfDeleted) {
            hasDeleted = deleted.next();
        } else {
            hasCurrent = current.next();
        }
    }
}
