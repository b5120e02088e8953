package io.balsa.compare.report.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.SampleEnvironment;
import io.balsa.compare.fork.ForkDetails;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.LoadFigure;
import io.balsa.compare.verdict.Margin;
import io.balsa.compare.verdict.Metric;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.Starts;
import io.balsa.compare.verdict.Verdict;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LoadSectionTest {
    private static final ForkRecord FAST =
            start("A", 10_000, Map.of("stage.disks", 900e3, "stage.apply", 10e3, "stage.send", 9e3));
    private static final ForkRecord SLOW = start("B", 20_000, Map.of("stage.disks", 950e3, "stage.apply", 510e3));

    @Test
    void shouldNameTheStageThatChangedMostInTheDirectionOfTheVerdict() {
        assertThat(LoadSection.changedStage(load(Outcome.REGRESSED, FAST, SLOW)).orElseThrow())
                .contains("apply", "from 10.0 µs to 510.0 µs");
        assertThat(LoadSection.changedStage(load(Outcome.IMPROVED, SLOW, FAST)).orElseThrow())
                .contains("apply", "from 510.0 µs to 10.0 µs");
        assertThat(LoadSection.changedStage(load(Outcome.REGRESSED, SLOW, FAST)))
                .isEmpty();
        assertThat(LoadSection.changedStage(load(Outcome.INCONCLUSIVE, FAST, SLOW)))
                .isEmpty();
    }

    @Test
    void shouldShowTheRateInCommandsPerSecond() {
        assertThat(LoadSection.level(verdict(Outcome.REGRESSED), List.of(SLOW))).isEqualTo("50,000/s");
    }

    @Test
    void shouldPrintTheSetupOnceAndOneNextStep() {
        final Benchmark load = load(Outcome.IMPROVED, SLOW, FAST);
        final Environment machine = SampleEnvironment.of("cpu", "17");
        final ComparisonRecord found = new ComparisonRecord(
                ComparisonRecord.SCHEMA_VERSION,
                "id",
                ComparisonRecord.Kind.BRANCHES,
                FAST.startedAt(),
                Question.DEFAULT,
                1,
                2,
                Map.of(),
                new ComparisonRecord.ArmRecord("A", "main", machine),
                new ComparisonRecord.ArmRecord("B", "branch", machine),
                load.verdicts(),
                List.of(),
                List.of(),
                List.of(),
                false);

        assertThat(ComparisonConsole.render(new SavedComparison(Path.of(""), found, List.of(load), 2, List.of())))
                .containsOnlyOnce("5 nodes")
                .containsOnlyOnce("next: ");
    }

    private static Benchmark load(final Outcome outcome, final ForkRecord one, final ForkRecord other) {
        return new Benchmark(
                one.key(), List.of(verdict(outcome)), null, List.of(one, other), List.of(one), List.of(other), null);
    }

    private static Verdict verdict(final Outcome outcome) {
        return new Verdict(
                LoadFigure.RATE.keyIn(FAST.key()),
                outcome,
                Metric.WALL_TIME,
                null,
                null,
                Margin.of(Question.DEFAULT),
                null,
                List.of());
    }

    private static ForkRecord start(final String arm, final double ns, final Map<String, Double> stages) {
        return new ForkRecord(
                1,
                0,
                0,
                arm,
                "Cluster.closed-1",
                Map.of("profile", "quick, 5 nodes"),
                Starts.UNIT,
                800,
                "2026-01-01T00:00:00Z",
                70,
                List.of(),
                List.of(new ForkRecord.Iteration(ns, ns, 0, 0, null, null, 0, null)),
                Map.of(),
                null,
                null,
                new ForkDetails(List.of(), Map.of(), stages, ForkDetails.Fixtures.NONE, false, List.of(), Map.of()));
    }
}
