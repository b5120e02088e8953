package io.balsa.testkit;

import io.balsa.consensus.raw.Entry;
import io.balsa.consensus.raw.HardState;
import io.balsa.consensus.raw.Ready;
import io.balsa.consensus.raw.Snapshot;
import io.balsa.consensus.raw.Storage;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What a {@link Storage} must contain after a series of writes. It shares no code with {@code MemoryStorage}, which it also tests. */
final class StorageModel {
    /** All entries after the last received snapshot. A compaction deletes none, because the storage may keep any number of them. */
    private final NavigableMap<Long, Entry> log = new TreeMap<>();

    private long baseIndex;
    private long baseTerm;
    private HardState hardState = HardState.EMPTY;
    private long syncedCommit;
    private @Nullable Snapshot snapshot;

    void save(final Ready ready) {
        if (ready.snapshot() != null) {
            snapshot = ready.snapshot();
            baseIndex = snapshot.index();
            baseTerm = snapshot.term();
            log.clear();
        }
        for (final Entry entry : ready.entries()) {
            log.tailMap(entry.index()).clear();
            log.put(entry.index(), entry);
        }
        if (ready.hardState() != null) {
            hardState = ready.hardState();
            if (ready.mustSync()) {
                syncedCommit = hardState.commit();
            }
        }
    }

    void compact(final Snapshot own) {
        snapshot = own;
    }

    HardState hardState() {
        return hardState;
    }

    /** Returns the lowest commit index that the storage may report. */
    long syncedCommit() {
        return syncedCommit;
    }

    /** Returns the highest commit index that the storage may report. A snapshot contains only committed entries. */
    long commitIndex() {
        return Math.max(hardState.commit(), appliedIndex());
    }

    @Nullable
    Snapshot snapshot() {
        return snapshot;
    }

    long appliedIndex() {
        return snapshot == null ? 0 : snapshot.index();
    }

    /** Returns the index of the last received snapshot, or 0. */
    long baseIndex() {
        return baseIndex;
    }

    long lastIndex() {
        return baseIndex + log.size();
    }

    long term(final long index) {
        return index == baseIndex ? baseTerm : entry(index).term();
    }

    Entry entry(final long index) {
        return Objects.requireNonNull(log.get(index));
    }
}
