package io.balsa.compare.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.ForkFile;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.ForkRunner;
import io.balsa.compare.fork.ForkSchedule;
import io.balsa.compare.fork.ForkSchedule.Contest;
import io.balsa.compare.platform.Progress;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.compare.verdict.Question;
import io.balsa.testing.Thorough;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Thorough
class ForkSessionTest {
    private static final Path CLASSES = Path.of(System.getProperty("java.class.path"));

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @TempDir
    private Path directory;

    /** A fork that hangs takes ten times its planned duration, so later ones must not run. */
    @Test
    void shouldStopAndNameTheArmAndThePlaceWhenAForkHangs() throws IOException {
        final ForkPlan plan = ForkPlan.parse("TurnsBenchmark.add", 1, 1, 10);
        final Contest contest =
                new Contest(plan, List.of(arm("A", "-Dturns.hangs=false"), arm("B", "-Dturns.hangs=true")));
        final ForkSession session = session();

        assertThatThrownBy(() -> session.run(new ForkSchedule(List.of(contest, contest), 1), 3))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(
                        "stopped, because a fork hangs and later forks would probably hang, too: benchmark="
                                + plan.key());
        assertThat(session.forks()).hasSize(2).allMatch(fork -> fork.failure() != null);
        assertThat(session.forks().get(0).failure())
                .isEqualTo("the fork was stopped because another one hangs: build=new");
        assertThat(session.forks().get(1).failure())
                .startsWith("the fork made no progress")
                .contains("TurnsBenchmark.add(TurnsBenchmark.java:");
    }

    @Test
    void shouldMeasureTheNewBuildWhenOnlyTheOldOneHangs() throws Exception {
        final Contest contest = new Contest(
                ForkPlan.parse("TurnsBenchmark.add", 1, 1, 10),
                List.of(arm("A", "-Dturns.hangs=true"), arm("B", "-Dturns.hangs=false")));
        final ForkSession session = session();

        session.run(new ForkSchedule(List.of(contest), 1), 1);

        assertThat(session.forks()).extracting(ForkPairs::measured).containsExactly(false, true);
    }

    @ParameterizedTest
    @CsvSource({"none, 1end, B", "none, 1late, B", "none, [23]start, B", "1late, 1late, ''"})
    void shouldSaveFailuresOfAndBesideTheLivingPairUnlessItsPauseBreaksBothArms(
            final String old, final String young, final String failed) throws Exception {
        final ForkPlan plan = ForkPlan.parse("FailingBenchmark.pause", 6, 40, 3);

        compare(List.of(new Contest(plan, List.of(arm("A", "-Dfails=" + old), arm("B", "-Dfails=" + young)))));

        assertThat(ForkFile.read(directory.resolve("forks.ndjson")).stream()
                        .filter(fork -> fork.failure() != null)
                        .map(ForkRecord::arm)
                        .collect(Collectors.joining()))
                .isEqualTo(failed);
        assertThat(printed.toString(StandardCharsets.UTF_8)).contains("FAILED: new build", "planted");
    }

    @Test
    void shouldKeepAFailureWhenTheTimeEndsDuringItsRepetition() throws Exception {
        final Contest contest = new Contest(
                ForkPlan.parse("FailingBenchmark.pause", 0, 2, 3),
                List.of(arm("A", "-Dfails=none"), arm("B", "-Dfails=[23]start")));
        final ForkRunner runner = new ForkRunner(CLASSES, directory);
        runner.keepNext(contest.plan().key());
        runner.run(contest, 0, 0);
        runner.onFailure(fork -> runner.limit(0));

        final List<ForkRecord> forks = runner.run(contest, 1, 2);
        runner.release(key -> true);

        assertThat(forks).extracting(ForkPairs::measured).containsExactly(true, false);
    }

    @Test
    void shouldLetTheThirdPairRunAloneWhenTheFirstDoesNotLiveOn() throws Exception {
        final ForkPlan plan = ForkPlan.parse("FailingBenchmark.pause", 0, 40, 3);

        compare(List.of(new Contest(plan, List.of(arm("A", "-Dfails=none"), arm("B", "-Dfails=none")))));

        assertThat(ForkFile.read(directory.resolve("forks.ndjson")))
                .allMatch(ForkPairs::measured)
                .filteredOn(fork -> fork.livedIterations() == 40 + 60)
                .extracting(ForkRecord::block)
                .containsExactly(2, 2);
    }

    @Test
    void shouldAnnounceNoForksWhenNothingIsCompared() throws Exception {
        compare(List.of());

        assertThat(printed.size()).isZero();
    }

    private void compare(final List<Contest> contests) throws Exception {
        final Question question = Question.ofPercent(1_000);
        final ComparisonPlan plan =
                new ComparisonPlan(contests.stream().map(Contest::plan).toList(), 300, question, Map.of());
        final ComparisonRecord begun =
                SampleForks.begun(ComparisonRecord.Kind.BRANCHES, 3).asking(question);
        session().run(new ForkSchedule(contests, 1), new Continuation(begun, plan), plan);
    }

    private ForkSession session() {
        return new ForkSession(
                new ForkRunner(CLASSES, directory, Duration.ZERO),
                directory.resolve("forks.ndjson"),
                0,
                0,
                new Progress(new PrintStream(printed, true, StandardCharsets.UTF_8), false, System::nanoTime, 0));
    }

    private Arm arm(final String name, final String flag) {
        final List<String> flags = List.of(
                "-Xmx64m",
                "-XX:TieredStopAtLevel=1",
                "-Dturns.name=" + name,
                "-Dturns.notes=" + directory.resolve("notes.txt"),
                flag);
        return new Arm(name, name, "unknown", CLASSES, flags, false);
    }
}
