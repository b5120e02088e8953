package io.balsa.log.shared;

import io.balsa.disk.SnapshotRecord;
import org.jspecify.annotations.Nullable;

/**
 * Where the snapshot record of a group is.
 *
 * @param position 0 if a state names the snapshot, but recovery has not found its record
 * @param offset offset of the record in its segment; only known after recovery
 * @param unsynced the content, until the record is durable
 */
record StoredSnapshot(
        long index,
        long term,
        int lengthBytes,
        long position,
        int offset,
        @Nullable SnapshotRecord unsynced) {
    static StoredSnapshot missing(final long index) {
        return new StoredSnapshot(index, 0, 0, 0, 0, null);
    }

    boolean isFound() {
        return position != 0;
    }

    StoredSnapshot synced() {
        return new StoredSnapshot(index, term, lengthBytes, position, offset, null);
    }
}
