package io.balsa.apply.disk;

import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.DiskFullException;
import io.balsa.disk.Folders;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.LogCursor;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.NoRoomException;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The folder of a {@link DiskStateMachine}: opens the state in it, decides whether the node can use that state, and replaces it.
 *
 * <p>Threading: one thread at a time.
 */
public final class StateFolder {
    /** Name of the folder of the state, in the data directory. */
    public static final String FOLDER = "state";

    static final String REBUILD = "move the folder away, and the node rebuilds the state from its snapshot and its log";

    private final DiskStateMachine machine;
    private final Disk disk;
    private final Path parent;
    private final Path path;
    /** An empty folder that exists while the state must not be opened. It also serves as the checkpoint of the empty state. */
    private final Path invalidMark;

    StateFolder(final DiskStateMachine machine, final Disk disk, final Path parent) {
        this.machine = machine;
        this.disk = disk;
        this.parent = parent;
        path = parent.resolve(FOLDER);
        invalidMark = parent.resolve(FOLDER + "-invalid");
    }

    Path path() {
        return path;
    }

    /** Creates the folder, or empties it if its state is invalid. Returns the total length of its files. */
    long prepare() throws IOException {
        disk.createDirectories(path);
        if (disk.exists(invalidMark)) {
            for (final Path file : disk.list(path)) {
                Folders.delete(disk, file);
            }
            disk.syncDirectory(path);
            markValid();
        }
        return lengthOf(path);
    }

    /** Returns the total length of the files in a folder that does not change. */
    long lengthOf(final Path entry) throws IOException {
        if (!disk.isDirectory(entry)) {
            try (DiskFile file = disk.openToRead(entry)) {
                return file.size();
            }
        }
        long lengthBytes = 0;
        for (final Path child : disk.list(entry)) {
            lengthBytes += lengthOf(child);
        }
        return lengthBytes;
    }

    /**
     * Returns why the node cannot continue with the open state, or null if it can. The records in the middle are checked during the replay.
     *
     * @throws StorageException if the state comes from elsewhere, and must not be overwritten
     */
    @Nullable
    String whyUnusable(
            final StorageIdentity owner,
            final long stateIndex,
            final long snapshotIndex,
            final LogCursor log,
            final long lastIndex)
            throws IOException {
        if (stateIndex < snapshotIndex) {
            return "it is older than the snapshot";
        }
        if (stateIndex == 0) {
            return null;
        }
        final BatchRecord last = BatchRecord.of(machine.readRecord(stateIndex));
        // A state that was restored from a backup names the old cluster until its first batch.
        if (last != null && last.clusterId() != owner.clusterId() && stateIndex > snapshotIndex) {
            throw new StorageException("the state belongs to another cluster: folder=" + path + ", expected cluster "
                    + owner.clusterId() + ", found cluster " + last.clusterId() + "; " + REBUILD);
        }
        // The log was deleted, or the state was copied here. It may be the only copy of its data.
        if (stateIndex > lastIndex && (last == null || last.incarnation() != owner.incarnation())) {
            throw new StorageException("the state is ahead of the log, and was not written with this log: folder="
                    + path + ", stateIndex=" + stateIndex + ", lastIndex=" + lastIndex
                    + "; restore the rest of its data directory, or " + REBUILD);
        }
        if (last == null || last.lastIndex() != stateIndex) {
            return "the record of its last batch is missing or damaged";
        }
        if (last.incarnation() != owner.incarnation()) {
            return "it was written in another data directory";
        }
        if (stateIndex == snapshotIndex) {
            return null;
        }
        if (stateIndex > lastIndex) {
            return "it is ahead of the log";
        }
        final BatchRecord first = BatchRecord.of(machine.readRecord(snapshotIndex + 1));
        if (first == null || first.firstIndex() != snapshotIndex + 1) {
            return "its records do not start at the snapshot";
        }
        long hash = 0;
        log.seek(last.firstIndex());
        while (log.next(stateIndex)) {
            hash = BatchRecord.hash(hash, log);
        }
        return hash == last.entriesHash() ? null : "it contains other entries than the log";
    }

    /** Replaces the state with a checkpoint, or with the empty state for null. Returns the index of the new state. */
    long replace(final @Nullable Path checkpoint) throws IOException {
        try {
            markInvalid();
        } catch (final DiskFullException e) {
            throw new NoRoomException("the disk has no room to replace the state: folder=" + path, e);
        }
        final long index = machine.restore(checkpoint == null ? invalidMark : checkpoint);
        markValid();
        return index;
    }

    /** Makes the next start discard the state. */
    void markInvalid() throws IOException {
        disk.createDirectory(invalidMark);
        disk.syncDirectory(parent);
    }

    private void markValid() throws IOException {
        disk.delete(invalidMark);
        disk.syncDirectory(parent);
    }
}
