package io.balsa.backup;

import io.balsa.disk.Disk;
import io.balsa.disk.FileDisk;
import io.balsa.disk.Folders;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.node.NodeRestore;
import io.balsa.node.restore.LogReplay;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.statemachine.SessionSummary;
import io.balsa.statemachine.StateMachine;
import io.balsa.typed.Codecs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;

/**
 * The state in a backup, or one that {@link OfflineBackup} or {@link ArchiveBackup} has replayed. The caller can query it, and write it as a
 * backup.
 *
 * <p>A {@link io.balsa.statemachine.DiskStateMachine} works in a folder in {@code java.io.tmpdir}, which must have room for the state.
 *
 * <p>Threading: one owner, which must close this object. Closing it also closes the state machine.
 */
public final class ReplayedState implements AutoCloseable {
    private static final String UNFINISHED = ".replay";

    private final Disk disk;
    private final LogReplay replay;
    private final StorageIdentity writer;
    private final LongConsumer progress;
    private long skippedEntries;

    /** @param writer the node that the backup names as its writer */
    ReplayedState(final Disk disk, final LogReplay replay, final StorageIdentity writer, final LongConsumer progress) {
        this.disk = disk;
        this.replay = replay;
        this.writer = writer;
        this.progress = progress;
    }

    /**
     * Loads a backup into an empty state machine, which this object closes.
     *
     * @throws StorageException if the file is no backup
     * @throws io.balsa.statemachine.ApplyException if the state machine cannot load it
     */
    public static ReplayedState of(final Path backup, final StateMachine stateMachine) {
        final Disk disk = new FileDisk();
        final LogReplay replay = LogReplay.of(disk, backup, stateMachine);
        return new ReplayedState(
                disk, replay, SnapshotCopy.describe(disk, backup).head().writer(), bytes -> {});
    }

    /**
     * Makes {@link #write} add this number to the index of the backup.
     *
     * @hidden only the command line uses it
     */
    public void skipEntries(final long count) {
        skippedEntries = count;
    }

    /** Answers a query as a node would for a client without a user. An exception of the state machine is passed on. */
    public byte[] query(final byte[] query) {
        return replay.query(query);
    }

    /** Like {@link #query(byte[])}, for a typed service. */
    public <Q, R> R query(final Codecs<?, Q, R> codecs, final Q query) {
        return codecs.results().decode(query(codecs.queries().encode(query)));
    }

    /** Returns the index of the last entry in the state. */
    public long lastIndex() {
        return replay.appliedIndex();
    }

    /** Returns the cluster's time at the last entry, in milliseconds since 1970. Returns 0 if the state machine has not used the clock. */
    public long timeMs() {
        return replay.timeMs();
    }

    /**
     * Returns the index of the entry that set the clock to {@code timeMs()}, or 0 if that entry was not replayed. The state may contain
     * commands that follow that entry. The leader received these commands at most {@link io.balsa.statemachine.TimedStateMachine#timeStepMs}
     * after {@code timeMs()}.
     */
    public long timeIndex() {
        return replay.timeIndex();
    }

    /**
     * Returns the client sessions that are open in the state.
     *
     * @hidden only the command line uses it
     */
    public List<SessionSummary> sessions() {
        return replay.sessions().summaries();
    }

    /**
     * Writes the state as a backup, from which {@link NodeRestore} creates the nodes of a new cluster.
     *
     * @param to path of the backup, which must not exist yet
     * @throws IllegalArgumentException if the state machine does not support snapshots
     * @throws StorageException if the backup cannot be written
     */
    public SnapshotFile write(final Path to) {
        final Path folder = to.resolveSibling(to.getFileName() + UNFINISHED);
        if (disk.isTaken(folder)) {
            throw new StorageException("an unfinished backup already exists: folder=" + folder
                    + "; delete it unless another command is still writing it, or choose another name");
        }
        final Path workFolder = replay.workFolder();
        try {
            if (workFolder != null) {
                return SnapshotCopy.copy(
                        disk, replay.writeIn(workFolder, writer, skippedEntries).path(), to, progress);
            }
            try {
                final SnapshotFile written = replay.writeIn(folder, writer, skippedEntries);
                SnapshotCopy.verify(disk, written.path(), progress);
                SnapshotCopy.requireFree(disk, to);
                disk.rename(written.path(), to);
                disk.syncDirectory(Objects.requireNonNull(to.toAbsolutePath().getParent()));
                return new SnapshotFile(to, written.head(), written.length());
            } finally {
                Folders.delete(disk, folder);
            }
        } catch (final IOException e) {
            throw StorageException.of("backup cannot be written", to, e);
        }
    }

    @Override
    public void close() {
        replay.close();
    }
}
