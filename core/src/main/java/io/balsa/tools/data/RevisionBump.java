package io.balsa.tools.data;

import io.balsa.backup.ReadingProgress;
import io.balsa.backup.ReplayedState;
import io.balsa.disk.Disk;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.statemachine.ApplyException;
import io.balsa.statemachine.StateMachine;
import io.balsa.tools.ClusterException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The option of a restore that skips the numbers which the old cluster gave out after the backup. Lock tokens are revisions. Versions of keys
 * and ids of leases are log indexes. So both the revision and the log index are raised. The result depends only on the backup and the option.
 */
final class RevisionBump {
    static final long ADVISED = 1_000_000_000_000L;
    /** Leaves room below 2^53. Many readers of JSON round larger numbers. */
    private static final long MOST = 1_000 * ADVISED;

    static final String WARNING =
            "warning: a key-value store that is restored like this gives out revisions, lock tokens and lease ids"
                    + " again, and old watches miss changes; if it replaces a store that had clients,"
                    + " restore it with --bump-revision " + ADVISED;

    static final String IMPORT_WARNING =
            "note: if etcd has accepted writes after this file was saved, restore it with --bump-revision " + ADVISED;

    @Option(
            names = "--bump-revision",
            paramLabel = "N",
            description = "For the key-value store: skip N revisions, lock tokens, key versions and lease ids, and"
                    + " compact the history, which ends old watches. N must exceed the number of"
                    + " changes since the backup. Example: " + ADVISED + ".")
    private @Nullable Long count;

    @Option(
            names = "--mark-compacted",
            description = "Accepted as in etcd; --bump-revision always compacts the history.")
    private boolean marksCompacted;

    void check() {
        if (count == null && marksCompacted) {
            throw new IllegalArgumentException("--mark-compacted cannot be used alone; add --bump-revision " + ADVISED);
        }
        if (count != null && (count < 1 || count > MOST)) {
            throw new IllegalArgumentException(
                    "the number is out of range: --bump-revision=" + count + "; use 1 to " + MOST);
        }
    }

    boolean isWanted() {
        return count != null;
    }

    /**
     * Passes the backups of groups to an action. With the option, the action gets copies with the raised numbers, under the same file names.
     *
     * @param scratch a new folder for the copies, which is deleted afterwards
     */
    void withGroups(
            final BundledService service,
            final Disk disk,
            final SortedMap<Integer, SnapshotFile> backups,
            final Path scratch,
            final PrintWriter err,
            final Consumer<SortedMap<Integer, SnapshotFile>> action) {
        if (count == null) {
            action.accept(backups);
            err.println(WARNING);
            return;
        }
        final LongConsumer progress = new ReadingProgress(err::println);
        final SortedMap<Integer, SnapshotFile> copies = new TreeMap<>();
        ScratchFolder.use(disk, scratch, err, folder -> {
            backups.forEach((id, file) -> copies.put(
                    id, write(service, disk, file, folder.resolve(file.path().getFileName()), progress)));
            action.accept(copies);
        });
    }

    /** Writes a copy of the backup with the raised numbers. */
    SnapshotFile write(
            final BundledService service,
            final Disk disk,
            final SnapshotFile backup,
            final Path to,
            final LongConsumer progress) {
        final long skipped = Objects.requireNonNull(count);
        final StateMachine store = service.newStateMachine();
        try (ReplayedState state = ReplayedState.of(disk, backup, store, progress)) {
            service.skipRevisions(store, skipped);
            state.skipEntries(skipped);
            return state.write(to);
        } catch (final ApplyException e) {
            throw new ClusterException(
                    "the backup cannot be loaded as a key-value store: file=" + backup.path() + ", cause="
                            + e.getCause() + "; for another state machine, leave out --bump-revision",
                    e);
        }
    }
}
