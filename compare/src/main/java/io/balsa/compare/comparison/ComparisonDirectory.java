package io.balsa.compare.comparison;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.balsa.compare.fork.ForkFile;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.result.EnvironmentFile;
import io.balsa.compare.result.Json;
import io.balsa.compare.result.Schema;
import io.balsa.compare.result.StampedDirectory;
import io.balsa.compare.verdict.Question;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The directory of one comparison. The package documentation lists the files in this directory. */
public final class ComparisonDirectory {
    private static final String RECORD = "comparison.json";
    private static final String BUILDS = "builds.txt";
    private static final Schema<ComparisonRecord> SCHEMA = new Schema<>(
            ComparisonRecord.class, "comparison", ComparisonRecord.SCHEMA_VERSION, ComparisonDirectory::fillIn);

    private final Path path;

    private ComparisonDirectory(final Path path) {
        this.path = path;
    }

    /**
     * Creates the directory of a new comparison.
     *
     * @param comparisons parent directory of all comparisons; created if missing
     * @param words text to append to the name of the directory, such as the commits
     * @throws IOException if the directory cannot be created
     */
    public static ComparisonDirectory create(final Path comparisons, final Instant startedAt, final String words)
            throws IOException {
        final ComparisonDirectory directory =
                new ComparisonDirectory(StampedDirectory.create(comparisons, startedAt, words));
        Files.createFile(directory.forksFile());
        return directory;
    }

    /** Returns whether a directory contains a comparison. */
    public static boolean isComparison(final Path path) {
        return Files.isRegularFile(path.resolve(RECORD));
    }

    /** Opens the directory of an earlier comparison. */
    public static ComparisonDirectory open(final Path path) throws IOException {
        if (!isComparison(path)) {
            throw new IOException("no comparison here: missing=" + path.resolve(RECORD));
        }
        return new ComparisonDirectory(path);
    }

    /**
     * Returns the latest comparison that used the given builds and settings. Comparisons of a build with itself only test the machine, and
     * are ignored.
     *
     * @param comparisons parent directory of all comparisons
     * @param builds digests of the builds, as {@link #writeBuilds} saved them
     * @param settings settings of the plan; the duration may differ
     */
    public static Optional<ComparisonDirectory> latest(
            final Path comparisons, final String builds, final Map<String, String> settings) throws IOException {
        if (!Files.isDirectory(comparisons)) {
            return Optional.empty();
        }
        final List<Path> all;
        try (Stream<Path> paths = Files.list(comparisons)) {
            all = paths.filter(ComparisonDirectory::isComparison)
                    .filter(path -> Files.isRegularFile(path.resolve(BUILDS)))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
        for (final Path path : all) {
            final ComparisonDirectory directory = new ComparisonDirectory(path);
            if (Files.readString(path.resolve(BUILDS)).equals(builds)
                    && directory.read().kind() == ComparisonRecord.Kind.BRANCHES
                    && withoutTime(directory.read().settings()).equals(withoutTime(settings))) {
                return Optional.of(directory);
            }
        }
        return Optional.empty();
    }

    private static Map<String, String> withoutTime(final Map<String, String> settings) {
        final Map<String, String> others = new TreeMap<>(settings);
        others.remove("compare.minutes");
        others.remove(ComparisonRecord.BY_MAVEN);
        return others;
    }

    /** Saves the digests of the builds. A later run with the same builds can then continue this comparison. */
    public void writeBuilds(final String builds) throws IOException {
        Files.writeString(path.resolve(BUILDS), builds);
    }

    /** Returns the directory. */
    public Path path() {
        return path;
    }

    /** Returns the id of the comparison, which is the name of its directory. */
    public String id() {
        return path.toAbsolutePath().normalize().getFileName().toString();
    }

    /** Returns the path of the file with the forks. */
    public Path forksFile() {
        return path.resolve(ForkFile.NAME);
    }

    /** Returns the path of the file that lists the changed classes, and from where the forks have loaded them. */
    Path classesFile() {
        return path.resolve("classes.tsv");
    }

    /**
     * Reads the forks.
     *
     * @throws IOException if the file is missing or a line is damaged
     */
    public List<ForkRecord> readForks() throws IOException {
        final Path file = ForkFile.in(path);
        if (!Files.isRegularFile(file)) {
            throw new IOException("the forks of this comparison are missing: missing=" + file);
        }
        return ForkFile.read(file);
    }

    /** Saves {@code comparison.json}. */
    public void write(final ComparisonRecord comparison) throws IOException {
        Json.write(path.resolve(RECORD), comparison);
    }

    /**
     * Reads {@code comparison.json}.
     *
     * @throws IOException if the file cannot be read, or if its schema version is not supported
     */
    public ComparisonRecord read() throws IOException {
        return Json.read(path.resolve(RECORD), SCHEMA);
    }

    private static void fillIn(final ObjectNode comparison) {
        if (!comparison.has("blocks")) {
            comparison.put("blocks", 0);
        }
        if (!comparison.has("settings")) {
            comparison.putObject("settings");
        }
        if (!comparison.has("question")) {
            comparison
                    .putObject("question")
                    .put("margin", Question.DEFAULT.margin())
                    .put("look", 1);
        }
        if (!comparison.has("remarks")) {
            comparison.putArray("remarks");
        }
        if (!comparison.has("cutShort")) {
            comparison.put("cutShort", hasProblem(comparison, "cut short"));
        }
        if (!comparison.has("scope")) {
            comparison.putNull("scope");
        }
        for (final String arm : List.of("armA", "armB")) {
            if (comparison.path(arm).path("environment") instanceof ObjectNode environment) {
                EnvironmentFile.fillIn(environment);
            }
        }
    }

    private static boolean hasProblem(final ObjectNode comparison, final String beginning) {
        for (final JsonNode problem : comparison.path("problems")) {
            if (problem.asText().startsWith(beginning)) {
                return true;
            }
        }
        return false;
    }
}
