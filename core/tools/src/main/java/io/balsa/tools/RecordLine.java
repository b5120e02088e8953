package io.balsa.tools;

import java.io.PrintStream;
import org.jspecify.annotations.Nullable;

/**
 * Prints a key and its value as one line, even if they contain line breaks. So a script can read each line as one record.
 *
 * <p>Prints a line feed as {@code \n}, a carriage return as {@code \r}, and a tab in a key as {@code \t}. All other bytes stay as they are,
 * including backslashes, so that paths and JSON look as the user wrote them. For the exact bytes of a value, use {@code get}.
 *
 * <p>Threading: stateless.
 */
public final class RecordLine {
    private RecordLine() {}

    /**
     * Prints a line.
     *
     * @param start text before the key
     * @param value the value; null to print only the key
     */
    public static void print(
            final PrintStream out, final String start, final byte[] key, final byte @Nullable [] value) {
        out.print(start);
        write(out, key, "\n\r\t", "nrt");
        if (value != null) {
            out.print('\t');
            // The value is the last column, so its tabs need no escaping.
            write(out, value, "\n\r", "nr");
        }
        out.println();
    }

    /** @param letters for each special character, the letter to print after the backslash */
    private static void write(final PrintStream out, final byte[] text, final String special, final String letters) {
        int from = 0;
        for (int i = 0; i < text.length; i++) {
            final int found = special.indexOf(text[i]);
            if (found >= 0) {
                out.write(text, from, i - from);
                out.print("\\" + letters.charAt(found));
                from = i + 1;
            }
        }
        out.write(text, from, text.length - from);
    }
}
