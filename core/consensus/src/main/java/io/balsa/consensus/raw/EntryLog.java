package io.balsa.consensus.raw;

import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.membership.Membership;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The payloads of the core's log. Durable entries are in the {@link Storage}, and the <em>unstable</em> ones after them are here.
 *
 * <pre>
 *   ... storage ...|... being written ...|... for the next Ready ...|
 *            persistedIndex          issuedIndex                lastIndex
 * </pre>
 */
final class EntryLog {
    final StoredEntries stored;
    private final Storage storage;
    private final RaftStatus status;
    private final MemberHistory history;
    private final EntryList unstable;
    private long issuedIndex;
    private @Nullable Snapshot unissuedSnapshot;

    EntryLog(final Storage storage, final RaftStatus status, final MemberHistory history, final Aliases ids) {
        stored = new StoredEntries(storage, status, ids);
        this.storage = storage;
        this.status = status;
        this.history = history;
        issuedIndex = status.lastIndex();
        unstable = new EntryList(issuedIndex + 1);
    }

    static IllegalStateException broken(final String problem) {
        return new IllegalStateException(problem + "; test the storage with StorageContract");
    }

    static long sizeOf(final List<Entry> entries) {
        long bytes = 0;
        for (final Entry entry : entries) {
            bytes += entry.sizeBytes();
        }
        return bytes;
    }

    /** Adds an entry of this leader. */
    void add(final Entry entry) {
        unstable.add(entry);
    }

    /** Adds entries that the core has accepted, in place of all entries from the index of the first one on. */
    void put(final EntrySlice entries) {
        unstable.put(entries);
        issuedIndex = Math.min(issuedIndex, entries.get(0).index() - 1);
    }

    void replaceWith(final Snapshot snapshot) {
        unissuedSnapshot = snapshot;
        issuedIndex = snapshot.index();
        unstable.reset(issuedIndex + 1);
    }

    @Nullable
    Snapshot issueSnapshot() {
        final Snapshot snapshot = unissuedSnapshot;
        unissuedSnapshot = null;
        return snapshot;
    }

    List<Entry> issueEntries() {
        final long fromIndex = issuedIndex + 1;
        issuedIndex = unstable.lastIndex();
        return fromIndex > issuedIndex ? EntrySlice.EMPTY : unstable.slice(fromIndex, issuedIndex + 1, Long.MAX_VALUE);
    }

    void releasePersisted() {
        unstable.removeUpTo(status.persistedIndex());
    }

    /**
     * Returns the first entries of a range, or none if they are not loaded yet, or if another thread has just deleted them.
     *
     * @param receiverId a follower, or {@link EntryFetch#STATE_MACHINE}
     */
    List<Entry> read(final long receiverId, final long fromIndex, final long lastIndex, final long maxBytes) {
        return fromIndex >= unstable.firstIndex()
                ? unstable.slice(fromIndex, lastIndex + 1, maxBytes)
                : stored.read(receiverId, fromIndex, Math.min(lastIndex + 1, unstable.firstIndex()), maxBytes);
    }

    /** Returns the first entries of a range, or none if they are not loaded yet. */
    List<Entry> readToApply(final long fromIndex, final long lastIndex, final long maxBytes) {
        final List<Entry> entries = read(EntryFetch.STATE_MACHINE, fromIndex, lastIndex, maxBytes);
        return isAwaitedToApply(fromIndex) ? entries : present(entries, fromIndex);
    }

    /** Returns whether the state machine must wait for the storage to load an entry. */
    boolean isAwaitedToApply(final long index) {
        return stored.isAwaited(EntryFetch.STATE_MACHINE, index);
    }

    List<Entry> readAtStart(final long fromIndex, final long lastIndex, final long maxBytes) {
        return present(stored.readNow(fromIndex, lastIndex + 1, maxBytes), fromIndex);
    }

    private List<Entry> present(final List<Entry> entries, final long fromIndex) {
        if (entries.isEmpty()) {
            throw deletedTooEarly(fromIndex - 1);
        }
        return entries;
    }

    /** Returns the index of the last entry that the owner has deleted. */
    long compactedIndex(final long maxAppliedIndex) {
        final long index = storage.firstIndex() - 1;
        if (index > status.baseIndex()) {
            if (index > maxAppliedIndex) {
                throw deletedTooEarly(maxAppliedIndex);
            }
            final long storedIndex = storage.appliedIndex();
            final Membership stored = storage.membership();
            // Another thread may store a snapshot between the calls.
            if (storedIndex <= maxAppliedIndex && storedIndex == storage.appliedIndex()) {
                history.check(storedIndex, stored);
            }
            history.forgetBefore(index);
        }
        return index;
    }

    private IllegalStateException deletedTooEarly(final long maxAppliedIndex) {
        return new IllegalStateException("the storage has deleted entries that are not applied: firstIndex="
                + storage.firstIndex() + ", appliedIndex<=" + maxAppliedIndex
                + "; compact only up to the last applied entry, and call applyConfChange first");
    }

    @Nullable
    Snapshot snapshot(final long minIndex, final long receiverId) {
        final Snapshot snapshot = storage.snapshot(minIndex, receiverId);
        if (snapshot == null || snapshot.index() < minIndex) {
            return null;
        }
        if (snapshot.index() > status.commitIndex() || snapshot.term() != status.termAt(snapshot.index())) {
            throw broken("the stored snapshot does not end at a committed entry: found=" + snapshot + ", commitIndex="
                    + status.commitIndex());
        }
        history.check(snapshot.index(), snapshot.membership());
        return snapshot;
    }
}
