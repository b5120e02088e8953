package io.balsa.consensus;

/**
 * The log indexes of membership changes that are not applied yet. A leader has at most one such change. A follower that is catching up may
 * have several.
 *
 * <p>A leader proposes a change only after all earlier ones are applied. So a log with two changes proves that the first one is committed.
 * A restarted node needs this proof until it hears from a leader. Without the proof, the node might start an election with a membership
 * that is two changes old. A majority of that old membership might share no voter with a majority of the newest one.
 *
 * <p>Threading: the owner of the {@link Raft}. Source: dissertation, 4.1.
 */
final class UnappliedMemberships {
    private static final long[] NONE = {};

    private long[] indexes = NONE;
    private int count;

    boolean isEmpty() {
        return count == 0;
    }

    /** Returns the index of the newest change, 0 for none. */
    long newest() {
        return count == 0 ? 0 : indexes[count - 1];
    }

    boolean hasSeveral() {
        return count > 1;
    }

    /** Returns whether the oldest change is committed and will be applied soon. */
    boolean isAnyCommitted(final long commitIndex) {
        return count > 0 && indexes[0] <= commitIndex;
    }

    /** Returns the index of the oldest change after {@code index}, or {@link Long#MAX_VALUE} for none. */
    long firstAfter(final long index) {
        for (int i = 0; i < count; i++) {
            if (indexes[i] > index) {
                return indexes[i];
            }
        }
        return Long.MAX_VALUE;
    }

    /** @param index higher than the indexes of all earlier changes */
    void add(final long index) {
        if (index <= newest()) {
            throw new InvariantViolation(
                    "membership entries must be reported in order: index=" + index + ", newest=" + newest());
        }
        if (count == indexes.length) {
            final long[] longer = new long[count + 2];
            System.arraycopy(indexes, 0, longer, 0, count);
            indexes = longer;
        }
        indexes[count++] = index;
    }

    /** Removes the changes from {@code fromIndex} on, inclusive, because their entries were removed from the log. */
    void truncate(final long fromIndex) {
        while (count > 0 && indexes[count - 1] >= fromIndex) {
            count--;
        }
    }

    /** Removes the oldest change after it was applied. */
    void onApplied(final long index) {
        if (count == 0 || indexes[0] != index) {
            throw new InvariantViolation("the applied membership entry is not the oldest unapplied one: index=" + index
                    + ", expected=" + (count == 0 ? "none" : Long.toString(indexes[0])));
        }
        dropUpTo(index);
    }

    /** Removes all changes because the whole log was replaced. */
    void clear() {
        count = 0;
    }

    /** Removes all changes up to {@code index}, inclusive, because a snapshot contains them. */
    void dropUpTo(final long index) {
        int dropped = 0;
        while (dropped < count && indexes[dropped] <= index) {
            dropped++;
        }
        count -= dropped;
        System.arraycopy(indexes, dropped, indexes, 0, count);
    }
}
