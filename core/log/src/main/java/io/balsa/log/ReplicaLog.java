package io.balsa.log;

import java.util.function.LongSupplier;

/**
 * The log of one group, as the duty cycle uses it. No method waits for a sync. Readers see each change at once, and the changes become
 * durable in their order.
 *
 * <p>Threading: the duty cycle, unless a method says otherwise. Any thread may call {@link #firstIndex} and {@link #baseIndex}.
 */
public interface ReplicaLog extends LogStore {
    /** Returns the term of the entry at {@link #baseIndex}, 0 if there was none. */
    long baseTerm();

    /** Creates a cursor. Its buffer is borrowed until the next append or read of any group of the same loop. */
    LogCursor newCursor();

    /** Sets what the duty cycle runs when a read that was put off should be tried again. */
    void onReadable(Runnable action);

    /** Keeps the next few megabytes of entries in the page cache, because a member will need them later. */
    void expectLateReader();

    /** Like {@link #compactPrefix(long)}, with the term of the entry before that index. The log then need not read this old entry. */
    default long compactPrefix(final long firstIndexToKeep, final long termBefore) {
        return compactPrefix(firstIndexToKeep);
    }

    /** Requests a sync of all changes so far. The sequence number must rise, and is reported when the sync has ended. */
    void requestSync(long sequence);

    /** Runs disk work on the sync thread: after all earlier work, and before any later entry reaches a file. */
    void inOrder(Runnable write);

    /** Runs a write of a mark in this group's {@code ReplicaState}. No later entry is durable before the mark. */
    void writeMark(Runnable write);

    /** Returns whether a change other than an append is not durable yet. */
    boolean isBehind();

    /** Returns whether all changes and requested syncs have ended. */
    boolean isIdle();

    /** Returns false if the disk is known to have no room for {@link #tryReset}. */
    boolean canReset();

    /**
     * Removes all entries. The log then continues after the last entry of a snapshot, which must be durable.
     *
     * @return false if nothing was changed. Try again after the next sync
     */
    boolean tryReset(long index, long term);

    /** Returns about the first index of the longest range of entries that ends at {@code untilIndex} and fits into {@code bytes}. */
    long firstIndexWithin(long bytes, long untilIndex);

    /** Returns about how many bytes a compaction up to this index would free. Any thread. */
    long bytesUntil(long index);

    /** Returns about the length of the entries after an index, if the log is shared; otherwise 0. Any thread. */
    default long sharedBytesAfter(final long index) {
        return 0;
    }

    /** Sets the listener for the requests of a shared log. */
    default void onUnwanted(final UnwantedEntries listener) {}

    /** Limits the length of each new file, if the group has files of its own. The supplier must be thread-safe. */
    default void limitNewFiles(final LongSupplier mostBytes) {}

    /** Sets whether the files of deleted entries are kept for reuse, if the group has files of its own. */
    default void reuseFiles(final boolean reuse) {}

    /** Returns the resources of the files, which other groups may share. Any thread. */
    LogUsage usage();
}
