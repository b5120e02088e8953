package io.balsa.compare.comparison;

import io.balsa.compare.environment.Environment;
import io.balsa.compare.fork.ForkFile;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.result.EnvironmentFile;
import io.balsa.compare.result.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Saved benchmark results, against which later builds are compared.
 *
 * <pre>
 *   results/baselines/FINGERPRINT/NAME/
 *     env.json            the environment in which the forks ran
 *     forks.ndjson.gz     all forks, with a checksum
 * </pre>
 *
 * @param name name of the baseline
 * @param environment the environment in which the forks ran
 * @param forks forks of one arm
 */
public record Baseline(String name, Environment environment, List<ForkRecord> forks) {
    private static final String ENVIRONMENT = EnvironmentFile.NAME;
    private static final String FORKS = ForkFile.NAME + Json.COMPRESSED;

    /** Returns whether a baseline can have this name. */
    public static boolean isName(final String text) {
        return text.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,99}");
    }

    /**
     * Saves the baseline and replaces an earlier one with the same name.
     *
     * @param results the directory of all results
     * @return the directory of the baseline
     * @throws IOException if a file cannot be written, or if a fork failed: a baseline must be complete
     */
    public Path save(final Path results) throws IOException {
        final List<String> failures = Judgement.failures(forks);
        if (!failures.isEmpty()) {
            throw new IOException("not saved as a baseline: name=" + name + ", " + String.join("; ", failures)
                    + "; an earlier baseline with this name is unchanged");
        }
        final Path directory = of(results).resolve(environment.fingerprint()).resolve(name);
        Files.createDirectories(directory);
        ForkFile.writeCompressed(directory.resolve(FORKS), forks);
        EnvironmentFile.write(directory, environment);
        return directory;
    }

    /**
     * Loads a baseline of this machine.
     *
     * @param results the directory of all results
     * @param now the present environment
     * @throws HardwareMismatchException if a baseline with this name exists only for other hardware
     * @throws IOException if there is no such baseline, or if it is damaged
     */
    public static Baseline load(final Path results, final String name, final Environment now) throws IOException {
        final Path directory = of(results).resolve(now.fingerprint()).resolve(name);
        if (!Files.isRegularFile(directory.resolve(ENVIRONMENT))) {
            final List<String> elsewhere = machinesWith(results, name);
            if (!elsewhere.isEmpty()) {
                throw new HardwareMismatchException("the baseline was measured on other hardware: name=" + name
                        + ", expected=" + now.fingerprint() + ", found=" + String.join(", ", elsewhere)
                        + "; times from different machines cannot be compared; save a baseline on this machine");
            }
            final List<String> names = namesWith(of(results).resolve(now.fingerprint()), UnaryOperator.identity());
            throw new IOException("no such baseline: name=" + name
                    + (names.isEmpty() ? "" : ", available=" + String.join(", ", names)) + "; create it with --save "
                    + name);
        }
        final Baseline baseline = read(directory, name);
        final Environment environment = baseline.environment();
        if (!environment.fingerprint().equals(now.fingerprint())) {
            throw new HardwareMismatchException(
                    "the baseline is in this machine's folder, but was measured on another machine: file="
                            + directory.resolve(ENVIRONMENT) + ", expected=" + now.fingerprint() + ", found="
                            + environment.fingerprint() + "; save it again");
        }
        return baseline;
    }

    /**
     * Loads a baseline of any machine, for its build. The result is empty unless all baselines with this name are of one commit, without local
     * changes.
     *
     * @throws IOException if one of them is damaged
     */
    public static Optional<Baseline> ofAnyMachine(final Path results, final String name) throws IOException {
        final Map<String, Baseline> byCommit = new HashMap<>();
        for (final String machine : machinesWith(results, name)) {
            final Baseline found = read(of(results).resolve(machine).resolve(name), name);
            if (found.environment().dirty()) {
                return Optional.empty();
            }
            byCommit.put(found.environment().commit(), found);
        }
        return byCommit.size() == 1 ? byCommit.values().stream().findAny() : Optional.empty();
    }

    private static Baseline read(final Path directory, final String name) throws IOException {
        try {
            return new Baseline(name, EnvironmentFile.read(directory), ForkFile.read(directory.resolve(FORKS)));
        } catch (final IOException e) {
            throw new IOException(
                    "the baseline cannot be read: " + e.getMessage()
                            + "; restore it from version control, or replace it with --save " + name,
                    e);
        }
    }

    private static Path of(final Path results) {
        return results.resolve("baselines");
    }

    private static List<String> machinesWith(final Path results, final String name) throws IOException {
        return namesWith(of(results), machine -> machine.resolve(name));
    }

    /**
     * Returns the names of the subdirectories that contain a baseline. The function {@code baseline} maps a subdirectory to the path of its
     * baseline. The list is empty if {@code parent} does not exist.
     */
    private static List<String> namesWith(final Path parent, final UnaryOperator<Path> baseline) throws IOException {
        if (!Files.isDirectory(parent)) {
            return List.of();
        }
        try (Stream<Path> directories = Files.list(parent)) {
            return directories
                    .filter(directory ->
                            Files.isRegularFile(baseline.apply(directory).resolve(ENVIRONMENT)))
                    .map(directory -> directory.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }
}
