package io.balsa.tools;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Returns the arguments of this program exactly as the user typed them.
 *
 * <p>Java decodes arguments with the locale of the user. Containers and cron often use the locale C. Java then replaces every non-ASCII
 * character, so two different keys could become equal. This class reads the original bytes from the system instead.
 */
final class TypedArguments {
    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");
    /** Character that Java returns for bytes that it cannot decode. */
    private static final String LOST = "\uFFFD";

    private TypedArguments() {}

    /**
     * Returns the arguments.
     *
     * @param decoded the arguments of the main method
     * @throws IllegalArgumentException when an argument is not valid UTF-8
     */
    static String[] of(final String... decoded) {
        byte[] commandLine;
        try {
            commandLine = Files.readAllBytes(COMMAND_LINE);
        } catch (final IOException e) {
            commandLine = new byte[0]; // This file exists only on Linux.
        }
        return of(decoded, commandLine);
    }

    /** @param commandLine command line of the process, with a zero byte after each word; it ends with the arguments */
    static String[] of(final String[] decoded, final byte[] commandLine) {
        final String[] words = new String(commandLine, ISO_8859_1).split("\0", -1);
        final int first = words.length - 1 - decoded.length;
        final String[] typed = decoded.clone();
        for (int i = 0; i < decoded.length; i++) {
            if (first >= 0 && isSame(decoded[i], words[first + i])) {
                typed[i] = text(words[first + i].getBytes(ISO_8859_1));
            } else if (decoded[i].contains(LOST)) {
                throw new IllegalArgumentException(notText(i + 1));
            }
        }
        return typed;
    }

    /**
     * Returns whether a word of the command line can be the source of a decoded argument. The word and the argument may differ only in
     * non-ASCII characters, and in characters that Java could not decode.
     */
    private static boolean isSame(final String decoded, final String word) {
        return certain(decoded).equals(certain(word));
    }

    private static String certain(final String text) {
        return text.replaceAll("[^\\x00-\\x7f]|\\?", "");
    }

    private static String text(final byte[] bytes) {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (final CharacterCodingException e) {
            throw new IllegalArgumentException(
                    "an argument is not valid UTF-8: " + new String(bytes, UTF_8) + "; type it in a UTF-8 terminal", e);
        }
    }

    private static String notText(final int number) {
        return "an argument is not valid UTF-8: number=" + number + "; set LC_ALL=C.UTF-8, and type it in UTF-8";
    }
}
