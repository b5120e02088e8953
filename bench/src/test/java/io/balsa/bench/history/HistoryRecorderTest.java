package io.balsa.bench.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.profile.ProfileException;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.result.SampleRun;
import io.balsa.compare.comparison.ComparisonDirectory;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.ComparisonRecord.ArmRecord;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.SampleEnvironment;
import io.balsa.compare.fork.ForkFile;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.history.HistoryFile;
import io.balsa.compare.history.HistoryRecord;
import io.balsa.compare.history.HistoryRecord.Kind;
import io.balsa.compare.history.HistoryRecorder;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.Session;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which measurements are added to the history. */
class HistoryRecorderTest {
    private static final Environment ONE = SampleEnvironment.of("AMD EPYC", "17");
    private static final Environment TWO = ONE.of("0b51e55000000000000000000000000000000000", List.of(), false);

    @TempDir
    Path home;

    private Path results;
    private HistoryRecorder recorder;

    @BeforeEach
    void prepare() throws IOException {
        results = Files.createDirectories(home.resolve("results"));
        recorder = new HistoryRecorder(home);
    }

    private static ForkRecord fork(final int block, final String arm, final double time) {
        return new ForkRecord(
                ForkRecord.SCHEMA_VERSION,
                block,
                block,
                arm,
                "Log.append",
                Map.of(),
                "ns/op",
                100,
                "2026-11-25T12:00:00Z",
                1,
                List.of(),
                List.of(new ForkRecord.Iteration(time, time, 0, 0, null, null, 0, null)),
                Map.of(),
                null,
                null);
    }

    private ComparisonDirectory comparison() throws IOException {
        final ComparisonDirectory directory = ComparisonDirectory.create(
                results.resolve("comparisons"), Instant.parse("2026-11-25T12:00:00Z"), "ab-1-2");
        for (int block = 0; block < 7; block++) {
            ForkFile.append(directory.forksFile(), fork(block, "A", 80 + block));
            ForkFile.append(directory.forksFile(), fork(block, "B", 90 + block));
            ForkFile.append(directory.forksFile(), fork(block, "SLOW", 900));
        }
        return directory;
    }

    private static ComparisonRecord found(final Environment armA, final Environment armB) {
        return new ComparisonRecord(
                ComparisonRecord.SCHEMA_VERSION,
                "id",
                ComparisonRecord.Kind.BRANCHES,
                "2026-11-25T12:00:00Z",
                Question.DEFAULT,
                1,
                3,
                Map.of(),
                new ArmRecord("A", "main", armA),
                new ArmRecord("B", "branch", armB),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                false);
    }

    @Test
    void shouldAddALineForEachArmWhenTwoCommitsWereCompared() throws IOException {
        recorder.addComparison(comparison(), found(ONE, TWO));

        final List<HistoryRecord> lines = new HistoryFile(results).read();
        assertThat(lines).extracting(HistoryRecord::commit).containsExactly(ONE.commit(), TWO.commit());
        assertThat(lines)
                .extracting(line -> Math.rint(line.figures().get(0).value()))
                .containsExactly(83.0, 93.0);
        assertThat(lines)
                .allMatch(line -> line.kind() == Kind.COMPARISON
                        && line.directory().equals("comparisons/20261125T120000Z-ab-1-2")
                        && line.fingerprint().equals(ONE.fingerprint())
                        && line.subject().equals(Environment.UNKNOWN));
    }

    @Test
    void shouldReportTheDifferenceFromTheOtherCommit() throws IOException {
        recorder.addComparison(comparison(), found(ONE, TWO));

        final List<HistoryRecord> lines = new HistoryFile(results).read();
        assertThat(lines.get(0).against()).isNull();
        assertThat(lines.get(1).against()).satisfies(against -> {
            assertThat(against.commit()).isEqualTo(ONE.commit());
            assertThat(against.effects())
                    .hasEntrySatisfying(
                            "fork.Log.append.time",
                            estimate ->
                                    assertThat(estimate.effect()).isCloseTo(Math.log(93.0 / 83), Offset.offset(0.001)));
        });
    }

    @Test
    void shouldAddOneLineWhenABuildWasComparedWithItself() throws IOException {
        recorder.addComparison(comparison(), found(ONE, ONE));

        assertThat(new HistoryFile(results).read())
                .singleElement()
                .extracting(line -> line.figures().get(0).n())
                .isEqualTo(14);
    }

    @Test
    void shouldLeaveAnArmOutWhenNoCommitHoldsItsSources() throws IOException {
        recorder.addComparison(comparison(), found(ONE, dirty(TWO)));

        assertThat(new HistoryFile(results).read())
                .singleElement()
                .extracting(HistoryRecord::commit)
                .isEqualTo(ONE.commit());
    }

    @Test
    void shouldMarkALineWhenABaselineWasMadeOfChangedSources() throws IOException {
        recorder.addBaseline(comparison(), dirty(ONE), List.of(fork(0, "B", 90)));

        assertThat(new HistoryFile(results).read())
                .singleElement()
                .matches(HistoryRecord::dirty)
                .extracting(HistoryRecord::kind)
                .isEqualTo(Kind.BASELINE);
    }

    @Slow
    @Test
    void shouldNameRunAndProfileWhenARunIsAdded() throws IOException, ProfileException {
        final RunDirectory run = SampleRun.write(results.resolve("runs"));
        run.pointLatestHere();

        RunHistory.add(recorder, RunDirectory.open(results.resolve("runs").resolve("latest")));

        assertThat(new HistoryFile(results).read())
                .singleElement()
                .matches(line -> "quick".equals(line.profile()))
                .extracting(HistoryRecord::directory)
                .isEqualTo("runs/20261123T084000Z-quick-86efc49");
    }

    @Test
    void shouldReturnTheLevelsOfBaselinesOfThisMachineAndACommit() throws IOException {
        final ComparisonDirectory directory = comparison();
        recorder.addBaseline(directory, ONE, List.of(fork(0, "B", 90)));
        recorder.addBaseline(directory, dirty(ONE), List.of(fork(0, "B", 91)));
        recorder.addBaseline(directory, SampleEnvironment.of("Xeon", "17"), List.of(fork(0, "B", 92)));
        recorder.addBaseline(directory, SampleEnvironment.of("AMD EPYC", "25"), List.of(fork(0, "B", 93)));
        recorder.addComparison(directory, found(ONE, TWO));

        final List<Session> sessions = new HistoryFile(results).sessions(ONE);

        assertThat(sessions).singleElement().satisfies(session -> {
            assertThat(session.commit()).isEqualTo(ONE.commit());
            assertThat(session.figures().get("Log.append.time")).isCloseTo(90, Offset.offset(1e-9));
        });
    }

    private static Environment dirty(final Environment environment) {
        return environment.of(environment.commit(), environment.benchJvmArguments(), true);
    }
}
