package io.balsa.node;

import io.balsa.disk.Platform;
import io.balsa.disk.WholeFile;
import io.balsa.monitoring.Logs;
import java.io.IOException;
import java.io.StringReader;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads a file of settings as people save it, for {@link NodeConfig#fromProperties}.
 *
 * <p>A file may be UTF-8, with or without a byte order mark. It may also be UTF-16 with a byte order mark, as some shells and editors write
 * it. The line ends of all systems are accepted. All kinds of spaces around keys and values are ignored. Comments may contain bytes in
 * another encoding. Outside comments, such bytes are an error, because their meaning is unknown.
 *
 * <p>The format is that of {@link Properties#load}, but a path of Windows such as {@code C:\data} may have single backslashes.
 *
 * <p>Threading: stateless.
 */
public final class SettingsFile {
    private static final Logger LOGGER = Logs.named("io.balsa.kv");
    private static final String BYTE_ORDER_MARK = "\uFEFF";
    private static final char ZERO_WIDTH_SPACE = '\u200B';
    /** Character that a decoder returns for bytes that it cannot decode. */
    private static final char UNREADABLE = '\uFFFD';

    /** The value starts with a drive letter and a single backslash. */
    private static final Pattern DRIVE = Pattern.compile("^[\\w.-]+[\\h=:]+[\"']?[A-Za-z]:\\\\(?!\\\\)");

    private static final Pattern PATH_KEY =
            Pattern.compile("^[\\w.-]*(\\.dir|tls\\.(certificate|key|authorities))[\\h=:]");
    /** The escapes that {@link Properties#store} writes for a path. */
    private static final Pattern ESCAPE = Pattern.compile("\\\\([\\\\:= #!]|u\\p{XDigit}{4})");

    private SettingsFile() {}

    /**
     * Reads keys and values. If a key occurs twice with different values, the last one is used, and a warning is logged.
     *
     * @throws IllegalArgumentException when the file is malformed or has another encoding
     */
    public static Properties read(final Path file) throws IOException {
        return read(file, Platform.CURRENT);
    }

    static Properties read(final Path file, final Platform platform) throws IOException {
        final Entries entries = new Entries(file);
        // The class Properties skips only ASCII spaces, and would treat other leading spaces as part of a key.
        final String text = text(file)
                .lines()
                .map(SettingsFile::stripLeading)
                .map(line -> isWindowsPath(line, platform) ? line.replace("\\", "\\\\") : line)
                .collect(Collectors.joining("\n"));
        try {
            entries.load(new StringReader(text));
        } catch (final IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "not a properties file: file=" + file + ", reason=" + e.getMessage()
                            + "; a backslash starts an escape sequence, write \\\\ for a single backslash",
                    e);
        }
        final Properties properties = new Properties();
        for (final String key : entries.stringPropertyNames()) {
            properties.setProperty(clean(file, key), clean(file, entries.getProperty(key)));
        }
        return properties;
    }

    private static boolean isWindowsPath(final String line, final Platform platform) {
        return DRIVE.matcher(line).find()
                || (platform.hasBackslashesInPaths()
                        && PATH_KEY.matcher(line).find()
                        && ESCAPE.matcher(line).replaceAll("").contains("\\"));
    }

    /** {@link Properties#load} takes a byte order mark for a part of the first key. It reads a stream as Latin-1. */
    static String withoutByteOrderMark(final String key) {
        return key.replaceFirst("^(\uFEFF|\u00EF\u00BB\u00BF)", "");
    }

    /**
     * Reads the lines that are neither empty nor comments, without leading and trailing spaces.
     *
     * @throws IllegalArgumentException when a line has another encoding
     * @hidden only the commands use it
     */
    public static List<String> lines(final Path file) throws IOException {
        return text(file)
                .lines()
                .map(SettingsFile::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> clean(file, line))
                .toList();
    }

    /**
     * Returns the text of a file. Use {@link #isReadable} to detect parts that are in another encoding.
     *
     * @hidden only the commands use it
     */
    public static String text(final Path file) throws IOException {
        final byte[] bytes = WholeFile.read(file);
        final int first = bytes.length < 2 ? 0 : ((bytes[0] & 0xFF) << 8) | (bytes[1] & 0xFF);
        final boolean isUtf16 = first == 0xFEFF || first == 0xFFFE;
        return new String(bytes, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
                .replace(BYTE_ORDER_MARK, "");
    }

    /**
     * Returns whether text from a file shows no sign of a wrong encoding: no replacement character and no zero character.
     *
     * @hidden only the commands use it
     */
    public static boolean isReadable(final String text) {
        // A UTF-16 file without a byte order mark is wrongly decoded as UTF-8. Its text then has a zero character next
        // to each letter.
        return text.indexOf(UNREADABLE) < 0 && text.indexOf('\0') < 0;
    }

    private static String clean(final Path file, final String text) {
        if (!isReadable(text)) {
            throw new IllegalArgumentException("not saved as UTF-8: file=" + file + ", text=" + text.replace("\0", "")
                    + "; save the file as UTF-8");
        }
        return strip(text);
    }

    /** Strips all spaces, including those that {@link String#strip} keeps, such as the no-break space. */
    private static String strip(final String text) {
        int until = text.length();
        while (until > 0 && isBlank(text.charAt(until - 1))) {
            until--;
        }
        return stripLeading(text.substring(0, until));
    }

    private static String stripLeading(final String text) {
        int from = 0;
        while (from < text.length() && isBlank(text.charAt(from))) {
            from++;
        }
        return text.substring(from);
    }

    private static boolean isBlank(final char letter) {
        return Character.isWhitespace(letter) || Character.isSpaceChar(letter) || letter == ZERO_WIDTH_SPACE;
    }

    /** Logs a warning when a key has two different values. */
    private static final class Entries extends Properties {
        private static final long serialVersionUID = 1;

        private final transient Path file;

        Entries(final Path file) {
            this.file = file;
        }

        @Override
        public synchronized Object put(final Object key, final Object value) {
            final Object before = super.put(key, value);
            if (before != null && !before.equals(value) && isReadable(key.toString())) {
                LOGGER.log(
                        Level.WARNING,
                        "a key occurs twice, the last value is used: file=" + file + ", " + key + "=" + value
                                + ", before=" + before);
            }
            return before;
        }
    }
}
