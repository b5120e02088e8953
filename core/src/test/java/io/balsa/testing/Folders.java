package io.balsa.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Operations on whole folders. */
public final class Folders {
    private Folders() {}

    /** Copies a folder with all its content. The target must not exist. */
    public static void copy(final Path from, final Path to) throws IOException {
        final List<Path> files;
        try (Stream<Path> found = Files.walk(from)) {
            files = found.toList();
        }
        for (final Path file : files) {
            Files.copy(file, to.resolve(from.relativize(file)));
        }
    }
}
