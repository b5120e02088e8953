package io.balsa.backup;

import io.balsa.disk.Disk;
import io.balsa.log.EntryConsumer;
import io.balsa.log.directory.EntryRun;
import io.balsa.log.directory.NewestSnapshot;
import io.balsa.snapshot.SnapshotFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.agrona.collections.MutableLong;

/**
 * The most complete log that can be built from the snapshots and entries of several nodes. Entries of one node can replace a damaged part in the
 * log of another node.
 *
 * <p>The log must agree with the newest snapshot, because that state was committed. If several logs agree with it, Raft's election rule
 * decides: the higher term of the last entry wins, then the higher index. So if a majority of the voters is undamaged, the chosen log has
 * all acknowledged entries.
 *
 * <p>Threading: one owner; does blocking disk I/O.
 */
final class RemainingLog {
    private static final Comparator<EntryRun> BY_START = Comparator.comparingLong(EntryRun::firstIndex);
    private static final Comparator<EntryRun> BY_END =
            Comparator.comparingLong(EntryRun::lastTerm).thenComparingLong(EntryRun::lastIndex);

    private final Disk disk;
    private final List<SnapshotFile> snapshots;
    private final List<EntryRun> runs;
    private final NewestSnapshot newest;
    /**
     * The runs that form the log, in order. A run is a sequence of entries without a gap. Each run supplies the entries until the next run
     * starts.
     */
    private final List<EntryRun> chain = new ArrayList<>();

    /**
     * @param snapshots the undamaged snapshots of all nodes
     * @param runs the entries of all nodes
     */
    RemainingLog(final Disk disk, final List<SnapshotFile> snapshots, final List<EntryRun> runs) {
        this.disk = disk;
        this.snapshots = snapshots.stream()
                .sorted(Comparator.comparingLong(file -> -file.head().index()))
                .toList();
        this.runs = runs.stream().sorted(BY_START).toList();
        newest = RemainingNode.newest(this.snapshots);
        Optional<EntryRun> next = afterSnapshot().stream().max(BY_END);
        while (next.isPresent()) {
            final EntryRun first = next.get();
            chain.add(0, first);
            next = this.runs.stream().filter(first::continues).findFirst();
        }
    }

    /** Returns the ranges of entries that continue the newest snapshot without a gap. */
    private List<EntryRun> afterSnapshot() {
        final List<EntryRun> reached = new ArrayList<>();
        for (final EntryRun run : runs) {
            if (run.touches(newest.index(), newest.term())
                    || (run.firstIndex() > newest.index() && reached.stream().anyMatch(run::continues))) {
                reached.add(run);
            }
        }
        return reached;
    }

    /** Returns the index of the first entry; if there are no entries, the index that the next entry would have. */
    long firstIndex() {
        return chain.isEmpty() ? newest.index() + 1 : chain.get(0).firstIndex();
    }

    /** Returns the index of the last entry, 0 if there is none. */
    long lastIndex() {
        return chain.isEmpty() ? newest.index() : chain.get(chain.size() - 1).lastIndex();
    }

    long lastTerm() {
        return chain.isEmpty() ? newest.term() : chain.get(chain.size() - 1).lastTerm();
    }

    /** Returns the snapshots, newest first. The log continues from any snapshot whose index is at least {@link #firstIndex} - 1. */
    List<SnapshotFile> snapshots() {
        return snapshots;
    }

    /** Passes the entries after an index to the consumer, until {@code isDone} returns true. */
    void forEachAfter(final long index, final BooleanSupplier isDone, final EntryConsumer consumer) {
        for (int i = 0; i < chain.size() && !isDone.getAsBoolean(); i++) {
            final long until = i + 1 < chain.size() ? chain.get(i + 1).firstIndex() - 1 : lastIndex();
            if (until > index) {
                chain.get(i).forEach(disk, (at, term, type, buffer, offset, length) -> {
                    if (at > index && at <= until) {
                        consumer.onEntry(at, term, type, buffer, offset, length);
                    }
                });
            }
        }
    }

    /**
     * Calls the consumer for each entry that can be read but not applied, because earlier entries are missing. Skips an entry if its term
     * is older than the term of this log's last entry, or if it contradicts the newest snapshot. Such an entry was never committed.
     */
    void forEachUnreachable(final EntryConsumer consumer) {
        final MutableLong passed = new MutableLong(newest.index());
        for (final EntryRun run : runs) {
            if (run.firstIndex() > newest.index()
                    && run.lastIndex() > passed.get()
                    && isLater(run.lastIndex(), run.lastTerm())) {
                run.forEach(disk, (index, term, type, buffer, offset, length) -> {
                    if (index > passed.get() && isLater(index, term)) {
                        passed.set(index);
                        consumer.onEntry(index, term, type, buffer, offset, length);
                    }
                });
            }
        }
    }

    private boolean isLater(final long index, final long term) {
        return term > lastTerm() || (term == lastTerm() && index > lastIndex());
    }
}
