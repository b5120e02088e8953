package io.balsa.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.ProfileException;
import io.balsa.compare.comparison.AllocationChange;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.ComparisonRecord.ArmRecord;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.SampleEnvironment;
import io.balsa.compare.verdict.Margin;
import io.balsa.compare.verdict.Metric;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.Verdict;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the exit codes and the output of comparisons. */
class ComparisonOutcomeTest {
    private static ComparisonRecord comparison(final Outcome allocation, final Outcome... outcomes) {
        return comparison(List.of(), allocation, outcomes);
    }

    private static ComparisonRecord comparison(
            final List<String> problems, final Outcome allocation, final Outcome... outcomes) {
        final Environment environment = SampleEnvironment.of("cpu", "17");
        return new ComparisonRecord(
                ComparisonRecord.SCHEMA_VERSION,
                "id",
                ComparisonRecord.Kind.BRANCHES,
                "2026-11-25T12:00:00Z",
                Question.DEFAULT,
                1,
                20,
                Map.of(),
                new ArmRecord("A", "master", environment),
                new ArmRecord("B", "branch", environment),
                Stream.of(outcomes)
                        .map(outcome -> new Verdict(
                                "Log.append",
                                outcome,
                                Metric.WALL_TIME,
                                null,
                                null,
                                Margin.of(Question.DEFAULT),
                                null,
                                List.of()))
                        .toList(),
                List.of(new AllocationChange("Log.append", 0, 0, allocation)),
                problems,
                List.of(),
                false);
    }

    @Test
    void shouldPassWhenNothingIsSlowerForCertain() {
        assertThat(ComparisonOutcome.exitCode(comparison(Outcome.EQUIVALENT, Outcome.EQUIVALENT, Outcome.IMPROVED)))
                .isZero();
    }

    @Test
    void shouldReportARegressionWhateverElseIsUndecided() {
        assertThat(ComparisonOutcome.exitCode(comparison(Outcome.EQUIVALENT, Outcome.INCONCLUSIVE, Outcome.REGRESSED)))
                .isEqualTo(Main.EXIT_REGRESSION);
        assertThat(ComparisonOutcome.exitCode(comparison(Outcome.REGRESSED, Outcome.EQUIVALENT)))
                .as("allocation alone")
                .isEqualTo(Main.EXIT_REGRESSION);
    }

    @Test
    void shouldNotPassWhenSomethingIsUndecided() {
        assertThat(ComparisonOutcome.exitCode(comparison(Outcome.EQUIVALENT, Outcome.EQUIVALENT, Outcome.INCONCLUSIVE)))
                .isEqualTo(Main.EXIT_UNDECIDED);
        assertThat(ComparisonOutcome.exitCode(comparison(Outcome.EQUIVALENT, Outcome.UNSTABLE)))
                .isEqualTo(Main.EXIT_UNDECIDED);
    }

    @Test
    void shouldBeInvalidWhenNothingWasJudged() {
        assertThat(ComparisonOutcome.exitCode(comparison(Outcome.EQUIVALENT))).isEqualTo(Main.EXIT_INVALID);
    }

    @Slow
    @Test
    void shouldBeInvalidWhenAForkFailedButNeverHideARegression() {
        final List<String> problems = List.of("1 fork failed");

        assertThat(ComparisonOutcome.exitCode(comparison(problems, Outcome.EQUIVALENT, Outcome.EQUIVALENT)))
                .isEqualTo(Main.EXIT_INVALID);
        assertThat(ComparisonOutcome.exitCode(comparison(problems, Outcome.EQUIVALENT, Outcome.REGRESSED)))
                .isEqualTo(Main.EXIT_REGRESSION);
    }

    @Test
    void shouldNameEachVerdictInTheLastLine() throws ProfileException {
        assertThat(ComparisonOutcome.words(Main.EXIT_REGRESSION, 0, BenchSettings.of(Map.of())))
                .isEqualTo("time REGRESSED, load passed");
        assertThat(ComparisonOutcome.words(Main.EXIT_UNDECIDED, 0, BenchSettings.of(Map.of("turns.loads", ""))))
                .isEqualTo("time cannot tell");
    }

    @Test
    void shouldKeepTheVerdictWhenTheHistoryCannotBeWritten(@TempDir final Path home) {
        final ComparisonOutcome.Memory full = () -> {
            throw new IOException("no space left");
        };

        assertThat(ComparisonOutcome.remember(home, Main.EXIT_REGRESSION, full)).isEqualTo(Main.EXIT_REGRESSION);
        assertThat(ComparisonOutcome.remember(home, 0, full)).isEqualTo(Main.EXIT_INVALID);
    }
}
