package io.balsa.kv.store;

import org.agrona.DirectBuffer;

/**
 * Iterates over the records of a store in key order, either the current ones or those at an earlier moment.
 *
 * <p>To show an earlier moment, the cursor stores the position of the first change after that moment. For a key that has not changed since
 * then, the cursor shows the current record. For any other key, the cursor finds the key's first change after that moment. That change
 * contains the earlier record. A separate tree lists the keys that were deleted after that moment.
 *
 * <p>Usage: {@code for (boolean more = cursor.seek(...); more; more = cursor.next())}. After any change of the store, the cursor's position
 * is invalid until the next {@link #seek}.
 *
 * <p>Threading: the store's thread.
 */
public final class RecordCursor {
    private final TreeCursor current;
    private final TreeCursor deleted;
    private final BPlusTree deletedKeys;
    private final ChangeLog changes;
    private final RecordView found;
    private long bound = ChangeLog.END;
    private boolean hasCurrent;
    private boolean hasDeleted;
    private boolean isAtDeleted;

    RecordCursor(
            final BPlusTree current, final BPlusTree deletedKeys, final ChangeLog changes, final PageTable valuePages) {
        this.current = current.newCursor();
        this.deletedKeys = deletedKeys;
        this.deleted = deletedKeys.newCursor();
        this.changes = changes;
        found = new RecordView(valuePages);
    }

    /**
     * Makes the cursor show the records as they were before the given change. Pass {@link ChangeLog#END} for the current records. Call
     * {@code seek} afterwards.
     */
    void showBefore(final long change) {
        bound = change;
    }

    /**
     * Moves to the first record whose key is equal to or greater than a given key.
     *
     * @param isAfter true to skip a key that equals the given key
     * @return false if there is none
     */
    public boolean seek(final DirectBuffer key, final int offset, final int length, final boolean isAfter) {
        hasCurrent = isAfter ? current.seekAfter(key, offset, length) : current.seek(key, offset, length);
        hasDeleted = bound != ChangeLog.END
                && deletedKeys.size() > 0
                && (isAfter ? deleted.seekAfter(key, offset, length) : deleted.seek(key, offset, length));
        return settle();
    }

    /**
     * Moves to the next record.
     *
     * @return false if there is none
     */
    public boolean next() {
        step();
        return settle();
    }

    /** Returns the current record. */
    public RecordView record() {
        return found;
    }

    /** Returns whether the current key is equal to a given one. */
    public boolean isAt(final DirectBuffer key, final int offset, final int length) {
        return found.keyLength() == length
                && KeyOrder.mismatch(found.keyBuffer(), found.keyOffset(), key, offset, length) == length;
    }

    /** Returns whether the current key is less than a bound. A bound of length 0 is greater than all keys. */
    public boolean isBefore(final DirectBuffer end, final int offset, final int length) {
        return length == 0
                || KeyOrder.compare(found.keyBuffer(), found.keyOffset(), found.keyLength(), end, offset, length) < 0;
    }

    /**
     * Counts the records from the current record up to but excluding a bound. The position is then undefined. A bound of length 0 is
     * greater than all keys.
     */
    public long countTo(final DirectBuffer end, final int offset, final int length) {
        if (bound == ChangeLog.END) {
            return current.countTo(end, offset, length);
        }
        long count = 0;
        for (boolean more = isBefore(end, offset, length); more; more = next() && isBefore(end, offset, length)) {
            count++;
        }
        return count;
    }

    private void step() {
        if (isAtDeleted) {
            hasDeleted = deleted.next();
        } else {
            hasCurrent = current.next();
        }
    }

    /** Skips the keys that did not exist at the moment that the cursor shows. */
    private boolean settle() {
        while (hasCurrent || hasDeleted) {
            isAtDeleted = hasDeleted
                    && (!hasCurrent
                            || current.compareKey(deleted.keyBuffer(), deleted.keyOffset(), deleted.keyLength()) > 0);
            final TreeCursor cursor = isAtDeleted ? deleted : current;
            if (resolve(cursor)) {
                found.key(cursor.keyBuffer(), cursor.keyOffset(), cursor.keyLength());
                return true;
            }
            step();
        }
        return false;
    }

    private boolean resolve(final TreeCursor cursor) {
        final long last = LeafEntry.change(cursor.page(), cursor.payload());
        if (last < bound) {
            found.entry(cursor.page(), cursor.payload());
            return !isAtDeleted;
        }
        final long first = changes.firstSince(bound, last);
        final int offset = ChangeLog.offsetOf(first);
        final DirectBuffer page = changes.pageOf(first);
        found.entry(page, ChangeLayout.before(page, offset));
        return ChangeLayout.has(page, offset, ChangeLayout.HAS_BEFORE);
    }
}
