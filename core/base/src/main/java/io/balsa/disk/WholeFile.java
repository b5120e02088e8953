package io.balsa.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Replaces the whole content of a file atomically. After a crash or a power cut, the file has either its old or its new content.
 *
 * <p>Threading: one caller at a time for each file. Errors: see {@link Disk}.
 */
public final class WholeFile {
    /** Suffix of the temporary file for the new content. A crash can leave this file; the next replacement deletes it. */
    public static final String UNFINISHED_SUFFIX = ".tmp";

    private WholeFile() {}

    /** Provides the new content. */
    @FunctionalInterface
    public interface Content {
        /** Writes the content to an empty file, which is borrowed for the call. */
        void writeTo(DiskFile file) throws IOException;
    }

    /** Reads a file or a pipe of the machine to its end. */
    public static byte[] read(final Path path) throws IOException {
        return Files.readAllBytes(path);
    }

    /** Durably creates or replaces a file in an existing directory. */
    public static void replace(final Disk disk, final Path path, final Content content) throws IOException {
        final Path unfinished = path.resolveSibling(path.getFileName() + UNFINISHED_SUFFIX);
        if (disk.exists(unfinished)) {
            disk.delete(unfinished);
        }
        try (DiskFile file = disk.create(unfinished)) {
            content.writeTo(file);
            // Sync before the rename. Otherwise the new name could become durable before the content.
            file.force();
        }
        disk.rename(unfinished, path);
        disk.syncDirectory(
                Objects.requireNonNull(path.toAbsolutePath().getParent(), "the path has no parent directory"));
    }
}
