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

    /** Returns whether there is an origin. */
    public boolean isKnown() {
        return number != 0;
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
