package io.balsa.compare.scores;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.testing.Slow;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two files of scores are shown side by side, without a verdict. */
class ScoreComparisonTest {
    @TempDir
    private Path folder;

    private Path scores(final String name, final double score, final double error) throws IOException {
        return Files.writeString(folder.resolve(name), """
            [{"benchmark": "org.a.Parser.parse", "mode": "avgt", "forks": 3, "jdkVersion": "17", "params": {"size": "8"},
              "primaryMetric": {"score": %s, "scoreConfidence": [%s, %s], "scoreUnit": "ns/op"}}]
            """.formatted(score, score - error, score + error));
    }

    @Test
    void shouldShowWhetherTheIntervalsOverlap() throws IOException {
        final Path then = scores("then.json", 100, 5);

        assertThat(ScoreComparison.read(then, scores("now.json", 120, 5)).render())
                .contains("Parser.parse{size=8} avgt", "+20.0%", "apart: slower", "This is not a verdict.");
        assertThat(ScoreComparison.read(then, scores("near.json", 104, 5)).render())
                .contains("overlap");
    }

    @Slow
    @Test
    void shouldDrawErrorBarsWithoutParameters() throws IOException {
        final String head = "Benchmark  Mode  Cnt  Score  Error  Units\n";
        final Path then = Files.writeString(folder.resolve("a"), head + "Hash.of  thrpt  5  80.000 ± 20.000  ops/s");
        final Path now =
                Files.writeString(folder.resolve("b"), head + "Hash.of  thrpt  5  600.000 ± 1200.000  ops/min");

        assertThat(Files.readString(ScorePage.write(ScoreComparison.read(then, now), folder)))
                .containsSubsequence(
                        "Hash thrpt, ops/s; more is better",
                        "width:80.0%",
                        "left:60.0%;width:40.0%",
                        "width:10.0%",
                        "left:0.0%;width:30.0%",
                        "8.0× slower");
    }

    @Test
    void shouldGiveEachChartItsOwnTitle() throws IOException {
        final StringBuilder text = new StringBuilder("Benchmark  (size)  Mode  Cnt  Score  Error  Units\n");
        for (int i = 0; i < 14; i++) {
            text.append("Hash.of%d   %5d  avgt    5  1.000 ± 0.100  ns/op\n".formatted(i / 2, i % 2));
        }
        final Path file = Files.writeString(folder.resolve("a"), text);

        final String page = Files.readString(ScorePage.write(ScoreComparison.read(file, file), folder));

        assertThat(Pattern.compile("\"title\" ?: ?\"([^\"]*)")
                        .matcher(page)
                        .results()
                        .map(title -> title.group(1)))
                .hasSize(3)
                .doesNotHaveDuplicates();
    }

    @Test
    void shouldSayThatTheBatchSizesDiffer() throws IOException {
        final Path json = scores("then.json", 20, 1);
        Files.writeString(json, Files.readString(json).replace("\"forks\"", "\"measurementBatchSize\": 1, \"forks\""));
        final Path log = Files.writeString(folder.resolve("now.log"), """
            # Measurement: 5 iterations, 1 s each, 10 calls per op
            # Benchmark: org.a.Parser.parse
            Benchmark     (size)  Mode  Cnt    Score   Error  Units
            Parser.parse       8  avgt    5  200.000 ± 1.000  ns/op
            """);

        assertThat(ScoreComparison.read(json, log).render())
                .contains("batches of 1 against 10", "The batch sizes differ");
        assertThat(ScoreComparison.read(log, log).render()).doesNotContain("batch");
    }

    @Test
    void shouldNameTheBenchmarksThatOnlyOneFileHas() throws IOException {
        final Path then = scores("then.json", 100, 5);
        final String other = Files.readString(then).replace("parse", "print");
        final Path now = Files.writeString(folder.resolve("now.json"), joined(Files.readString(then), other));

        assertThat(ScoreComparison.read(then, now).render())
                .contains("Not compared (missing in one file, or measured in different units):"
                        + " Parser.print{size=8} avgt\n");
    }

    @Test
    void shouldSayWhatMustBeEqualWhenOnlyTheModesDiffer() throws IOException {
        final Path then = scores("then.json", 100, 5);
        final Path now = Files.writeString(
                folder.resolve("now.json"), Files.readString(then).replace("avgt", "ss"));

        assertThatThrownBy(() -> ScoreComparison.read(then, now)).hasMessageContaining("mode and threads");
    }

    @Test
    void shouldDistinguishClassesWithTheSameNameByTheirPackages() throws IOException {
        final String one = Files.readString(scores("one.json", 100, 5));
        final String other = Files.readString(scores("other.json", 200, 5)).replace("org.a", "org.b");
        final Path both = Files.writeString(folder.resolve("both.json"), joined(one, other));

        assertThat(ScoreComparison.read(both, both).render()).contains("org.a.Parser.parse", "org.b.Parser.parse");
    }

    /** Returns a file with the scores of two files. */
    private static String joined(final String one, final String other) {
        return one.strip().replaceFirst("]$", ",") + other.strip().substring(1);
    }

    @Test
    void shouldReadFilesWithAByteOrderMark() throws IOException {
        final Path then = scores("then.json", 100, 5);
        final String text = "\uFEFF" + Files.readString(then);
        final Path now = Files.writeString(folder.resolve("now.json"), text);

        assertThat(ScoreComparison.read(then, now).render()).contains("overlap");
    }

    @Test
    void shouldNameTheProblemWhenAFileHasNoScores() throws IOException {
        final Path then = scores("then.json", 100, 5);

        assertThatThrownBy(() -> ScoreComparison.read(then, Files.writeString(folder.resolve("no.json"), "no")))
                .hasMessageContaining("not JSON");
        assertThatThrownBy(() -> ScoreComparison.read(then, Files.writeString(folder.resolve("empty.json"), "[]")))
                .hasMessageContaining("-rf json");
        assertThatThrownBy(() -> ScoreComparison.read(then, folder.resolve("gone.json")))
                .hasMessageContaining("no such file");
    }

    @ParameterizedTest
    @CsvSource({
        "≈ 10⁻⁴, ≈ 10⁻³, ms/op, rounded",
        "0.001, 0.002, ms/op, rounded",
        "0.050, 0.060, ms/op, about +20%",
        "2051.000, 1731.000, ops/min, -15.6%",
        "4.000, 12.000, ops/s, 3.0× faster",
        "8.000, 4.000, ops/s, 2.0× slower",
        "8.000, 224.000, ms/op, 28× slower",
        "8.000, 224.000, B/op, 28× more"
    })
    void shouldCompareFoldersOfGzipFilesAsExactlyAsTheyArePrinted(
            final String then, final String now, final String unit, final String change) throws IOException {
        for (final Map.Entry<String, String> side : Map.of("a", then, "b", now).entrySet()) {
            final Path module =
                    Files.createDirectories(folder.resolve(side.getKey()).resolve("core"));
            Files.writeString(module.resolve("notes"), "text");
            try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(module.resolve("scores")))) {
                out.write(("Benchmark  Mode  Cnt  Score  Error  Units\nHash.of  avgt  5  " + side.getValue() + "  "
                                + unit)
                        .getBytes(UTF_8));
            }
        }

        final String text =
                ScoreComparison.read(folder.resolve("a"), folder.resolve("b")).render();

        assertThat(text)
                .containsPattern("Hash.of avgt +" + Pattern.quote(change))
                .contains("first=core/notes");
        assertThat(text.replace(change, "")).as("another change in the mean").doesNotContain("%");
    }
}
