package io.balsa.node.snapshot;

import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotHead;
import org.jspecify.annotations.Nullable;

/**
 * The result of a snapshot.
 *
 * @param head head of the requested snapshot
 * @param file the newest snapshot, which is the requested one or a newer one; null after an error
 * @param error the error, or null; after a {@link io.balsa.disk.DiskFullException}, the caller may try again when there is space
 */
public record SnapshotResult(
        SnapshotHead head,
        @Nullable SnapshotFile file,
        @Nullable Exception error) {}
