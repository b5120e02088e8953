package io.balsa.consensus;

/**
 * Counts the bytes at the end of the log, for {@link RaftConfig#maxUncommittedBytes}. The count follows the log and not the role, so a new
 * term makes no room. A ring buffer contains the indexes and the length of each proposal, so each commit can subtract the right number.
 *
 * <p>The ring buffer grows up to a limit. If it is full, the two newest proposals are combined. Their bytes are then subtracted together,
 * which is later than necessary but never too early.
 *
 * <p>Threading: the owner of the {@link Raft}.
 */
final class UncommittedBytes {
    private static final int MAX_CAPACITY = 1024;

    private static final int FIELDS = 3;
    private static final int LAST = 1;
    private static final int BYTES = 2;
    private static final long[] NONE = {};

    /** For each proposal: its first index, its last index, and its length. */
    private long[] ring = NONE;

    private int first;
    private int count;
    private long total;
    private long appliedIndex = Long.MAX_VALUE;

    /** Returns the number of uncommitted bytes. */
    long total() {
        return total;
    }

    /** Returns whether the next proposal makes the ring buffer grow, or is combined with the previous one. */
    boolean isFull() {
        return FIELDS * count == ring.length;
    }

    /** Adds a proposal with the entries from {@code firstIndex} to {@code lastIndex}. */
    void add(final long firstIndex, final long lastIndex, final long proposedBytes) {
        total += proposedBytes;
        if (count == MAX_CAPACITY) {
            final int newest = offsetOf(count - 1);
            ring[newest + LAST] = lastIndex;
            ring[newest + BYTES] += proposedBytes;
            return;
        }
        if (isFull()) {
            grow();
        }
        final int offset = offsetOf(count++);
        ring[offset] = firstIndex;
        ring[offset + LAST] = lastIndex;
        ring[offset + BYTES] = proposedBytes;
    }

    private void grow() {
        final long[] larger = new long[Math.max(4 * FIELDS, 2 * ring.length)];
        System.arraycopy(ring, first, larger, 0, ring.length - first);
        System.arraycopy(ring, 0, larger, ring.length - first, first);
        ring = larger;
        first = 0;
    }

    /** Removes the proposals from {@code fromIndex} on. A proposal that begins before that index keeps all its bytes. */
    void truncate(final long fromIndex) {
        while (count > 0 && ring[offsetOf(count - 1)] >= fromIndex) {
            total -= ring[offsetOf(--count) + BYTES];
        }
        if (count > 0) {
            final int last = offsetOf(count - 1) + LAST;
            ring[last] = Math.min(ring[last], fromIndex - 1);
        }
    }

    /** See {@link Raft#onApplied}. */
    void onApplied(final long index) {
        appliedIndex = index;
    }

    /** Removes all proposals that are completely committed, unless they are known to be unapplied. */
    void onCommitted(final long commitIndex) {
        removeUpTo(Math.min(commitIndex, appliedIndex));
    }

    void removeUpTo(final long index) {
        if (count > 0 && ring[offsetOf(count - 1) + LAST] <= index) {
            first = 0;
            count = 0;
            total = 0;
        }
        while (count > 0 && ring[first + LAST] <= index) {
            total -= ring[first + BYTES];
            first = offsetOf(1);
            count--;
        }
    }

    private int offsetOf(final int position) {
        final int offset = first + FIELDS * position;
        return offset < ring.length ? offset : offset - ring.length;
    }
}
