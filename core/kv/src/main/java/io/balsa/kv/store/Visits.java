package io.balsa.kv.store;

/**
 * Counts the work of reads, and limits it. One <em>visit</em> is a look at one key, or at the summary of one page. Other work counts as the
 * number of visits that takes about the same time. The count can differ between replicas, so a command's result must not depend on it.
 *
 * <p>Threading: the store's thread.
 */
public final class Visits {
    private long total;
    private long left = Long.MAX_VALUE;

    Visits() {}

    /** Returns the number of visits since the store was created. */
    public long total() {
        return total;
    }

    /** Makes cursors pause after this many further visits. */
    public void allow(final long count) {
        left = count;
    }

    /** Counts visits. */
    public void add(final long count) {
        total += count;
        left -= count;
    }

    /** Exempts the last visit from the limit, because the size of a response already limits such visits. */
    public void exemptLast() {
        left++;
    }

    /** Returns whether the allowed visits are used up. */
    public boolean isSpent() {
        return left <= 0;
    }
}
