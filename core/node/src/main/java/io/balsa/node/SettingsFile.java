package io.balsa.node;

import io.balsa.disk.FileDisk;
import io.balsa.disk.WholeFile;
import io.balsa.monitoring.Logs;
import java.io.IOException;
import java.io.StringReader;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a file of settings, for {@link NodeConfig#fromProperties}.
 *
 * <p>The file is UTF-8, with or without a byte order mark, and has the format of {@link Properties#load}. So a backslash in a path is
 * written twice. Spaces after a value are ignored.
 *
 * <p>At the start of a value, <code>${config.dir}</code> stands for the folder of the file. So the file can move together with its
 * certificates.
 *
 * <p>Threading: stateless.
 */
public final class SettingsFile {
    /**
     * Stands for the folder of the file.
     *
     * @hidden only the commands use it
     */
    public static final String OWN_FOLDER = "${config.dir}";

    private static final Logger LOGGER = Logs.named("io.balsa.kv");

    /** Matches a line with a backslash that {@link Properties#load} would drop silently. */
    private static final Pattern LOST_BACKSLASH =
            Pattern.compile("^(?!\\s*[#!])(?:[^\\\\]++|\\\\[\\\\:= #!tnrfu])*+\\\\.");

    /** Matches a character such as a no-break space. At the end of a path, it would name another directory. */
    private static final Pattern INVISIBLE_EDGE = Pattern.compile("^[\\p{Z}\\p{Cf}]|[\\p{Z}\\p{Cf}]$");

    private SettingsFile() {}

    /**
     * Reads keys and values. If a key occurs twice with different values, the last one is used, and a warning is logged.
     *
     * @throws IllegalArgumentException when the file is malformed or has another encoding
     */
    public static Properties read(final Path file) throws IOException {
        final String text = text(file);
        final Entries entries = new Entries(file);
        try {
            final List<String> lines = text.lines().toList();
            for (int i = 0; i < lines.size(); i++) {
                if (LOST_BACKSLASH.matcher(lines.get(i)).find()) {
                    throw new IllegalArgumentException("unknown escape in line " + (i + 1));
                }
            }
            entries.load(new StringReader(text));
        } catch (final IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "not a properties file: file=" + file + ", reason=" + e.getMessage()
                            + "; a backslash starts an escape sequence, write \\\\ for a single backslash, or / in a path",
                    e);
        }
        final Properties properties = new Properties();
        for (final String key : entries.stringPropertyNames()) {
            properties.setProperty(stripped(file, key), expanded(file, stripped(file, entries.getProperty(key))));
        }
        return properties;
    }

    /** Does not follow links: Kubernetes renews the files of a secret by changing the folder to which their links lead. */
    private static String expanded(final Path file, final String value) {
        return value.startsWith(OWN_FOLDER)
                ? file.toAbsolutePath().getParent() + value.substring(OWN_FOLDER.length())
                : value;
    }

    /**
     * Reads the lines that are neither empty nor comments, without leading and trailing spaces.
     *
     * @throws IllegalArgumentException when the file has another encoding
     * @hidden only the commands use it
     */
    public static List<String> lines(final Path file) throws IOException {
        return text(file)
                .lines()
                .filter(line -> !line.isBlank() && !line.strip().startsWith("#"))
                .map(line -> stripped(file, line))
                .toList();
    }

    /**
     * Returns the text of a file, without a byte order mark.
     *
     * @throws IllegalArgumentException when the file has another encoding
     * @hidden only the commands use it
     */
    public static String text(final Path file) throws IOException {
        if (new FileDisk().isDirectory(file)) {
            throw new IllegalArgumentException(
                    "expected a file, found a folder: path=" + file + "; name the file of settings in it");
        }
        final String text = new String(WholeFile.read(file), StandardCharsets.UTF_8);
        // The decoder replaces malformed bytes. UTF-16 without a byte order mark is well-formed, but has zeroes.
        final Matcher damage = Pattern.compile("[\\uFFFD\\x00]").matcher(text);
        if (damage.find()) {
            throw new IllegalArgumentException("not saved as UTF-8: file=" + file + ", line="
                    + text.substring(0, damage.end()).lines().count()
                    + "; save the file as UTF-8, not as UTF-16 or in a code page");
        }
        return text.replaceFirst("^\uFEFF", "");
    }

    private static String stripped(final Path file, final String text) {
        final Matcher invisible = INVISIBLE_EDGE.matcher(text.strip());
        if (invisible.find()) {
            throw new IllegalArgumentException("an invisible character: file=" + file + ", character=U+"
                    + String.format(Locale.ROOT, "%04X", invisible.group().codePointAt(0)) + ", text=" + text
                    + "; type that line again");
        }
        return text.strip();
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
            if (before != null && !before.equals(value)) {
                LOGGER.log(
                        Level.WARNING,
                        "a key occurs twice, the last value is used: file=" + file + ", " + key + "=" + value
                                + ", before=" + before);
            }
            return before;
        }
    }
}
