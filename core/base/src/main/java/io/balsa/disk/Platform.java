package io.balsa.disk;

import java.io.File;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What differs between operating systems. Production means Linux; the other systems are for development.
 *
 * @hidden only the node uses it
 */
public enum Platform {
    /** Linux, macOS and other systems with the file rules of POSIX. */
    POSIX("/"),
    WINDOWS("([A-Za-z]:)?[/\\\\]");

    /** The system of this process. */
    public static final Platform CURRENT = File.separatorChar == '\\' ? WINDOWS : POSIX;

    private final Pattern root;

    Platform(final String root) {
        this.root = Pattern.compile(root);
    }

    /** Returns which guarantees of Balsa this system does not give, or null if it gives all. */
    public @Nullable String missingGuarantees() {
        return this == POSIX
                ? null
                : "on Windows, Java syncs neither folders nor files that it only reads, so a power cut may lose acknowledged"
                        + " commands; and every user who may read the parent of the data directory can read the data";
    }

    /** Returns the start of a text that makes it an absolute path, such as {@code /} or {@code C:\}; empty if there is none. */
    public String rootOf(final String path) {
        final Matcher found = root.matcher(path);
        return found.lookingAt() ? found.group() : "";
    }

    /** Returns whether a backslash separates the names in a path. */
    public boolean hasBackslashesInPaths() {
        return this == WINDOWS;
    }

    /** The JDK for Windows refuses to open a directory as a channel. */
    boolean syncsDirectories() {
        return this == POSIX;
    }

    /** On Windows, a sync of a file need not save what was stored through a mapping. */
    boolean syncsMappedStores() {
        return this == POSIX;
    }

    /** Returns whether a rename may replace a file that is open or mapped. */
    boolean replacesOpenFiles() {
        return this == POSIX;
    }

    /** Returns names that behave as {@link Disk} promises, given those of the system. */
    FileNames adapt(final FileNames names) {
        return this == POSIX ? names : new WindowsNames(names);
    }
}
