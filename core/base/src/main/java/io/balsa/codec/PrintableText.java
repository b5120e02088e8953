package io.balsa.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.util.HexFormat;
import org.agrona.DirectBuffer;

/** Formats bytes and names that come from clients, so that they can be printed in one line. */
public final class PrintableText {
    /** The usual limit for a key or a value, in bytes. */
    public static final int SHOWN_LENGTH = 48;

    private PrintableText() {}

    /** Formats a user name for output. The result has no control characters, so a name cannot fake a line of output. */
    public static String name(final String user) {
        return user.replaceAll("\\p{Cc}", "?");
    }

    /** Returns the first bytes as quoted text, or as hexadecimal digits if they are not UTF-8 or contain control characters. */
    public static String bytes(final DirectBuffer buffer, final int offset, final int length) {
        return bytes(buffer, offset, length, SHOWN_LENGTH);
    }

    /** Like {@link #bytes(DirectBuffer, int, int)}, with a limit in bytes. */
    public static String bytes(final DirectBuffer buffer, final int offset, final int length, final int limit) {
        final byte[] shown = first(buffer, offset, Math.min(length, limit));
        final String text = decode(shown, shown.length == length);
        return length == 0 ? "" : (isOneLine(text) ? "\"" + text + "\"" : hex(shown)) + rest(length, limit);
    }

    /**
     * Like {@link #bytes(DirectBuffer, int, int, int)}, for a command of any service. It also shows text with line breaks and tabs, and text
     * after the two bytes in which a typed command has its version.
     */
    public static String command(final DirectBuffer buffer, final int offset, final int length, final int limit) {
        final int shownLength = Math.min(length, limit);
        for (int head = 0; head <= Short.BYTES && head < shownLength; head += Short.BYTES) {
            final String text = decode(first(buffer, offset + head, shownLength - head), shownLength == length)
                    .replace("\n", "\\n")
                    .replace("\r", "\\r")
                    .replace("\t", "\\t");
            if (isOneLine(text)) {
                return (head == 0 ? "" : hex(first(buffer, offset, head)) + " ") + "\"" + text + "\""
                        + rest(length, limit);
            }
        }
        return bytes(buffer, offset, length, limit);
    }

    private static byte[] first(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        if (length > 0) {
            buffer.getBytes(offset, bytes);
        }
        return bytes;
    }

    /** Returns a control character if the bytes are not UTF-8. */
    private static String decode(final byte[] bytes, final boolean isWhole) {
        final CharBuffer text = CharBuffer.allocate(bytes.length);
        final CoderResult result = UTF_8.newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .decode(ByteBuffer.wrap(bytes), text, isWhole);
        return result.isError() ? "\0" : text.flip().toString();
    }

    private static boolean isOneLine(final String text) {
        return text.chars().noneMatch(Character::isISOControl);
    }

    private static String hex(final byte[] bytes) {
        return "0x" + HexFormat.of().formatHex(bytes);
    }

    private static String rest(final int length, final int limit) {
        return length > limit ? "... (" + length + " bytes)" : "";
    }
}
