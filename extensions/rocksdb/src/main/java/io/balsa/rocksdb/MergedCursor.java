package io.balsa.rocksdb;

import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/** A cursor on the written keys of a range, and on the {@link HeapChanges} that replace them. */
final class MergedCursor implements Cursor {
    private final Cursor written;
    private final NativeCursor borrowed;
    private final NavigableMap<byte[], HeapChanges.Row> changes;
    private boolean isBackward;
    private int passedDeletions;

    /** The first written key at or beyond this position, in the direction of the last move. */
    private byte @Nullable [] writtenKey;

    private byte @Nullable [] key;

    /** The value at this position, if it is a change. */
    private byte @Nullable [] changedValue;

    /** @param borrowed this cursor is valid for as long as that one */
    MergedCursor(
            final Cursor written, final NativeCursor borrowed, final NavigableMap<byte[], HeapChanges.Row> changes) {
        this.borrowed = borrowed;
        this.written = written;
        this.changes = changes;
    }

    @Override
    public boolean seek(final byte[] target) {
        isBackward = false;
        writtenKey = written.seek(target) ? written.key() : null;
        return settle(changes.ceilingEntry(target));
    }

    @Override
    public boolean seekBefore(final byte @Nullable [] target) {
        isBackward = true;
        writtenKey = written.seekBefore(target) ? written.key() : null;
        return settle(target == null ? changes.lastEntry() : changes.lowerEntry(target));
    }

    @Override
    public boolean next() {
        final byte[] at = onKey();
        return isBackward ? seek(KeySpace.after(at)) : settle(pass(at));
    }

    @Override
    public boolean previous() {
        final byte[] at = onKey();
        return isBackward ? settle(pass(at)) : seekBefore(at);
    }

    /** Moves both sources beyond a key, and returns the next change. */
    private Map.@Nullable Entry<byte[], HeapChanges.Row> pass(final byte[] at) {
        if (Arrays.equals(writtenKey, at)) {
            writtenKey = (isBackward ? written.previous() : written.next()) ? written.key() : null;
        }
        return isBackward ? changes.lowerEntry(at) : changes.higherEntry(at);
    }

    /** Stops at the nearer of the written key and a change, unless that change deletes its key. */
    private boolean settle(final Map.@Nullable Entry<byte[], HeapChanges.Row> first) {
        for (Map.Entry<byte[], HeapChanges.Row> change = first; change != null; change = pass(change.getKey())) {
            final int order = writtenKey == null ? 0 : Arrays.compareUnsigned(writtenKey, change.getKey());
            if (isBackward ? order > 0 : order < 0) {
                break;
            }
            changedValue = change.getValue().value();
            if (changedValue != null) {
                key = change.getKey();
                return true;
            }
            passedDeletions++;
        }
        changedValue = null;
        key = writtenKey;
        return key != null;
    }

    int passedDeletions() {
        return passedDeletions;
    }

    @Override
    public byte[] key() {
        return onKey().clone();
    }

    @Override
    public byte[] value() {
        onKey();
        return changedValue != null ? changedValue.clone() : written.value();
    }

    private byte[] onKey() {
        borrowed.checkOpen();
        if (key == null) {
            throw NativeCursor.onNoKey();
        }
        return key;
    }
}
