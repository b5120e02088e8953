package io.balsa.disk;

import java.io.File;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/**
 * Converts text from users into paths.
 *
 * <p>Java encodes file names with the encoding of the locale. Containers, cron and systemd often use the locale C, whose encoding is ASCII.
 *
 * <p>Threading: stateless.
 */
public final class PathText {
    private PathText() {}

    /**
     * Converts a text into a path.
     *
     * @throws IllegalArgumentException if Java cannot encode the text; the message says what to do
     */
    public static Path parse(final String text) {
        try {
            return Path.of(text);
        } catch (final InvalidPathException e) {
            throw new IllegalArgumentException(
                    "Java cannot use a path with these characters: path=" + text
                            + (Platform.CURRENT == Platform.WINDOWS
                                    ? ", reason=" + e.getReason() + "; choose another name"
                                    : ", encoding of the locale=" + System.getProperty("sun.jnu.encoding")
                                            + "; set LC_ALL=C.UTF-8 in the environment of the process"),
                    e);
        }
    }

    /**
     * Checks that Java can use the name of the working directory. If Java cannot use it, even Java's own logger fails.
     *
     * @throws IllegalArgumentException if Java cannot encode the name; the message says what to do
     */
    public static void checkWorkingDirectory() {
        parse(System.getProperty("user.dir", ""));
    }

    /**
     * Returns a command of Balsa as the user types it, for a message: {@code scripts/log dump} if a script of a checkout has started this
     * process, and otherwise {@code balsa log dump}.
     */
    public static String command(final String verbAndArguments) {
        final String home = System.getProperty("balsa.home");
        return (home != null && new File(home, "scripts/balsa").exists() ? "scripts/" : "balsa ") + verbAndArguments;
    }

    /** Formats a path as a shell argument, for a command in a message that the user may copy. */
    public static String quoted(final Path path) {
        final String text = path.toString();
        return text.matches("[\\p{L}\\p{N}/._:+-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
