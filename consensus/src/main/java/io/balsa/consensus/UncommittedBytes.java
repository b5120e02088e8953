package io.balsa.consensus;

/**
 * Counts the proposed bytes for {@link RaftConfig#maxUncommittedBytes}. A ring buffer contains the index and the length of each
 * proposal, so each commit can subtract the right number.
 *
 * <p>If the ring buffer is full, the two newest proposals are combined. Their bytes are then subtracted together, which is later than
 * necessary but never too early.
 *
 * <p>Threading: the owner of the {@link Raft}.
 */
final class UncommittedBytes {
    private static final int CAPACITY = 64;

    private final long[] lastIndexes = new long[CAPACITY];
    private final long[] bytes = new long[CAPACITY];
    private int first;
    private int count;
    private long total;
    private long appliedIndex = Long.MAX_VALUE;

    /** Returns the number of uncommitted bytes. */
    long total() {
        return total;
    }

    void clear() {
        first = 0;
        count = 0;
        total = 0;
    }

    /** Adds a proposal whose last entry has the index {@code lastIndex}. */
    void add(final long lastIndex, final long proposedBytes) {
        final boolean joins = count == CAPACITY;
        final int slot = (first + count - (joins ? 1 : 0)) % CAPACITY;
        lastIndexes[slot] = lastIndex;
        bytes[slot] = joins ? bytes[slot] + proposedBytes : proposedBytes;
        count += joins ? 0 : 1;
        total += proposedBytes;
    }

    /** See {@link Raft#onApplied}. */
    void onApplied(final long index) {
        appliedIndex = index;
    }

    /** Removes all proposals that are completely committed, unless they are known to be unapplied. */
    void onCommitted(final long commitIndex) {
        while (count > 0 && lastIndexes[first] <= Math.min(commitIndex, appliedIndex)) {
            total -= bytes[first];
            first = (first + 1) % CAPACITY;
            count--;
        }
    }
}
