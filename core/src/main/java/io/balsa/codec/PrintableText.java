package io.balsa.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.util.HexFormat;
import org.agrona.DirectBuffer;

/** Formats bytes and names that come from clients, so that they can be printed in one line. */
public final class PrintableText {
    private static final int SHOWN_LENGTH = 48;

    private PrintableText() {}

    /** Formats a user name for output. The result has no control characters, so a name cannot fake a line of output. */
    public static String name(final String user) {
        return user.replaceAll("\\p{Cc}", "?");
    }

    /** Returns the first bytes as quoted text, or as hexadecimal digits if they are not UTF-8 or contain control characters. */
    public static String bytes(final DirectBuffer buffer, final int offset, final int length) {
        if (length == 0) {
            return "";
        }
        final byte[] shown = new byte[Math.min(length, SHOWN_LENGTH)];
        buffer.getBytes(offset, shown);
        final String rest = length > shown.length ? "... (" + length + " bytes)" : "";
        final CharBuffer text = CharBuffer.allocate(shown.length);
        final boolean isText = !UTF_8.newDecoder()
                        .onMalformedInput(CodingErrorAction.REPORT)
                        .decode(ByteBuffer.wrap(shown), text, rest.isEmpty())
                        .isError()
                && text.flip().chars().noneMatch(Character::isISOControl);
        return (isText ? "\"" + text + "\"" : "0x" + HexFormat.of().formatHex(shown)) + rest;
    }
}
