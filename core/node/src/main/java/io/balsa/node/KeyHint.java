package io.balsa.node;

import java.util.Collection;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * For an unknown key in the settings, suggests the most similar known key.
 *
 * <p>Threading: stateless.
 */
public final class KeyHint {
    /**
     * Matches the id of a member. The parser reads an id as a key if the list {@code members} continues on a new line without a backslash.
     */
    private static final Pattern MEMBER_ID = Pattern.compile("[0-9]+");

    /** Matches the characters that start a comment or a section in other file formats. */
    private static final Pattern OF_OTHER_FORMAT = Pattern.compile(";|//|\\[");

    private KeyHint() {}

    /** Returns the last part of an error message. It contains the most similar key, or all known keys if none is similar. */
    public static String of(final String unknown, final Collection<String> known) {
        if (MEMBER_ID.matcher(unknown).matches()) {
            return "; this looks like a member: write all members on one line, or end each line except the last with a"
                    + " backslash";
        }
        if (OF_OTHER_FORMAT.matcher(unknown).lookingAt()) {
            return "; a comment begins with #, and there are no sections";
        }
        String nearest = "";
        // If more than a third of the characters differ, the key is not similar.
        int least = unknown.length() / 3 + 1;
        for (final String key : known) {
            final int distance = distance(unknown.toLowerCase(Locale.ROOT), key);
            if (distance < least) {
                least = distance;
                nearest = "; did you mean " + key + "?";
            }
        }
        return nearest.isEmpty() ? "; known settings: " + String.join(", ", known) : nearest;
    }

    /** Returns the Levenshtein distance of two texts: the number of characters to insert, delete or change. */
    private static int distance(final String one, final String other) {
        int[] above = new int[other.length() + 1];
        for (int column = 0; column <= other.length(); column++) {
            above[column] = column;
        }
        for (int row = 1; row <= one.length(); row++) {
            final int[] current = new int[other.length() + 1];
            current[0] = row;
            for (int column = 1; column <= other.length(); column++) {
                final int change = one.charAt(row - 1) == other.charAt(column - 1) ? 0 : 1;
                current[column] =
                        Math.min(above[column - 1] + change, Math.min(above[column], current[column - 1]) + 1);
            }
            above = current;
        }
        return above[other.length()];
    }
}
