package io.balsa.disk;

/** Formats numbers for file names. All numbers get the same length, so files sorted by name are also sorted by number. */
public final class FileNumber {
    private FileNumber() {}

    /** Returns a number, which must be at least 0, as text. Adds leading zeroes until the text has {@code digits} digits. */
    public static String of(final long number, final int digits) {
        final String text = Long.toString(number);
        return "0".repeat(Math.max(0, digits - text.length())) + text;
    }
}
