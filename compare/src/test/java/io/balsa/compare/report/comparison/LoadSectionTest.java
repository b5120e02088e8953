package io.balsa.compare.report.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.Judgement;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.SampleEnvironment;
import io.balsa.compare.fork.ForkDetails;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.LoadFigure;
import io.balsa.compare.verdict.Margin;
import io.balsa.compare.verdict.Metric;
import io.balsa.compare.verdict.NoiseHistory;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.Starts;
import io.balsa.compare.verdict.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadSectionTest {
    private static final ForkRecord FAST =
            start("A", 10_000, Map.of("stage.disks", 900e3, "stage.apply", 10e3, "stage.send", 9e3));
    private static final ForkRecord SLOW = start("B", 20_000, Map.of("stage.disks", 950e3, "stage.apply", 510e3));

    @Test
    void shouldNameTheStageThatGrewMostInAWorseLoad() {
        assertThat(LoadSection.worseStage(load(Outcome.REGRESSED, FAST, SLOW)).orElseThrow())
                .contains("apply", "from 10.0 µs to 510.0 µs");
        assertThat(LoadSection.worseStage(load(Outcome.IMPROVED, SLOW, FAST))).isEmpty();
        assertThat(LoadSection.worseStage(load(Outcome.REGRESSED, SLOW, FAST))).isEmpty();
        assertThat(LoadSection.worseStage(load(Outcome.INCONCLUSIVE, FAST, SLOW)))
                .isEmpty();
    }

    @Test
    void shouldPointAtWhatMayBeWorseWhenAnotherFigureHasImproved() {
        final ForkRecord mixed = start("B", 10_000, Map.of("stage.disks", 100e3, "stage.apply", 60e3));
        final Verdict open = new Verdict(
                "p50",
                Outcome.INCONCLUSIVE,
                Metric.WALL_TIME,
                new Estimate(0.15, 0.04, 0.26, 0.95, 0.02, 3),
                null,
                Margin.of(Question.DEFAULT),
                null,
                List.of());
        final Benchmark load = new Benchmark(
                FAST.key(),
                List.of(verdict(Outcome.IMPROVED), open),
                null,
                List.of(FAST, mixed),
                List.of(FAST),
                List.of(mixed),
                null);

        assertThat(LoadSection.worseStage(load).orElseThrow()).contains("apply", "from 10.0 µs to 60.0 µs");
    }

    @Test
    void shouldShowTheRateInCommandsPerSecond() {
        assertThat(load(Outcome.REGRESSED, FAST, SLOW).rows().get(0).values())
                .isEqualTo(new Row.Values("100,000/s", "50,000/s"));
    }

    @Test
    void shouldPrintTheSetupOnceAndNoNextStepWhenALoadGotFaster() {
        final Benchmark load = load(Outcome.IMPROVED, SLOW, FAST);
        final ComparisonRecord found = comparison(load.verdicts());

        assertThat(ComparisonConsole.render(new SavedComparison(Path.of(""), found, List.of(load), 2, List.of())))
                .containsOnlyOnce("5 nodes")
                .doesNotContain("next: ");
    }

    @ParameterizedTest
    @CsvSource({"8, 0, 0, PASS", "8, 0.5, 0.5, PASS", "8, 1, 0, PASS", "8, 1, 1, INVALID", "1, 0, 0, INVALID"})
    void shouldPassOnlyIfEveryLoadWasMeasured(
            final int pairs, final double missedByA, final double missedByB, final Standing expected) {
        final List<ForkRecord> starts = new ArrayList<>();
        for (int pair = 0; pair < 8; pair++) {
            starts.add(start("closed-1", pair, "A", 10_000, Map.of()));
            starts.add(start("closed-1", pair, "B", 10_000, Map.of()));
            if (pair < pairs) {
                starts.add(start("open-9", pair, "A", 10_000, Map.of(Starts.MISSED, missedByA)));
                starts.add(start("open-9", pair, "B", 10_000, Map.of(Starts.MISSED, missedByB)));
            }
        }

        final ComparisonRecord found = Judgement.of(comparison(List.of()), starts, NoiseHistory.NONE);

        assertThat(Standing.of(found)).isEqualTo(expected);
        assertThat(found.problems()).allMatch(problem -> problem.contains("open-9"));
    }

    private static ComparisonRecord comparison(final List<Verdict> verdicts) {
        final Environment machine = SampleEnvironment.of("cpu", "17");
        return new ComparisonRecord(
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
                verdicts,
                List.of(),
                List.of(),
                List.of(),
                false);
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
        return start("closed-1", 0, arm, ns, stages);
    }

    private static ForkRecord start(
            final String load, final int pair, final String arm, final double ns, final Map<String, Double> stages) {
        return new ForkRecord(
                1,
                pair,
                0,
                arm,
                "Cluster." + load,
                Map.of("profile", "quick, 5 nodes"),
                Starts.UNIT,
                800,
                "2026-01-01T00:00:00Z",
                70,
                List.of(),
                Collections.nCopies(2, new ForkRecord.Iteration(ns, ns, 0, 0, null, null, 0, null)),
                Map.of(LoadFigure.P50.figure(), ns, LoadFigure.P99.figure(), ns),
                null,
                null,
                new ForkDetails(List.of(), Map.of(), stages, ForkDetails.Fixtures.NONE, false, List.of(), Map.of()));
    }
}
