package io.balsa.log.directory;

import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.Folders;
import io.balsa.disk.PathText;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.format.LogConfig;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.log.state.ConflictMark;
import io.balsa.log.state.OriginMark;
import io.balsa.log.state.PeerIndexFile;
import io.balsa.log.state.StateFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The owner and the paths of a {@link HostDirectory}. */
public record HostLayout(Disk disk, Path path, StorageIdentity identity, boolean isWitness, int loopCount) {
    /** The folder of a state on disk, in the folder of its group. */
    public static final String STATE_FOLDER = "state";

    /** The folders that a group has in both formats. */
    public static final List<String> GROUP_FOLDERS = List.of(Damage.SNAPSHOT_DIRECTORY, "state-invalid", STATE_FOLDER);

    /** Returns whether a directory has format 2. */
    public static boolean isAt(final Disk disk, final Path path) {
        return disk.exists(IdentityFile.pathIn(path)) && identityIn(disk, path).isOfHost();
    }

    /** Reads the layout without locking the directory. */
    public static HostLayout read(final Disk disk, final Path path) {
        final IdentityFile stored = identityIn(disk, path);
        if (!stored.isOfHost()) {
            throw new StorageException("data directory belongs to a node with one group: path=" + path
                    + ", expected format 2, found format 1; start a RaftNode with it, or run "
                    + PathText.command("log convert ")
                    + PathText.quoted(path));
        }
        if (!stored.complete()) {
            throw new StorageException("data directory is not fully initialized, and holds no data yet: path=" + path
                    + "; start the host to initialize it");
        }
        return new HostLayout(disk, path, stored.identity(), stored.isWitness(), stored.loopCount());
    }

    private static IdentityFile identityIn(final Disk disk, final Path path) {
        try {
            return IdentityFile.readAny(disk, path);
        } catch (final IOException e) {
            throw DirectoryFiles.unusable(path, e);
        }
    }

    HostLayout withLoops(final int count) {
        return new HostLayout(disk, path, identity, isWitness, count);
    }

    /** Replaces {@code node.id}, atomically and durably. */
    public void write(final boolean isComplete) throws IOException {
        new IdentityFile(identity, isComplete, new int[0], isWitness, loopCount).write(disk, path);
    }

    public Path logOf(final int loop) {
        return DirectoryFiles.logOf(path.resolve(Damage.LOOPS_DIRECTORY).resolve(Integer.toString(loop)));
    }

    /** Returns the identity in the files of a log. It differs by loop, so that recovery rejects a segment of another loop. */
    public StorageIdentity identityOf(final int loop) {
        return new StorageIdentity(identity.clusterId(), identity.nodeId(), identity.incarnation() + 1 + loop);
    }

    public Path groups() {
        return path.resolve("groups");
    }

    public Path directoryOf(final int groupId) {
        return groups().resolve(Integer.toString(groupId));
    }

    /** Creates an empty log for a loop, in place of any files in {@code directory}. */
    public void createLog(final int loop, final Path directory, final LogConfig config) throws IOException {
        disk.createDirectories(groups());
        SegmentedLog.create(disk, directory, identityOf(loop), config);
        disk.syncWayTo(directory);
    }

    /** Returns where a repair writes the new log. */
    public Path repairedLogOf(final int loop) {
        return logOf(loop).resolveSibling("repaired");
    }

    /** Switches to the complete, repaired log. Returns the new folder of the damaged one. */
    public Path useRepairedLog(final int loop) throws IOException {
        final Path damaged = Folders.freeName(disk, logOf(loop).resolveSibling(LogRepair.DAMAGED));
        disk.createDirectories(repairMark());
        disk.syncWayTo(repairMark());
        disk.rename(logOf(loop), damaged);
        finishRepairs();
        return damaged;
    }

    /** Runs a task if a log was repaired since the task has last ended. */
    public void afterRepair(final Runnable task) {
        if (disk.exists(repairMark())) {
            task.run();
            try {
                Folders.delete(disk, repairMark());
            } catch (final IOException e) {
                throw DirectoryFiles.unusable(path, e);
            }
        }
    }

    private Path repairMark() {
        return path.resolve("just-repaired");
    }

    /** Does the second rename of {@link #useRepairedLog}, also after a crash. */
    void finishRepairs() throws IOException {
        for (int loop = 0; loop < loopCount; loop++) {
            if (!disk.exists(logOf(loop)) && disk.exists(repairedLogOf(loop))) {
                disk.rename(repairedLogOf(loop), logOf(loop));
            }
            if (disk.exists(logOf(loop))) {
                disk.syncWayTo(logOf(loop));
            }
        }
    }

    /** Moves the folders of a converted node to group 0, and deletes its other files. The hard state goes last, and marks this work. */
    void finishConversion() throws IOException {
        if (!disk.exists(StateFile.HARD_STATE.pathIn(path))) {
            return;
        }
        final Path group = directoryOf(0);
        disk.createDirectories(group);
        // This also makes the new node.id durable, before any file of format 1 changes.
        disk.syncWayTo(group);
        for (final String name : Stream.concat(GROUP_FOLDERS.stream(), Stream.of(ConflictMark.NAME))
                .toList()) {
            if (disk.exists(path.resolve(name))) {
                disk.rename(path.resolve(name), group.resolve(name));
            }
        }
        disk.syncDirectory(group);
        for (final Path old : List.of(
                DirectoryFiles.logOf(path),
                OriginMark.pathIn(path),
                PeerIndexFile.pathIn(path),
                StateFile.CATCH_UP.pathIn(path),
                StateFile.MEMBERSHIP.pathIn(path),
                StateFile.HARD_STATE.pathIn(path))) {
            Folders.delete(disk, old);
            disk.syncDirectory(path);
        }
    }
}
