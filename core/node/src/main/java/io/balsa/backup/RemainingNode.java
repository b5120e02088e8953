package io.balsa.backup;

import io.balsa.codec.TermStart;
import io.balsa.disk.Disk;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.directory.DirectoryInspection;
import io.balsa.log.directory.DirectoryInspector;
import io.balsa.log.directory.LogInspection;
import io.balsa.log.directory.NewestSnapshot;
import io.balsa.log.format.SegmentReport;
import io.balsa.log.state.Origin;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotInspector;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;

/**
 * The usable content of a node's data directory: its snapshots, and the log entries after them up to the first damaged entry.
 * {@link OfflineBackup} combines the snapshots and entries of several nodes.
 *
 * <p>Nodes are sorted by Raft's election rule: the higher term of the last entry wins, then the higher index. So if a majority of the
 * members has survived, the first node in this order has all acknowledged entries. If that node is a witness, it has only the indexes and
 * terms of these entries.
 *
 * @param directory the data directory
 * @param identity the node that owns the directory
 * @param origin number that identifies the log, 0 if not known
 * @param snapshots the undamaged snapshots, newest first
 * @param firstIndex index of the first entry in the log; if there are no usable entries, the index that the next entry would have
 * @param lastIndex index of the last entry that snapshots and log contain, 0 if there is none
 * @param lastTerm term of that entry
 * @param highestIndex highest log index that this node or another member has reached, according to this directory
 * @param isWitness whether the node is a witness. Its snapshots and entries contain no data; they only show which entries the other nodes lack
 */
public record RemainingNode(
        Path directory,
        StorageIdentity identity,
        long origin,
        List<SnapshotFile> snapshots,
        long firstIndex,
        long lastIndex,
        long lastTerm,
        long highestIndex,
        boolean isWitness)
        implements Comparable<RemainingNode> {
    private static final Comparator<RemainingNode> ORDER = Comparator.comparingLong(RemainingNode::lastTerm)
            .thenComparingLong(RemainingNode::lastIndex)
            .reversed();

    /** Copies the list. */
    public RemainingNode {
        snapshots = List.copyOf(snapshots);
    }

    /**
     * Reads a data directory without changing it.
     *
     * @param progress called after each read, with the number of bytes of that read
     * @throws StorageException if it is not the data directory of a node, or cannot be read
     */
    static RemainingNode read(final Disk disk, final Path directory, final LongConsumer progress) {
        final StorageIdentity identity = DirectoryInspector.identityOf(disk, directory);
        // Read the log before the snapshots. A running node publishes a snapshot before it removes the entries that the
        // snapshot covers. With this order of reading, no entry is missed.
        final DirectoryInspection found = DirectoryInspector.inspect(
                disk, directory, () -> newest(snapshots(disk, directory, identity, progress)), progress);
        final List<SnapshotFile> snapshots = snapshots(disk, directory, identity, progress);
        final NewestSnapshot newest = newest(snapshots);
        final boolean isDamaged = found.log().firstDamaged() != null;
        final LogInspection log = isDamaged ? DirectoryInspector.inspectBehind(disk, directory, newest) : found.log();
        final boolean isConnected = newest.reaches(log.baseIndex());
        // A node discards its log if the log conflicts with a received snapshot. But the node may have stopped before
        // it could discard the log. So use the log only if its term at the snapshot's index matches the snapshot.
        final boolean isContinued =
                isConnected && DirectoryInspector.termAt(disk, log, newest.index()) == newest.term();
        final LastEntry last = isContinued ? LastEntry.of(log) : new LastEntry(newest.index(), newest.term());
        final long ownIndex = isDamaged || !isConnected
                ? DirectoryInspector.highestIndex(disk, directory, found.log())
                : Math.max(last.index(), found.mustCatchUpTo());
        return new RemainingNode(
                directory,
                identity,
                DirectoryInspector.originOf(disk, directory).number(),
                snapshots,
                (isContinued ? log.baseIndex() : newest.index()) + 1,
                last.index(),
                last.term(),
                Math.max(ownIndex, DirectoryInspector.othersIndex(disk, directory)),
                found.isOfWitness());
    }

    /**
     * Sorts the nodes so that the most up-to-date log comes first. Throws an exception if the nodes differ in their cluster id or in their
     * log's origin (its random id).
     */
    static List<RemainingNode> sorted(final List<RemainingNode> nodes) {
        final RemainingNode first = nodes.get(0);
        for (final RemainingNode node : nodes) {
            if (node.identity().clusterId() != first.identity().clusterId()) {
                throw new IllegalArgumentException("the directories belong to different clusters: " + first.directory()
                        + " has cluster id " + first.identity().clusterId() + ", " + node.directory() + " has "
                        + node.identity().clusterId() + "; specify only the directories of one cluster");
            }
        }
        final List<RemainingNode> known =
                nodes.stream().filter(node -> node.origin() != 0).toList();
        for (final RemainingNode one : known) {
            for (final RemainingNode other : known) {
                if (!TermStart.fit(one.origin(), other.origin())) {
                    throw new IllegalArgumentException("the cluster was started twice with empty directories, so"
                            + " there are different logs: " + one.directory() + " has origin "
                            + Origin.text(one.origin()) + ", " + other.directory() + " has "
                            + Origin.text(other.origin()) + "; specify only the directories of the log to keep");
                }
            }
        }
        return nodes.stream().sorted().toList();
    }

    @Override
    public int compareTo(final RemainingNode other) {
        return ORDER.compare(this, other);
    }

    private static List<SnapshotFile> snapshots(
            final Disk disk, final Path directory, final StorageIdentity identity, final LongConsumer progress) {
        final List<SnapshotFile> whole = new ArrayList<>();
        SnapshotInspector.inspect(disk, directory, identity, progress).stream()
                .filter(report -> report.isWhole())
                .forEach(report -> whole.add(0, Objects.requireNonNull(report.found())));
        return whole;
    }

    /** Returns the index and term of the last entry that the newest snapshot covers. */
    NewestSnapshot newestSnapshot() {
        return newest(snapshots);
    }

    /** Returns the index and term of the last entry that the newest snapshot covers. The newest snapshot must be the first in the list. */
    static NewestSnapshot newest(final List<SnapshotFile> snapshots) {
        return snapshots.isEmpty()
                ? NewestSnapshot.NONE
                : new NewestSnapshot(
                        snapshots.get(0).head().index(), snapshots.get(0).head().term());
    }

    /** The last usable entry of a log. */
    private record LastEntry(long index, long term) {
        static LastEntry of(final LogInspection log) {
            LastEntry last = new LastEntry(log.baseIndex(), log.baseTerm());
            for (final SegmentReport segment : log.usableSegments()) {
                if (segment.lastTerm() > 0) {
                    last = new LastEntry(segment.lastIndex(), segment.lastTerm());
                }
            }
            return last;
        }
    }
}
