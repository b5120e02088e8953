package io.balsa.tools.data;

import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.directory.DirectoryInspection;
import io.balsa.log.directory.DirectoryInspector;
import io.balsa.log.directory.LogInspection;
import io.balsa.log.directory.NewestSnapshot;
import io.balsa.log.format.SegmentReport;
import io.balsa.log.format.SegmentReport.FoundDamage;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotInspector;
import io.balsa.snapshot.SnapshotReport;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Everything that was found in a node's data directory.
 *
 * @param directory the identity, the hard state, the log, and the index that the node must reach before it votes again
 * @param snapshots the snapshots, oldest first
 */
record DataReport(DirectoryInspection directory, List<SnapshotReport> snapshots) {
    /**
     * Reads a data directory and verifies all its checksums. If there is damage, reads the directory a second time, because a running node
     * may have changed a file during the first read.
     *
     * @param progress called after each read, with the number of bytes of that read
     */
    static DataReport of(final Disk disk, final Path directory, final LongConsumer progress) {
        final DataReport first = ofStopped(disk, directory, progress);
        return first.problems().isEmpty() ? first : ofStopped(disk, directory, progress);
    }

    /** Reads a data directory once. That is enough for a stopped node. For a running node, {@code of} may call this method twice. */
    static DataReport ofStopped(final Disk disk, final Path directory, final LongConsumer progress) {
        // Read the log before the snapshots. A running node stores a snapshot before it removes the covered entries.
        // So if the node has removed entries from the log, the later read finds the snapshot that covers them.
        final StorageIdentity identity = DirectoryInspector.identityOf(disk, directory);
        final Supplier<List<SnapshotReport>> snapshots =
                () -> SnapshotInspector.inspect(disk, directory, identity, progress);
        final DirectoryInspection found =
                DirectoryInspector.inspect(disk, directory, () -> newestOf(snapshots.get()), progress);
        return new DataReport(found, snapshots.get());
    }

    /** Returns one line per problem, with what to do; empty when everything is intact. */
    List<String> problems() {
        final List<String> problems = new ArrayList<>();
        add(problems, directory.hardStateDamage());
        add(problems, directory.catchUpDamage());
        problems.addAll(directory.otherDamage());
        addProblems(problems, directory.log());
        for (final SnapshotReport snapshot : snapshots) {
            add(problems, snapshot.damage());
        }
        add(problems, gap());
        return problems;
    }

    static void addProblems(final List<String> problems, final LogInspection log) {
        add(problems, log.manifestDamage());
        log.segments().forEach(segment -> add(problems, problemOf(segment)));
    }

    /** Returns a problem that would prevent a start even after a repair of the log. Returns null if there is no such problem. */
    @Nullable
    String obstacle() {
        return directory.hardStateDamage() != null ? directory.hardStateDamage() : gap();
    }

    /** Returns a message if entries are missing between the snapshot and the log. Otherwise returns null. */
    private @Nullable String gap() {
        final long baseIndex = directory.log().baseIndex();
        return newestSnapshot().reaches(baseIndex)
                ? null
                : "entries are missing between snapshot and log: directory=" + directory.path()
                        + ", log begins after=" + baseIndex + ", newest intact snapshot ends at="
                        + newestSnapshot().index() + "; put the missing snapshot back, or replace this node";
    }

    /** Returns a description of the newest intact snapshot. */
    NewestSnapshot newestSnapshot() {
        return newestOf(snapshots);
    }

    /** Returns a description of the newest intact snapshot in a data directory. */
    static NewestSnapshot newestSnapshotIn(final Disk disk, final Path directory) {
        return newestOf(SnapshotInspector.inspect(
                disk, directory, DirectoryInspector.identityOf(disk, directory), bytes -> {}));
    }

    static NewestSnapshot newestOf(final List<SnapshotReport> snapshots) {
        NewestSnapshot newest = NewestSnapshot.NONE;
        for (final SnapshotReport snapshot : snapshots) {
            final SnapshotFile file = snapshot.found();
            if (snapshot.isWhole() && file != null && file.head().index() > newest.index()) {
                newest = new NewestSnapshot(file.head().index(), file.head().term());
            }
        }
        return newest;
    }

    private static @Nullable String problemOf(final SegmentReport segment) {
        final FoundDamage damage = segment.damage();
        if (damage == null) {
            return null;
        }
        if (!damage.repairable()) {
            return damage.found();
        }
        return segment.state() == SegmentReport.State.MISSING
                ? Damage.missing(segment.file(), damage.found()).getMessage()
                : Damage.at(segment.file(), damage.offset(), damage.expected(), damage.found())
                        .getMessage();
    }

    static void add(final List<String> problems, final @Nullable String problem) {
        if (problem != null) {
            problems.add(problem);
        }
    }
}
