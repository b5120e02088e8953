package io.balsa.kv.store;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Iterates over the changes of a store, oldest first.
 *
 * <p>Usage: {@code for (boolean more = cursor.seek(...); more; more = cursor.next())}. After any change of the store, the position is
 * invalid until the next {@link #seek}.
 *
 * <p>Threading: the store's thread.
 */
public final class ChangeCursor {
    private final RevisionStore store;
    private final ChangeLog changes;
    private final RecordCursor records;
    private final RecordView before;
    private long place = ChangeLog.END;
    private UnsafeBuffer page = new UnsafeBuffer(0, 0);
    private int offset;

    /** Creates a cursor without a position. */
    public ChangeCursor(final RevisionStore store) {
        this.store = store;
        changes = store.changes();
        records = store.newCursor();
        before = new RecordView(store.memory().valuePages().table());
    }

    /**
     * Moves to the first change whose revision is equal to or higher than the given revision.
     *
     * @param revision the revision, at least {@link RevisionStore#firstUnreleased}
     * @return false if there is none
     */
    public boolean seek(final long revision) {
        return moveTo(revision > store.revision() ? ChangeLog.END : changes.find(revision));
    }

    /** Moves to the next change. Returns false if there is none. */
    public boolean next() {
        return moveTo(changes.next(place));
    }

    /** Returns the revision of the change. */
    public long revision() {
        return ChangeLayout.revision(page, offset);
    }

    /** Returns whether the change has deleted the key. */
    public boolean isDelete() {
        return ChangeLayout.has(page, offset, ChangeLayout.DELETES);
    }

    /** Returns the buffer that contains the key. */
    public DirectBuffer keyBuffer() {
        return page;
    }

    /** Returns the offset of the key in {@link #keyBuffer}. */
    public int keyOffset() {
        return offset + ChangeLayout.HEADER_LENGTH;
    }

    /** Returns the length of the key in bytes. */
    public int keyLength() {
        return ChangeLayout.keyLength(page, offset);
    }

    /**
     * Returns whether the record before the change is available. It is available if the key existed before the change, and the revision
     * before the change is not compacted.
     */
    public boolean hasBefore() {
        return ChangeLayout.has(page, offset, ChangeLayout.HAS_BEFORE) && revision() > store.compactedRevision();
    }

    /** Returns the record before the change. The record must exist. The view is valid until the cursor moves. */
    public RecordView before() {
        before.key(page, keyOffset(), keyLength());
        before.entry(page, ChangeLayout.before(page, offset));
        return before;
    }

    /** Returns the record after the change. The change must not be a delete. The view is valid until the cursor moves. */
    public RecordView after() {
        records.showBefore(place + 1, revision() - 1);
        records.find(page, keyOffset(), keyLength());
        return records.record();
    }

    private boolean moveTo(final long newPlace) {
        place = newPlace;
        if (newPlace == ChangeLog.END) {
            return false;
        }
        store.visits().add(1);
        page = changes.pageOf(newPlace);
        offset = ChangeLog.offsetOf(newPlace);
        return true;
    }
}
