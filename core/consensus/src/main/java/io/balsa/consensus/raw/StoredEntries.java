package io.balsa.consensus.raw;

import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.Role;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads entries from the {@link Storage}, checks them, and remembers which ones the storage is still loading.
 *
 * <p>A receiver whose entries are not loaded gets none. The core then skips that follower, and asks again in each drain, as it does on a
 * node with a cold log. So this class queues no messages. It only keeps one fetch for each receiver, so that the storage is asked once, and
 * holds the result until the next drain, so that the storage needs no cache.
 */
final class StoredEntries {
    private static final class Load {
        private final EntryFetch fetch;
        /** Null while the storage is loading; empty after a failure, until the next tick. */
        private @Nullable EntrySlice result;

        Load(final EntryFetch fetch) {
            this.fetch = fetch;
        }

        boolean hasFailed() {
            return result != null && result.isEmpty();
        }
    }

    private final Storage storage;
    private final RaftStatus status;
    private final Aliases ids;
    private final List<Load> loads = new ArrayList<>();
    private boolean isAsking;

    StoredEntries(final Storage storage, final RaftStatus status, final Aliases ids) {
        this.storage = storage;
        this.status = status;
        this.ids = ids;
    }

    /** Returns the first entries of a range, or none if they are deleted. */
    List<Entry> readNow(final long fromIndex, final long untilIndexExclusive, final long maxBytes) {
        return checkedAtOnce(storage.entries(fromIndex, untilIndexExclusive, maxBytes), fromIndex, untilIndexExclusive);
    }

    /** Returns the first entries of a range, or none if they are deleted or {@link #isAwaited}. */
    List<Entry> read(final long receiverId, final long fromIndex, final long untilIndexExclusive, final long maxBytes) {
        final Load load = loadOf(receiverId);
        if (load != null) {
            if (isAwaited(receiverId, fromIndex)) {
                return EntrySlice.EMPTY;
            }
            loads.remove(load);
            if (load.result != null && load.fetch.fromIndex() == fromIndex) {
                return load.result.subList(0, (int) Math.min(load.result.size(), untilIndexExclusive - fromIndex));
            }
        }
        final EntryFetch fetch = new EntryFetch(receiverId, status.term(), fromIndex, untilIndexExclusive, maxBytes);
        final List<Entry> entries = ask(fetch);
        if (entries == null) {
            loads.add(new Load(fetch));
            return EntrySlice.EMPTY;
        }
        return checkedAtOnce(entries, fromIndex, untilIndexExclusive);
    }

    private @Nullable List<Entry> ask(final EntryFetch fetch) {
        isAsking = true;
        try {
            return storage.tryEntries(fetch);
        } finally {
            isAsking = false;
        }
    }

    /** Returns whether a receiver must wait for the entries from this index on. */
    boolean isAwaited(final long receiverId, final long fromIndex) {
        final Load load = loadOf(receiverId);
        return load != null && load.fetch.fromIndex() == fromIndex && (load.result == null || load.hasFailed());
    }

    /** See {@link RawNode#onEntriesFetched}. */
    void onFetched(final EntryFetch fetch, final List<Entry> entries) {
        if (isAsking) {
            throw new IllegalStateException("a fetch cannot end inside Storage.tryEntries: " + fetch
                    + "; return the entries from that method instead");
        }
        final Load load = loadOf(fetch.receiverId());
        if (load != null && load.result == null && load.fetch.equals(fetch) && isNeeded(fetch)) {
            load.result = checked(entries, fetch.fromIndex(), fetch.untilIndexExclusive());
        }
    }

    /** Lets the receivers of failed fetches ask again. Doing so at once would make a busy loop of a broken disk. */
    void tick() {
        loads.removeIf(Load::hasFailed);
    }

    void forgetObsolete() {
        if (!loads.isEmpty()) {
            loads.removeIf(load -> !isNeeded(load.fetch));
        }
    }

    List<EntryFetch> openFetches() {
        return loads.stream()
                .filter(load -> load.result == null && isNeeded(load.fetch))
                .map(load -> load.fetch)
                .toList();
    }

    /** The range of a needed fetch cannot have changed: committed entries stay, and a leader never replaces its own entries. */
    private boolean isNeeded(final EntryFetch fetch) {
        if (fetch.fromIndex() <= status.baseIndex()) {
            return false;
        }
        if (fetch.receiverId() == EntryFetch.STATE_MACHINE) {
            return true;
        }
        final int slot = status.membership().slotOf(ids.toCore(fetch.receiverId()));
        return status.role() == Role.LEADER
                && status.term() == fetch.term()
                && slot >= 0
                && status.progressAt(slot).nextIndex() == fetch.fromIndex();
    }

    private @Nullable Load loadOf(final long receiverId) {
        for (int i = 0; i < loads.size(); i++) {
            if (loads.get(i).fetch.receiverId() == receiverId) {
                return loads.get(i);
            }
        }
        return null;
    }

    private EntrySlice checkedAtOnce(final List<Entry> found, final long fromIndex, final long untilIndexExclusive) {
        if (found.isEmpty() && fromIndex >= storage.firstIndex()) {
            throw wrongCount(0, fromIndex, untilIndexExclusive);
        }
        return checked(found, fromIndex, untilIndexExclusive);
    }

    private EntrySlice checked(final List<Entry> found, final long fromIndex, final long untilIndexExclusive) {
        final EntrySlice entries = EntrySlice.of(found);
        if (entries.size() > untilIndexExclusive - fromIndex) {
            throw wrongCount(entries.size(), fromIndex, untilIndexExclusive);
        }
        long index = fromIndex;
        for (final Entry entry : entries) {
            if (entry.index() != index || entry.term() != status.termAt(index)) {
                throw EntryLog.broken("the storage returned a wrong entry: found=" + entry + ", index=" + index
                        + ", term=" + status.termAt(index));
            }
            index++;
        }
        return entries;
    }

    private static IllegalStateException wrongCount(
            final int count, final long fromIndex, final long untilIndexExclusive) {
        return EntryLog.broken("the storage returned a wrong number of entries: count=" + count + ", fromIndex="
                + fromIndex + ", untilIndexExclusive=" + untilIndexExclusive);
    }
}
