package io.balsa.compare.scores;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

        for (final Charset encoding : List.of(UTF_8, UTF_16LE)) {
            final Path now = Files.writeString(folder.resolve("now.json"), text, encoding);
            assertThat(ScoreComparison.read(then, now).render()).contains("overlap");
        }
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
}
