package io.balsa.archive;

import io.balsa.disk.FileNumber;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The names of the folders and files in an archive. Files that are sorted by name are also sorted by index. */
final class ArchiveNames {
    private static final int DIGITS = 20;
    private static final String UNFINISHED = ".unfinished";

    private static final Pattern NODE = Pattern.compile("node-\\d+");
    private static final Pattern ENTRIES = Pattern.compile("0[0-8]\\d{18}\\.entries");
    private static final Pattern SNAPSHOT = Pattern.compile("0[0-8]\\d{18}\\.snapshot");
    private static final Pattern LEFTOVER = Pattern.compile("0[0-8]\\d{18}\\.(entries|snapshot)\\.unfinished");

    private ArchiveNames() {}

    static Path nodeFolder(final Path directory, final int nodeId) {
        return directory.resolve("node-" + nodeId);
    }

    static Path entries(final Path folder, final long firstIndex) {
        return folder.resolve(FileNumber.of(firstIndex, DIGITS) + ".entries");
    }

    static Path snapshot(final Path folder, final long index) {
        return folder.resolve(FileNumber.of(index, DIGITS) + ".snapshot");
    }

    /** Returns the index in the name of a snapshot or of a file with entries. */
    static long indexOf(final Path file) {
        return Long.parseLong(String.valueOf(file.getFileName()).substring(0, DIGITS));
    }

    static Path unfinished(final Path file) {
        return file.resolveSibling(file.getFileName() + UNFINISHED);
    }

    static boolean isNodeFolder(final Path path) {
        return matches(NODE, path);
    }

    static boolean isEntries(final Path path) {
        return matches(ENTRIES, path);
    }

    static boolean isSnapshot(final Path path) {
        return matches(SNAPSHOT, path);
    }

    static boolean isUnfinished(final Path path) {
        return matches(LEFTOVER, path);
    }

    private static boolean matches(final Pattern pattern, final Path path) {
        return pattern.matcher(String.valueOf(path.getFileName())).matches();
    }
}
