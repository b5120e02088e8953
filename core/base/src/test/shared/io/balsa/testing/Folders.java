package io.balsa.testing;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Operations on whole folders. */
public final class Folders {
    private Folders() {}

    /**
     * Copies a folder with all its content. The target must not exist. Skips a file that disappears meanwhile, because a running node
     * renames its temporary files.
     */
    public static void copy(final Path from, final Path to) throws IOException {
        Files.copy(from, to);
        try (DirectoryStream<Path> files = Files.newDirectoryStream(from)) {
            for (final Path file : files) {
                final Path target = to.resolve(file.getFileName());
                if (Files.isDirectory(file)) {
                    copy(file, target);
                } else {
                    copyIfPresent(file, target);
                }
            }
        }
    }

    private static void copyIfPresent(final Path from, final Path to) throws IOException {
        try {
            Files.copy(from, to);
        } catch (final NoSuchFileException e) {
            if (Files.exists(from)) {
                throw e;
            }
        }
    }
}
