package io.balsa.consensus.datadriven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the conformance files. They are in the folder given by the system property {@code balsa.conformance} or the environment variable
 * {@code BALSA_CONFORMANCE}. Without both, the test is skipped.
 */
public final class ConformanceFolder {
    private ConformanceFolder() {}

    /** Returns the parsed files of one suite, ordered by name. */
    public static List<DatadrivenFile> suite(final String name) {
        final Path folder = find().resolve(name);
        try (Stream<Path> paths = Files.list(folder)) {
            final List<DatadrivenFile> files = paths.filter(
                            path -> path.toString().endsWith(".txt"))
                    .sorted()
                    .map(DatadrivenFile::read)
                    .toList();
            assertThat(files).as("conformance files in " + folder).isNotEmpty();
            return files;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path find() {
        final @Nullable String named = System.getProperty("balsa.conformance", System.getenv("BALSA_CONFORMANCE"));
        assumeTrue(
                named != null && !named.isEmpty(),
                "no conformance files; run .ci/conformance FOLDER, and name the folder in BALSA_CONFORMANCE");
        assertThat(Path.of(named))
                .as("the folder in BALSA_CONFORMANCE or -Dbalsa.conformance; .ci/conformance creates one")
                .isDirectory();
        return Path.of(named);
    }
}
