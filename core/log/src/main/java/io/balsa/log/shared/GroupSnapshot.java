package io.balsa.log.shared;

import io.balsa.disk.SnapshotRecord;
import io.balsa.disk.SnapshotSlot;
import io.balsa.disk.StorageException;
import io.balsa.log.segment.EntryBytes;
import java.nio.file.Path;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** The snapshot record of one group in a shared log. */
record GroupSnapshot(StoredGroup group, LogParts parts) implements SnapshotSlot {
    @Override
    public int capacityBytes() {
        return parts.writer().whyNoRoom().isEmpty() ? parts.writer().mostSnapshotBytes() : 0;
    }

    @Override
    public boolean tryStore(final SnapshotRecord snapshot) {
        if (!group.continuesFrom(snapshot.index())
                || !parts.writer().canTake(snapshot.bytes().length + Records.STATE_BYTES)) {
            return false;
        }
        parts.writer().writeSnapshot(group, snapshot);
        return true;
    }

    @Override
    public void whenDurable(final Runnable task) {
        parts.writer().whenDurable(task);
    }

    @Override
    public boolean isDurable() {
        final StoredSnapshot stored = group.snapshot;
        return stored != null && stored.unsynced() == null;
    }

    @Override
    public @Nullable SnapshotRecord read() {
        StoredSnapshot stored = group.snapshot;
        while (stored != null && stored.unsynced() == null) {
            final DirectBuffer frame = EntryBytes.copyOf(parts.log().files(), stored.position());
            if (frame != null) {
                return Records.decodeSnapshot(frame);
            }
            // The collector has moved the record meanwhile.
            final long gonePosition = stored.position();
            stored = group.snapshot;
            if (stored != null && stored.position() == gonePosition) {
                throw new StorageException(
                        "the snapshot is no longer in the log: group=" + group.id + ", dir=" + place());
            }
        }
        return stored == null ? null : stored.unsynced();
    }

    @Override
    public Path place() {
        return parts.directory();
    }
}
