package io.balsa.statemachine;

/**
 * The numbers that a restore skips, so that none of the old cluster is given out again. This class is internal.
 *
 * <p>The log of a restore begins with the next <em>epoch</em>: at the next multiple of {@link #LENGTH}. That depends only on the backup, so
 * each machine can restore its own node. But two restores of one backup get the same indexes. So a store that finds itself in a new epoch
 * also continues its own numbers at {@link #raised}, with the time of its first leader.
 *
 * @hidden only restores and the stores use it
 */
public final class RestoreEpoch {
    /** Entries of an epoch. Stored logs depend on this number. */
    public static final long LENGTH = 10_000_000_000_000L;

    /** No cluster writes this many entries, or revisions, between two restores. */
    private static final long REACH = LENGTH / 10;

    /** No store keeps up this rate. With it, the numbers stay below 2^53 until 2112. Many readers of JSON round larger ones. */
    private static final long NUMBERS_PER_MS = 2_000;

    private RestoreEpoch() {}

    /** Returns the start of the epoch after an index. */
    public static long nextStart(final long index) {
        return Math.multiplyExact(index / LENGTH + 1, LENGTH);
    }

    /** Returns the epoch that a restore has begun before an index. Returns 0 if there is none, or if a later restore has kept the numbers. */
    public static long of(final long index) {
        return index % LENGTH < REACH ? index / LENGTH : 0;
    }

    /**
     * Returns a number above all that were given out after a backup, also by an earlier restore of it. If the clock is behind the backup,
     * the result is only above those of the store that gave the backup.
     *
     * @param highest the highest number in the backup
     */
    public static long raised(final long highest, final long timeMs) {
        final long byClock = Math.multiplyExact(timeMs, NUMBERS_PER_MS);
        final long least = Math.max(highest, LENGTH);
        return byClock > least ? byClock : Math.addExact(least, REACH);
    }
}
