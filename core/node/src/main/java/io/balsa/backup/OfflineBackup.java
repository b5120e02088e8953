package io.balsa.backup;

import io.balsa.disk.Disk;
import io.balsa.disk.StorageException;
import io.balsa.log.EntryConsumer;
import io.balsa.log.directory.LogSalvage;
import io.balsa.node.NodeRestore;
import io.balsa.node.restore.LogReplay;
import io.balsa.snapshot.QuarantineMark;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.statemachine.StateMachine;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Creates a backup from the data directories of nodes, without a running cluster. Use it to get the newest state after a majority of the nodes
 * is lost. You can also use it to get an earlier state, for example the state before data was deleted by mistake. This class combines the
 * snapshots and logs of all directories, and applies the result to the state machine. The directories are not changed.
 *
 * <p>{@link NodeRestore} then creates the nodes of a new cluster from the backup.
 *
 * <p>Threading: one owner; does blocking disk I/O. Errors: {@link StorageException} if the directories cannot be read,
 * {@link io.balsa.statemachine.ApplyException} if the state machine fails.
 */
public final class OfflineBackup {
    private final Disk disk;
    private final LongConsumer progress;
    private final List<RemainingNode> nodes;
    /** The node with the most up-to-date log among the nodes that are not witnesses. */
    private final RemainingNode best;

    private final RemainingLog log;

    private OfflineBackup(final Disk disk, final LongConsumer progress, final List<RemainingNode> nodes) {
        this.disk = disk;
        this.progress = progress;
        this.nodes = nodes;
        final List<RemainingNode> full =
                nodes.stream().filter(node -> !node.isWitness()).toList();
        if (full.isEmpty()) {
            throw new IllegalArgumentException("nothing to back up: a witness stores no data: directory="
                    + nodes.get(0).directory() + "; add the directory of a node that is not a witness");
        }
        best = full.get(0);
        // The entries of a quarantined node are right, but its snapshots are not.
        final List<RemainingNode> trusted = full.stream()
                .filter(node -> !disk.exists(QuarantineMark.pathIn(node.directory())))
                .toList();
        if (trusted.isEmpty()) {
            throw new IllegalArgumentException("the state of this node differs from that of its cluster: file="
                    + QuarantineMark.pathIn(best.directory())
                    + "; add the directory of another node, or delete the file to accept this state");
        }
        log = new RemainingLog(
                disk,
                trusted.stream().flatMap(node -> node.snapshots().stream()).toList(),
                full.stream()
                        .flatMap(node -> LogSalvage.runsOf(disk, node.directory(), progress).stream())
                        .toList());
    }

    /**
     * Reads the data directories.
     *
     * @param directories data directories of one or more nodes of a cluster; more directories make it more likely that no entry is missing
     * @param progress called after each read, with the number of bytes of that read
     * @throws IllegalArgumentException if the directories belong to different clusters, or contain different logs because their cluster was
     *     started twice
     */
    public static OfflineBackup of(final Disk disk, final List<Path> directories, final LongConsumer progress) {
        if (directories.isEmpty()) {
            throw new IllegalArgumentException("no data directory; name at least one");
        }
        return new OfflineBackup(
                disk,
                progress,
                RemainingNode.sorted(directories.stream()
                        .map(directory -> RemainingNode.read(disk, directory, progress))
                        .toList()));
    }

    /**
     * Returns the nodes. The node with the most up-to-date log comes first.
     *
     * @hidden only the command line uses it
     */
    public List<RemainingNode> nodes() {
        return nodes;
    }

    /** Returns the index of the last entry that can be restored from all data directories combined, 0 for none. */
    public long lastIndex() {
        return log.lastIndex();
    }

    /**
     * Returns the term of the entry at {@link #lastIndex}. If the last entry of a witness has a later term, the data directories lack some
     * entries. The missing entries may have been acknowledged.
     */
    public long lastTerm() {
        return log.lastTerm();
    }

