package io.balsa.kv.store;

import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The current records of a store in a snapshot, in key order. Threading: the thread that writes the snapshot. */
final class RecordSection implements SnapshotSection {
    private final TreeCursor cursor;
    private final boolean isPlain;
    private boolean isStarted;

    /** @param isPlain whether to write the records without their revision numbers */
    RecordSection(final FrozenTree tree, final boolean isPlain) {
        cursor = tree.newCursor();
        this.isPlain = isPlain;
    }

    @Override
    public boolean next() {
        if (isStarted) {
            return cursor.next();
        }
        isStarted = true;
        return cursor.seek(new UnsafeBuffer(0, 0), 0, 0);
    }

    @Override
    public int headLength() {
        return fieldsLength() + cursor.keyLength();
    }

    @Override
    public void putHead(final MutableDirectBuffer target, final int offset) {
        final int keyLength = cursor.keyLength();
        SnapshotLayout.putLengths(target, offset, keyLength, cursor.valueLength());
        if (isPlain) {
            SnapshotLayout.version(target, offset, cursor.version());
        } else {
            SnapshotLayout.putEntry(target, offset, cursor.page(), cursor.payload());
        }
        target.putBytes(offset + fieldsLength(), cursor.keyBuffer(), cursor.keyOffset(), keyLength);
    }

    @Override
    public int valueLength() {
        return cursor.valueLength();
    }

    @Override
    public void copyValue(final int from, final MutableDirectBuffer target, final int offset, final int length) {
        cursor.copyValue(from, target, offset, length);
    }

    private int fieldsLength() {
        return isPlain ? SnapshotLayout.PLAIN_RECORD_LENGTH : SnapshotLayout.RECORD_LENGTH;
    }
}
