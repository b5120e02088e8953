package io.balsa.snapshot;

import java.nio.file.Path;

/**
 * A complete snapshot file.
 *
 * @param path path of the file; the node deletes the file when it has enough newer snapshots
 * @param head description of the snapshot, from the file
 * @param length length of the file in bytes
 */
public record SnapshotFile(Path path, SnapshotHead head, long length) {
    /** Returns the id that other nodes use for this file. */
    public SnapshotId id() {
        return new SnapshotId(head.index(), head.term(), head.writer().incarnation(), length);
    }
}