    /**
     * Returns the highest log index that any member is known to have reached. If this is more than {@link #lastIndex}, some entries are
     * missing. The missing entries may have been acknowledged. Members whose directories are lost may have had even more entries.
     */
    public long highestIndex() {
        return nodes.stream().mapToLong(RemainingNode::highestIndex).reduce(lastIndex(), Math::max);
    }

    /**
     * Calls the consumer for each readable entry that may have been acknowledged, but is not in the restored state. These are the entries
     * after the requested index or time, and those after a missing part of the log.
     *
     * @hidden only the command line uses it
     */
    public void forEachLeftOut(final ReplayedState state, final EntryConsumer consumer) {
        log.forEachAfter(state.lastIndex(), () -> false, consumer);
        log.forEachUnreachable(consumer);
    }

    /**
     * Creates the backup. This method calls {@link #replay} and then {@link ReplayedState#write}.
     *
     * @param to path of the backup, which must not exist yet
     */
    public SnapshotFile create(
            final Supplier<? extends StateMachine> stateMachines,
            final long lastIndex,
            final long lastMs,
            final Path to) {
        SnapshotCopy.requireFree(disk, to);
        try (ReplayedState state = replay(stateMachines, lastIndex, lastMs)) {
            return state.write(to);
        }
    }

    /**
     * Restores a state.
     *
     * @param stateMachines creates empty state machines. This method may create several. The returned state keeps one and closes it later;
     *     this method closes the others
     * @param lastIndex last entry to apply; {@link Long#MAX_VALUE} for all
     * @param lastMs time limit in milliseconds since 1970, or {@link Long#MAX_VALUE} for no limit. Entries that the leader received after
     *     this time are not applied
     * @throws IllegalArgumentException if the nodes no longer have the state at this index or time
     */
    public ReplayedState replay(
            final Supplier<? extends StateMachine> stateMachines, final long lastIndex, final long lastMs) {
        final LogReplay replay = begin(stateMachines, lastIndex, lastMs);
        try {
            apply(replay, Math.min(lastIndex, log.lastIndex()), lastMs);
            return new ReplayedState(disk, replay, best.identity(), progress);
        } catch (final Throwable e) {
            replay.close();
            throw e;
        }
    }

    /**
     * Loads the newest snapshot that is at or before both the requested index and the requested time. If there is none, begins with an
     * empty state.
     */
    private LogReplay begin(
            final Supplier<? extends StateMachine> stateMachines, final long lastIndex, final long lastMs) {
        for (final SnapshotFile snapshot : log.snapshots()) {
            final long index = snapshot.head().index();
            if (index == lastIndex || (index < lastIndex && index + 1 >= log.firstIndex())) {
                final LogReplay replay = LogReplay.of(disk, snapshot.path(), stateMachines.get());
                if (replay.timeMs() <= lastMs) {
                    return replay;
                }
                replay.close();
            }
        }
        if (log.firstIndex() > 1) {
            throw new IllegalArgumentException("this state is no longer available: the log begins with index "
                    + log.firstIndex() + "; use a later index or time, the archive, or an older backup");
        }
        return new LogReplay(disk, stateMachines.get());
    }

    private void apply(final LogReplay replay, final long lastIndex, final long lastMs) {
        final ReplayRange range = new ReplayRange(replay, lastIndex, lastMs);
        log.forEachAfter(replay.appliedIndex(), range::isWhole, range);
        if (!range.isWhole()) {
            throw new StorageException("the log has changed while it was read: expected index=" + lastIndex
                    + ", found index=" + replay.appliedIndex() + "; stop the nodes, and try again");
        }
        if (lastMs != Long.MAX_VALUE && replay.timeMs() == 0) {
            throw new IllegalArgumentException(
                    "nothing to back up: the log contains no write from before the requested time;"
                            + " give a later time, or an index");
        }
        if (replay.appliedIndex() == 0) {
            throw new IllegalArgumentException("nothing to back up: the log is empty, or the snapshot that precedes"
                    + " the log is missing: directory=" + best.directory());
        }
    }
}
