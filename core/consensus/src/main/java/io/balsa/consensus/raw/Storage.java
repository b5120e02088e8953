package io.balsa.consensus.raw;

import io.balsa.consensus.membership.Membership;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link RawNode} reads of the stored state. The node never writes: its owner stores each {@link Ready}, and deletes applied entries
 * when a snapshot contains them. A write must be visible here when the owner reports it as durable.
 *
 * <p>Test an implementation with {@code StorageContract} of the module {@code balsa-testkit}.
 *
 * <p>Threading: called on the thread of the node. If another thread writes, the implementation must be thread-safe. Errors: an exception
 * reaches the caller of the node, which may repeat its call.
 */
public interface Storage {
    /** Returns the last stored state, or {@link HardState#EMPTY}. */
    HardState hardState();

    /**
     * Returns the index of the last entry that the state machine contains when the node starts. The node delivers the later entries again.
     * For a state machine in memory, this is the index of the newest snapshot, or 0.
     */
    long appliedIndex();

    /** Returns the members at {@link #appliedIndex}. At index 0, these are the group's first members, also on a node that joins later. */
    Membership membership();

    /** Returns the index of the first entry: one more than that of the last deleted entry, or 1. */
    long firstIndex();

    /** Returns the index of the last entry, or {@code firstIndex() - 1} if there is none. */
    long lastIndex();

    /**
     * Returns the term of an entry; 0 for index 0.
     *
     * @param index from {@code firstIndex() - 1} to {@link #lastIndex}
     */
    long term(long index);

    /**
     * Returns the entries from {@code fromIndex} on, or an empty list if that entry was deleted. Later writes must not change the list.
     *
     * @param untilIndexExclusive above {@code fromIndex}, and at most {@code lastIndex() + 1}
     * @param maxBytes limit for the sum of {@link Entry#sizeBytes}. The list may end earlier, but always has the first entry
     */
    List<Entry> entries(long fromIndex, long untilIndexExclusive, long maxBytes);

    /**
     * Like {@link #entries}, for a storage that must not block the node's thread. A running node reads entries only with this method. It
     * calls {@link #entries} when it starts.
     *
     * <p>If the entries are not in memory, start to load them and return null. Later, pass the fetch and its entries to
     * {@link RawNode#onEntriesFetched}. Meanwhile only their receiver waits, and the node does not ask for them again.
     */
    default @Nullable List<Entry> tryEntries(final EntryFetch fetch) {
        return entries(fetch.fromIndex(), fetch.untilIndexExclusive(), fetch.maxBytes());
    }

    /** Returns a snapshot with at least this index, for a follower. Returns null if there is none yet; the node asks again later. */
    @Nullable
    Snapshot snapshot(long minIndex);

    /**
     * Like {@link #snapshot(long)}, for a storage that needs to know the receiver. The node asks for a newer snapshot than the stored one if
     * that one does not list the receiver, or has not helped it. A follower of raft-rs or etcd then waits until the storage has created one.
     */
    default @Nullable Snapshot snapshot(final long minIndex, final long receiverId) {
        return snapshot(minIndex);
    }
}
