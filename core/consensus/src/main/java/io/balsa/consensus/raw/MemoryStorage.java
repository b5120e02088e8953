package io.balsa.consensus.raw;

import io.balsa.consensus.membership.Membership;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A storage in memory, for tests, or as the cache of a log on disk. It keeps all entries until {@link #compact}.
 *
 * <p>Threading: thread-safe. Errors: an {@link IllegalArgumentException} for an index out of range.
 */
public final class MemoryStorage implements Storage {
    private final Membership firstMembers;
    private final EntryList log = new EntryList(1);
    /** A copy that needs no lock, because the node reads it before each batch. */
    private volatile long firstIndex = 1;

    private long baseTerm;
    private HardState hardState = HardState.EMPTY;
    private @Nullable Snapshot snapshot;
    private long receivedIndex;
    private long wantedIndex;

    /** Creates an empty storage. All nodes of a group need the same first members, also the nodes that join later. */
    public MemoryStorage(final Membership firstMembers) {
        this.firstMembers = firstMembers;
    }

    /** Stores the snapshot, the entries and the hard state of a batch. */
    public synchronized void save(final Ready ready) {
        if (ready.snapshot() != null) {
            applySnapshot(ready.snapshot());
        }
        append(ready.entries());
        if (ready.hardState() != null) {
            setHardState(ready.hardState());
        }
    }

    /** Stores the hard state. */
    public synchronized void setHardState(final HardState state) {
        hardState = state;
    }

    /** Stores consecutive entries. They replace all entries from the index of the first one on. */
    public synchronized void append(final List<Entry> entries) {
        long minIndex = appliedIndex() + 1;
        long maxIndex = log.lastIndex() + 1;
        for (final Entry entry : entries) {
            checkRange("an entry does not continue the log", entry.index(), minIndex, maxIndex);
            minIndex = entry.index() + 1;
            maxIndex = minIndex;
        }
        if (!entries.isEmpty()) {
            log.put(EntrySlice.of(entries));
        }
    }

    /** Replaces the whole log with a snapshot. */
    public synchronized void applySnapshot(final Snapshot received) {
        checkRange("the snapshot is older than the stored one", received.index(), appliedIndex(), Long.MAX_VALUE);
        snapshot = received;
        receivedIndex = received.index();
        baseTerm = received.term();
        log.reset(received.index() + 1);
        firstIndex = log.firstIndex();
    }

    /**
     * Stores the result of {@link RawNode#createSnapshot}, unless a newer snapshot has arrived. The log stays as it is. A snapshot from the
     * leader also wins at the same index, because it may replace a damaged state.
     */
    public synchronized void saveSnapshot(final Snapshot created) {
        checkRange("the snapshot is beyond the log", created.index(), 1, log.lastIndex());
        if (created.index() >= appliedIndex() && created.index() > receivedIndex) {
            snapshot = created;
        }
    }

    /** Deletes the entries up to an index, inclusive. The snapshot must contain them. */
    public synchronized void compact(final long index) {
        if (index >= log.firstIndex()) {
            checkRange("no snapshot contains the entries to delete", index, 0, appliedIndex());
            baseTerm = term(index);
            log.removeUpTo(index);
            firstIndex = log.firstIndex();
        }
    }

    @Override
    public synchronized HardState hardState() {
        return hardState;
    }

    @Override
    public synchronized long appliedIndex() {
        return snapshot == null ? 0 : snapshot.index();
    }

    @Override
    public synchronized Membership membership() {
        return snapshot == null ? firstMembers : snapshot.membership();
    }

    @Override
    public long firstIndex() {
        return firstIndex;
    }

    @Override
    public synchronized long lastIndex() {
        return log.lastIndex();
    }

    @Override
    public synchronized long term(final long index) {
        checkRange("the term is not known", index, log.firstIndex() - 1, log.lastIndex());
        return index < log.firstIndex() ? baseTerm : log.get(index).term();
    }

    @Override
    public synchronized List<Entry> entries(final long fromIndex, final long untilIndexExclusive, final long maxBytes) {
        checkRange("the range ends outside the log", untilIndexExclusive, fromIndex, log.lastIndex() + 1);
        return fromIndex < log.firstIndex() || fromIndex == untilIndexExclusive
                ? List.of()
                : log.slice(fromIndex, untilIndexExclusive, maxBytes);
    }

    @Override
    public synchronized @Nullable Snapshot snapshot(final long minIndex) {
        return appliedIndex() >= minIndex ? snapshot : null;
    }

    @Override
    public synchronized @Nullable Snapshot snapshot(final long minIndex, final long receiverId) {
        wantedIndex = Math.max(wantedIndex, minIndex);
        return snapshot(minIndex);
    }

    /** Returns whether a follower waits for a newer snapshot. Call {@link #saveSnapshot} then, as soon as a newer entry is applied. */
    public synchronized boolean isSnapshotWanted() {
        return wantedIndex > appliedIndex();
    }

    private static void checkRange(final String problem, final long index, final long min, final long max) {
        if (index < min || index > max) {
            throw new IllegalArgumentException(problem + ": index=" + index + ", min=" + min + ", max=" + max);
        }
    }
}
