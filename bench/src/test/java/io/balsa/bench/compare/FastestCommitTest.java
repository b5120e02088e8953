package io.balsa.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.ComparisonRecord.ArmRecord;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.SampleEnvironment;
import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.Margin;
import io.balsa.compare.verdict.Metric;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FastestCommitTest {
    private static final String OLD = "a".repeat(40);
    private static final String NEW = "b".repeat(40);

    @TempDir
    private Path folder;

    /** Each of two figures has a change and the half width of its interval, in percent. The margin is 5%. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        -10 | 3  | 0  | 3 | false | true  | is now bbbbbbb
        -10 | 3  | 0  | 3 | true  | false | has local changes
        -10 | 11 | 0  | 3 | false | false | no figure is proven better
        -3  | 1  | 0  | 3 | false | false | no figure is proven better
        -30 | 3  | 3  | 1 | false | false | worse, though within the margin: p50
        -30 | 3  | 1  | 9 | false | false | the result is CANNOT TELL
        -30 | 3  | 10 | 3 | false | false | the result is REGRESSED
        """)
    void shouldNameTheNewCommitOnlyWhenVerdictsProveAGainWithoutALoss(
            final double rate,
            final double rateWidth,
            final double median,
            final double medianWidth,
            final boolean isDirty,
            final boolean moves,
            final String words)
            throws IOException {
        final FastestCommit fastest = new FastestCommit(Files.writeString(folder.resolve("fastest.txt"), OLD + "\n"));

        final String said = fastest.update(
                comparison(isDirty, verdict("rate", rate, rateWidth), verdict("p50", median, medianWidth)));

        assertThat(said).contains(words);
        assertThat(fastest.read()).isEqualTo(moves ? NEW : OLD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "main", "abcdef0\nabcdef1"})
    void shouldRefuseAnythingButOneHash(final String text) throws IOException {
        final Path file = Files.writeString(folder.resolve("fastest.txt"), text);

        assertThatThrownBy(new FastestCommit(file)::read)
                .hasMessageContainingAll(file.toString(), "the hash of one commit");
    }

    @Test
    void shouldBeComparedEachNight() throws IOException {
        assertThat(new FastestCommit(Path.of("../results/fastest.txt")).read()).hasSize(40);
        assertThat(Path.of("../.github/workflows/nightly.yml")).content().contains("scripts/bench fastest");
    }

    private static Verdict verdict(final String key, final double percent, final double width) {
        final Estimate estimate =
                new Estimate(percent / 100, (percent - width) / 100, (percent + width) / 100, 0.95, 0, 9);
        final Question question = Question.DEFAULT;
        return new Verdict(
                key, question.answer(estimate), Metric.WALL_TIME, estimate, null, Margin.of(question), null, List.of());
    }

    private static ComparisonRecord comparison(final boolean isDirty, final Verdict... verdicts) {
        final Environment machine = SampleEnvironment.of("cpu", "25");
        return new ComparisonRecord(
                ComparisonRecord.SCHEMA_VERSION,
                "id",
                ComparisonRecord.Kind.BRANCHES,
                "2026-11-25T12:00:00Z",
                Question.DEFAULT,
                1,
                2,
                Map.of(),
                new ArmRecord("A", OLD, machine.of(OLD, List.of(), false)),
                new ArmRecord("B", "this work tree", machine.of(NEW, List.of(), isDirty)),
                List.of(verdicts),
                List.of(),
                List.of(),
                List.of(),
                false);
    }
}
