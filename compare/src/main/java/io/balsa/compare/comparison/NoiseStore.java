package io.balsa.compare.comparison;

import io.balsa.compare.environment.Environment;
import io.balsa.compare.fork.ForkFile;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.NoiseHistory;
import io.balsa.compare.verdict.Replay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Stores the recordings of each machine. A recording contains forks of identical code, so it shows the noise of the machine.
 *
 * <pre>
 *   results/aa/FINGERPRINT/DATE-COMMIT.ndjson.gz     forks of the arms A1 and A2; with --record, also of the arm SLOW
 * </pre>
 */
public final class NoiseStore {
    private static final String SUFFIX = ".ndjson.gz";

    private final Path directory;

    /** Creates the store of a machine. */
    public NoiseStore(final Path results, final Environment environment) {
        directory = results.resolve("aa").resolve(environment.fingerprint());
    }

    /** Returns the known noise of this machine. */
    public NoiseHistory history() throws IOException {
        return NoiseHistory.of(recordings(directory), Replay.ARM_A);
    }

    /**
     * Returns the recordings of all machines.
     *
     * @param results the directory of all results
     */
    public static List<List<ForkRecord>> allOf(final Path results) throws IOException {
        return recordings(results.resolve("aa"));
    }

    private static List<List<ForkRecord>> recordings(final Path directory) throws IOException {
        final List<List<ForkRecord>> recordings = new ArrayList<>();
        if (Files.isDirectory(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (final Path file : files.filter(path -> path.toString().endsWith(SUFFIX))
                        .sorted()
                        .toList()) {
                    recordings.add(read(file));
                }
            }
        }
        return recordings;
    }

    private static List<ForkRecord> read(final Path file) throws IOException {
        try {
            return ForkFile.read(file);
        } catch (final IOException e) {
            throw new IOException(
                    "the recorded noise of this machine cannot be read: " + e.getMessage()
                            + "; restore the file from version control, or delete it",
                    e);
        }
    }

    /**
     * Saves a recording.
     *
     * @return the file
     */
    public Path add(final String id, final List<ForkRecord> forks) throws IOException {
        Files.createDirectories(directory);
        final Path file = directory.resolve(id + SUFFIX);
        ForkFile.writeCompressed(file, forks);
        return file;
    }
}
