package io.balsa.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.balsa.bench.peers.PeersDirectory;
import io.balsa.bench.peers.PeersRecord;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.result.RunRecord;
import io.balsa.bench.result.StagesRecord;
import io.balsa.compare.build.Build;
import io.balsa.compare.build.BuildStore;
import io.balsa.compare.comparison.Baseline;
import io.balsa.compare.comparison.ComparisonDirectory;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.fork.BenchmarkModule;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.history.HistoryFile;
import io.balsa.compare.history.HistoryRecord;
import io.balsa.compare.result.Json;
import io.balsa.rig.JavaProgram;
import io.balsa.testing.Samples;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens the runs, baselines, histories, comparisons and kept builds of earlier releases. */
class ResultSamplesTest {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    @TempDir
    Path folder;

    @Test
    void shouldHaveASampleOfEachFormatThatIsWrittenToday() throws IOException {
        Samples.assertCover("`run.json`", RunRecord.SCHEMA_VERSION);
        Samples.assertCover("`stages.json`", StagesRecord.SCHEMA_VERSION);
        Samples.assertCover("`env.json`", Environment.SCHEMA_VERSION);
        Samples.assertCover("`peers.json`", PeersRecord.SCHEMA_VERSION);
        Samples.assertCover("`history.ndjson`", HistoryRecord.SCHEMA_VERSION);
        Samples.assertCover("`forks.ndjson`", ForkRecord.SCHEMA_VERSION);
        Samples.assertCover("`comparison.json`", ComparisonRecord.SCHEMA_VERSION);
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"2104c0d", "6353196", "1f54746"})
    void shouldReadEachFieldOfARunAndItsHistory(final String release) throws IOException {
        Samples.unpack(release + "-results", folder);
        final RunDirectory run = RunDirectory.open(onlyIn(folder.resolve("results/runs")));

        assertRead(run.path().resolve("run.json"), List.of(run.readRun()));
        assertRead(run.path().resolve("stages.json"), List.of(run.readStages()));
        assertRead(run.path().resolve("env.json"), List.of(run.readEnvironment()));
        assertHistoryIsRead(folder.resolve("results"));
    }

    @Slow
    @Test
    void shouldReadEachFieldOfAComparisonWithOtherSystems() throws IOException {
        Samples.unpack("c8d1c88-results", folder);
        final PeersDirectory peers = PeersDirectory.open(onlyIn(folder.resolve("results/peers")));

        assertRead(peers.path().resolve("peers.json"), List.of(peers.read()));
        assertHistoryIsRead(folder.resolve("results"));
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"2104c0d, runs", "c8d1c88, peers", "1f54746, runs"})
    void shouldWriteTheReportAgain(final String release, final String kind) throws IOException {
        Samples.unpack(release + "-results", folder);
        final Path results = onlyIn(folder.resolve("results").resolve(kind));

        assertThat(Main.run(Main.commandLine(), "report", results.toString())).isZero();

        assertThat(results.resolve("report/index.html")).isNotEmptyFile();
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"6353196", "1f54746"})
    void shouldLoadABaselineWithItsBuild(final String release) throws IOException {
        Samples.unpack(release + "-results", folder);
        final Path saved = onlyIn(folder.resolve("results/baselines")).resolve("sample");
        final BuildStore builds = new BuildStore(folder.resolve("target/arms"));

        final Baseline baseline =
                Baseline.ofAnyMachine(folder.resolve("results"), "sample").orElseThrow();
        final Build build = builds.find(builds.names().get(0)).orElseThrow();

        assertRead(saved.resolve("env.json"), List.of(baseline.environment()));
        assertRead(saved.resolve("forks.ndjson.gz"), baseline.forks());
        assertThat(build.commit()).startsWith(release);
        assertThat(BuildStore.onlyJar(build)).isNotEmptyFile();
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"066fc65", "1f54746"})
    void shouldReadEachFieldOfAComparisonAndItsHistory(final String release) throws IOException {
        Samples.unpack(release + "-versus", folder);
        final ComparisonDirectory comparison = ComparisonDirectory.open(folder.resolve("comparison"));

        assertRead(comparison.path().resolve("comparison.json"), List.of(comparison.read()));
        assertRead(comparison.forksFile(), comparison.readForks());
        assertHistoryIsRead(folder.resolve(".versus"));
    }

    @Slow
    @ParameterizedTest
    @CsvSource({
        "c8d1c88, unknown, 1",
        "6353196, unknown, 1",
        "b8cd5d4, 18ac124, 2",
        "066fc65, 3559ad9, 2",
        "1f54746, c1a5302, 2"
    })
    void shouldFindAKeptBuildWithItsModules(final String release, final String commit, final int modules)
            throws IOException {
        Samples.unpack(release + "-versus", folder);

        final Build build = keptBuild();

        assertThat(build.label()).isEqualTo("sample");
        assertThat(build.commit()).startsWith(commit);
        assertThat(BenchmarkModule.of(build.jar()))
                .hasSize(modules)
                .flatMap(BenchmarkModule::classPath)
                .allMatch(Files::isRegularFile);
    }

    /** From {@code 066fc65} on, the kept benchmark fails unless it runs in its built tree. */
    @Thorough
    @ParameterizedTest
    @ValueSource(strings = {"c8d1c88", "6353196", "b8cd5d4", "066fc65", "1f54746"})
    void shouldMeasureAKeptBuild(final String release) throws Exception {
        Samples.unpack(release + "-versus", folder);
        final Path jar = BuildStore.onlyJar(keptBuild());
        addJmh(jar);
        Files.copy(jar, folder.resolve("new.jar"));
        final String words =
                "compare --baseline sample new.jar --minutes 2 --margin 50 --warmup-iterations 2 --iterations 4 --iteration-ms 20";
        final Path log = folder.resolve("output.txt");

        final Process versus = new ProcessBuilder(JavaProgram.of(io.balsa.compare.Main.class, words.split(" ", -1))
                        .lightCommand())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(Spin.join(versus.onExit()).exitValue())
                    .as(Files.readString(log))
                    .isLessThanOrEqualTo(Main.EXIT_UNDECIDED);
        } finally {
            versus.destroy();
        }

        assertThat(Files.readString(log)).contains("Sum.squares");
    }

    private Build keptBuild() throws IOException {
        return new BuildStore(folder.resolve(".versus/builds")).find("sample").orElseThrow();
    }

    /** The samples lack JMH and its libraries. */
    private static void addJmh(final Path jar) throws Exception {
        try (FileSystem to = FileSystems.newFileSystem(jar)) {
            for (final String name :
                    List.of("org.openjdk.jmh.Main", "joptsimple.OptionParser", "org.apache.commons.math3.Field")) {
                final Path library = Path.of(Class.forName(name)
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI());
                try (FileSystem from = FileSystems.newFileSystem(library);
                        Stream<Path> files = Files.walk(from.getPath("/"))) {
                    for (final Path file : files.toList()) {
                        if (Files.notExists(to.getPath(file.toString()))) {
                            Files.copy(file, to.getPath(file.toString()));
                        }
                    }
                }
            }
        }
    }

    private static Path onlyIn(final Path parent) throws IOException {
        try (Stream<Path> children = Files.list(parent)) {
            return children.findAny().orElseThrow();
        }
    }

    private static void assertHistoryIsRead(final Path results) throws IOException {
        final HistoryFile history = new HistoryFile(results);
        assertRead(history.path(), history.read());
    }

    /** Checks that the records have each value of the file. They may have further fields. */
    private static void assertRead(final Path file, final List<?> records) throws IOException {
        try (InputStream bytes = Files.newInputStream(file)) {
            final List<JsonNode> stored = MAPPER.readerFor(JsonNode.class)
                    .<JsonNode>readValues(
                            file.toString().endsWith(Json.COMPRESSED) ? new GZIPInputStream(bytes) : bytes)
                    .readAll();
            assertThat(stored).isNotEmpty();
            assertContains(
                    MAPPER.readTree(Json.line(records)),
                    MAPPER.createArrayNode().addAll(stored),
                    file.getFileName().toString());
        }
    }

    private static void assertContains(final JsonNode read, final JsonNode stored, final String place) {
        if (stored.isObject()) {
            stored.properties()
                    .forEach(field ->
                            assertContains(read.path(field.getKey()), field.getValue(), place + "/" + field.getKey()));
        } else if (stored.isArray()) {
            assertThat(read).as(place).hasSameSizeAs(stored);
            for (int i = 0; i < stored.size(); i++) {
                assertContains(read.get(i), stored.get(i), place + "/" + i);
            }
        } else if (stored.isNumber()) {
            assertThat(read.asDouble(Double.NaN)).as(place).isEqualTo(stored.asDouble());
        } else {
            assertThat(read.toString()).as(place).isEqualTo(stored.toString());
        }
    }
}
