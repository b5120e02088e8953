package io.balsa.kv.store;

import org.agrona.DirectBuffer;

/**
 * The records that a read wants: a range of keys, and bounds for revisions. After {@link #range}, each method only narrows the selection.
 *
 * <p>Threading: one owner. Ownership: keys are borrowed until the next {@link #range}.
 */
public final class Selection {
    final KeyCut from = new KeyCut();
    final KeyCut to = new KeyCut();
    long minCreate;
    long maxCreate;
    long minMod;
    long maxMod;

    /** Selects all records from a key up to but excluding an end. An end of length 0 is greater than all keys. */
    public Selection range(
            final DirectBuffer keys, final int offset, final int length, final int endOffset, final int endLength) {
        from.set(keys, offset, length, false);
        to.set(keys, endOffset, endLength, endLength == 0);
        minCreate = 0;
        maxCreate = Long.MAX_VALUE;
        minMod = 0;
        maxMod = Long.MAX_VALUE;
        return this;
    }

    /** Omits the keys that a cursor passes before it reaches the given key. An empty key omits nothing. */
    public void startAt(
            final DirectBuffer key,
            final int offset,
            final int length,
            final boolean isIncluded,
            final boolean isDescending) {
        if (length > 0 && isDescending && !to.isBefore(key, offset, length)) {
            to.set(key, offset, length, isIncluded);
        } else if (length > 0 && !isDescending && from.isBefore(key, offset, length)) {
            from.set(key, offset, length, !isIncluded);
        }
    }

    /** Omits the records that were created outside these inclusive bounds. */
    public void createdIn(final long least, final long most) {
        minCreate = Math.max(minCreate, least);
        maxCreate = Math.min(maxCreate, most);
    }

    /** Omits the records whose last change is outside these inclusive bounds. */
    public void changedIn(final long least, final long most) {
        minMod = Math.max(minMod, least);
        maxMod = Math.min(maxMod, most);
    }

    /** Returns whether the selection has bounds for revisions. */
    public boolean hasBounds() {
        return minCreate > 0 || minMod > 0 || Math.min(maxCreate, maxMod) < Long.MAX_VALUE;
    }

    /** Returns whether the revisions of a record are within the bounds. */
    public boolean allows(final RecordView entry) {
        final long create = entry.createRevision();
        final long mod = entry.modRevision();
        return create >= minCreate && create <= maxCreate && mod >= minMod && mod <= maxMod;
    }
}
