package io.balsa.compare.platform;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Deletes directories with their content. */
public final class FileTree {
    private FileTree() {}

    /** Deletes a directory and its current content at the end of this process, unless the process is killed. */
    public static void deleteOnExit(final Path tree) throws IOException {
        try (Stream<Path> walk = Files.walk(tree)) {
            // The JVM deletes in reverse order of these calls, so files are deleted before their directory.
            walk.forEach(path -> path.toFile().deleteOnExit());
        }
    }

    /**
     * Deletes a directory with its content. Does nothing if the directory does not exist. Links are deleted, not followed.
     *
     * @throws IOException if a file cannot be deleted, or if a file is added in the meantime
     */
    public static void delete(final Path tree) throws IOException {
        final List<Path> paths;
        try (Stream<Path> walk = Files.walk(tree)) {
            paths = walk.sorted(Comparator.reverseOrder()).toList();
        } catch (final NoSuchFileException e) {
            return;
        } catch (final UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
        for (final Path path : paths) {
            Files.deleteIfExists(path);
        }
    }
}
