package io.balsa.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Copies folders that are in use. A copy contains what a killed process would leave. Needs no class of {@code balsa-core}. */
final class FolderCopies {
    private static final int MOST_COPY_ATTEMPTS = 100;

    private FolderCopies() {}

    /** Copies a folder as it is at one moment. Starts again if a background thread of a database changes it meanwhile. */
    static Path copy(final Path folder, final Path copy) throws IOException {
        for (int attempt = 0; attempt < MOST_COPY_ATTEMPTS; attempt++) {
            try {
                final Map<Path, String> before = versionsIn(folder);
                for (final Path file : before.keySet()) {
                    Files.copy(file, copy.resolve(folder.relativize(file)));
                }
                if (before.equals(versionsIn(folder))) {
                    return copy;
                }
            } catch (final NoSuchFileException e) {
                // The database has deleted a file.
            }
            delete(copy);
        }
        throw new IOException("the files keep changing although the test writes nothing: folder=" + folder);
    }

    private static Map<Path, String> versionsIn(final Path folder) throws IOException {
        final Map<Path, String> versions = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (final Path file : files.toList()) {
                versions.put(file, Files.size(file) + " " + Files.getLastModifiedTime(file));
            }
        } catch (final UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
        return versions;
    }

    static void delete(final @Nullable Path folder) throws IOException {
        if (folder != null && Files.exists(folder)) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (final Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
