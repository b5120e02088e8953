package io.balsa.node.snapshot;

import io.balsa.disk.SnapshotRecord;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotHead;
import org.jspecify.annotations.Nullable;

/**
 * The result of a snapshot.
 *
 * @param head head of the requested snapshot
 * @param file the newest snapshot, which is the requested one or a newer one; null after an error, and with a record
 * @param record a small snapshot, which the caller must still publish; otherwise null
 * @param error the error, or null; after a {@link io.balsa.disk.DiskFullException}, the caller may try again when there is space
 */
public record SnapshotResult(
        SnapshotHead head,
        @Nullable SnapshotFile file,
        @Nullable SnapshotRecord record,
        @Nullable Exception error) {}
