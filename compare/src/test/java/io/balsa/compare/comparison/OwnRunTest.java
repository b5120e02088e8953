package io.balsa.compare.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.fork.ForkFile;
import io.balsa.compare.fork.ForkNotes;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.history.Figure;
import io.balsa.compare.history.ForkFigures;
import io.balsa.compare.report.comparison.ComparisonConsole;
import io.balsa.compare.report.comparison.ComparisonMarkdown;
import io.balsa.compare.report.comparison.ComparisonPage;
import io.balsa.compare.report.comparison.SavedComparison;
import io.balsa.compare.verdict.Metric;
import io.balsa.compare.verdict.NoiseHistory;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The verdict follows JMH's scores, and needs scores that mean the same on both sides. */
class OwnRunTest {
    private static final ComparisonRecord BEGUN = SampleForks.begun(ComparisonRecord.Kind.BRANCHES, 6);

    private Map<String, String> old = Map.of();
    private Map<String, String> young = Map.of();
    private double sleeps;

    /** Returns 12 pairs. The old build needs 100 ns, all on a processor. */
    private List<ForkRecord> pairs(final double wall, final double processor) {
        final List<ForkRecord> forks = new ArrayList<>();
        for (int block = 0; block < 12; block++) {
            final double noise = 0.01 * (block - 5.4);
            forks.add(SampleForks.fork(block, "A", "Log.append", iteration(100, 100), old));
            forks.add(SampleForks.fork(block, "B", "Log.append", iteration(wall + noise, processor + noise), young));
        }
        return forks;
    }

    private ForkRecord.Iteration iteration(final double wall, final double processor) {
        return new ForkRecord.Iteration(wall, processor, 0, 0, null, null, null, sleeps, wall);
    }

    private ComparisonRecord judged(final double wall, final double processor) {
        return Judgement.of(BEGUN, pairs(wall, processor), NoiseHistory.NONE);
    }

    @ParameterizedTest
    @CsvSource({
        "120, 100, REGRESSED, WALL_TIME", "120, 90, REGRESSED, WALL_TIME", "100, 115, EQUIVALENT, WALL_TIME",
                "100, 90, EQUIVALENT, WALL_TIME",
        "90, 110, IMPROVED, WALL_TIME", "90, 100, IMPROVED, WALL_TIME", "120, 115, REGRESSED, PROCESSOR_TIME",
                "101, 100, EQUIVALENT, PROCESSOR_TIME"
    })
    void shouldNotLetProcessorTimeContradictClearScores(
            final double wall, final double processor, final Outcome outcome, final Metric metric) {
        assertThat(judged(wall, processor).verdicts().get(0))
                .extracting(Verdict::outcome, Verdict::metric)
                .containsExactly(outcome, metric);
    }

    @Test
    void shouldUseWallTimeWhenABenchmarkSleepsOnABusyMachine() {
        sleeps = 1;

        assertThat(judged(100, 100).verdicts().get(0).metric()).isEqualTo(Metric.WALL_TIME);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mode", "threads", "threadGroups", "batchSize", "operationsPerInvocation", "iterations"})
    void shouldNotCompareABenchmarkWhenASettingChangesTheMeaningOfTheScore(final String name) {
        old = Map.of(name, "1");
        young = Map.of(name, "10");
        final Continuation needs = new Continuation(BEGUN, ContinuationTest.plan("Log.append"));

        final ComparisonRecord found = needs.completed(judged(300, 300), pairs(300, 300));

        assertThat(found.verdicts()).isEmpty();
        assertThat(found.lacksCommonBenchmarks()).isTrue();
        assertThat(found.notCompared())
                .singleElement()
                .asString()
                .contains(name + ": old=1, new=10", "--new-benchmarks");
        assertThat(needs.open(pairs(300, 300).subList(0, 2))).isEmpty();
    }

    @Test
    void shouldShowARateInTheNewUnitAndNameOtherDifferences(@TempDir final Path folder) throws IOException {
        old = Map.of(ForkNotes.UNIT, "ops/s", "JVM flags", "");
        young = Map.of(ForkNotes.UNIT, "ops/us", "JVM flags", "-Xint");
        final ComparisonDirectory directory = ComparisonDirectory.create(folder, Instant.EPOCH, "ab");
        for (final ForkRecord fork : pairs(125, 125)) {
            ForkFile.append(directory.forksFile(), fork);
        }
        directory.write(judged(125, 125));
        final SavedComparison saved = SavedComparison.read(directory.path());

        assertThat(List.of(
                        ComparisonConsole.render(saved),
                        Files.readString(ComparisonMarkdown.write(saved)),
                        Files.readString(ComparisonPage.write(saved))))
                .allSatisfy(text -> assertThat(text)
                        .contains("10.00 ops/us", "8.000 ops/us", "rate -20.0%", "JVM flags: old=none, new=-Xint"));
        assertThat(ForkFigures.of(pairs(125, 125)).get(0))
                .extracting(Figure::unit, Figure::better)
                .containsExactly("ops/us", Figure.Better.MORE);
    }
}
