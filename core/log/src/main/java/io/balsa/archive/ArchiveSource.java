package io.balsa.archive;

import io.balsa.disk.DiskFile;
import io.balsa.snapshot.SnapshotFile;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Gives an {@link Archiver} the information that it needs from its node. Times are milliseconds since 1970. Threading: called by the thread
 * of the archiver.
 */
public interface ArchiveSource {
    /** Returns the identity of the log. The log's origin (its random id) is 0 until the node knows that the origin is committed. */
    ArchiveOwner owner();

    /** Returns the index of the last applied entry. */
    long appliedIndex();

    /** Returns the current time of this machine's clock. */
    long timeMs();

    /**
     * Returns the most recent time at which the node had applied all committed entries. Returns 0 if that has not happened since the start
     * of the node.
     */
    long currentMs();

    /** Returns the newest snapshot of the node, or null if there is none. */
    @Nullable
    SnapshotFile newestSnapshot();

    /** Opens a snapshot as one file, which stays readable if the node replaces the snapshot. */
    DiskFile open(SnapshotFile snapshot) throws IOException;

    /** Reports a gap: the archive lacks the entries in this range, and continues with a snapshot. Both indexes are inclusive. */
    void onGap(long firstIndex, long lastIndex);
}
