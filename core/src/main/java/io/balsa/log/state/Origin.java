package io.balsa.log.state;

import java.util.HexFormat;

/**
 * The identity of a log. An origin consists of a random number, and the index and term of the entry that contains the number. All logs of a
 * cluster have the same origin. If two origins differ, the cluster was created twice, for example after the data directories of a majority
 * were emptied. A restored log has no such entry: its number is a digest of the backup, with the backup's index and term.
 *
 * @param number the random number, 0 for none
 * @param index index of the entry, 0 if there is no origin
 * @param term term of the entry, 0 if there is no origin
 */
public record Origin(long number, long index, long term) {
    /** No origin. */
    public static final Origin NONE = new Origin(0, 0, 0);

    /** With this limit, two unrelated origins seem to replace each other in one of 33 million cases. */
    private static final int MOST_RESTORES = 64;

    /** Returns whether there is an origin. */
    public boolean isKnown() {
        return number != 0;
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

    /** Returns an origin's random number as text for users. */
    public static String text(final long number) {
        return number == 0 ? "none" : HexFormat.of().toHexDigits(number);
    }

    @Override
    public String toString() {
        return text(number);
    }
}
