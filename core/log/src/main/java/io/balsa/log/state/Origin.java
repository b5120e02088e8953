package io.balsa.log.state;

import java.util.HexFormat;

/**
 * The identity of a log. An origin consists of a random number, and the index and term of the entry that contains the number. All logs of a
 * cluster have the same origin. If two origins differ, the cluster was created twice, for example after the data directories of a majority
 * were emptied.
 *
 * <p>A restored cluster has a <em>pending</em> origin, which only names its backup. Its first leader then writes an origin that comes from
 * this backup, and has a random part. So each restore has an identity of its own.
 *
 * <p>A group that is restored into running hosts has no entry with its origin. The restore chooses the number; see {@link #replacing}.
 *
 * @param number the random number, 0 for none
 * @param index index of the entry, 0 if there is no origin
 * @param term term of the entry, 0 if there is no origin. If a restore has replaced a group while hosts were silent, this is the time of
 *     the restore instead, in milliseconds since 1970
 */
public record Origin(long number, long index, long term) {
    /** No origin. */
    public static final Origin NONE = new Origin(0, 0, 0);

    /** The log of a group that is restored into running hosts begins at a multiple of this index. */
    public static final long RESTORE_STEP = 1_000_000_000_000L;

    /** No term reaches this number, and every time exceeds it. */
    private static final long LEAST_TIME_MS = 1L << 39;

    /** The index of a pending origin is this much above that of its backup. No log reaches it, so older releases see a log without an origin. */
    private static final long PENDING_INDEX = 1L << 60;

    /** With this limit, two unrelated origins seem to replace each other in one of 33 million cases. */
    private static final int MOST_RESTORES = 64;

    /** Returns whether there is an origin. */
    public boolean isKnown() {
        return number != 0;
    }

    /** Returns the pending origin of a log that continues after a backup. The digest must be odd. */
    public static Origin pending(final long digest, final long backupIndex, final long backupTerm) {
        return new Origin(digest, PENDING_INDEX + backupIndex, backupTerm);
    }

    public boolean isPending() {
        return index >= PENDING_INDEX;
    }

    /** Returns the index, or that of the backup if the origin is pending. */
    public long startIndex() {
        return index % PENDING_INDEX;
    }

    /**
     * Returns the number for a log that is restored in place of another. Its upper half counts on from the old number, so that a replica
     * of the old log can tell that it was replaced. Its lower half identifies the backup.
     */
    public static long replacing(final long oldNumber, final long digest) {
        return ((oldNumber >> Integer.SIZE) + 1) << Integer.SIZE | Integer.toUnsignedLong((int) digest | 1);
    }

    /** Returns whether {@link #replacing} has made a number from this digest. */
    public static boolean isFrom(final long number, final long digest) {
        return (int) number == ((int) digest | 1);
    }

    /** Returns whether a log was restored in place of another, directly or after further restores. */
    public static boolean replaces(final long number, final long oldNumber) {
        final int restores = (int) (number >> Integer.SIZE) - (int) (oldNumber >> Integer.SIZE);
        return number != 0 && oldNumber != 0 && restores > 0 && restores <= MOST_RESTORES;
    }

    /**
     * Like {@link #replaces(long, long)}, but also for an old log that the restore could not see. An origin with a time replaces every
     * other one, except those of later restores.
     */
    public boolean replaces(final Origin old) {
        if (number == old.number || !old.isKnown()) {
            return false;
        }
        if (term < LEAST_TIME_MS) {
            return replaces(number, old.number);
        }
        return old.term < LEAST_TIME_MS ? !replaces(old.number, number) : term > old.term;
    }

    /** Returns whether the log was restored into running hosts. */
    public boolean isRestoredGroup() {
        return isKnown() && index % RESTORE_STEP == 0;
    }

    /** Returns an origin's random number as text for users. */
    public static String text(final long number) {
        return number == 0 ? "none" : HexFormat.of().toHexDigits(number);
    }

    @Override
    public String toString() {
        return text(number);
    }
}
