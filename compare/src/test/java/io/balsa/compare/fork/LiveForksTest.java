package io.balsa.compare.fork;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.balsa.compare.fork.ForkSchedule.Contest;
import io.balsa.compare.platform.RunningTime;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@link CoreBenchmark} in real pairs of forks. */
@Slow
class LiveForksTest {
    private static final Path CLASSES = Path.of(System.getProperty("java.class.path"));

    @TempDir
    private Path folder;

    private ForkRunner runner;

    @BeforeEach
    void prepare() {
        runner = new ForkRunner(CLASSES, folder);
    }

    @AfterEach
    void release() throws Exception {
        runner.release(key -> true);
    }

    private List<ForkRecord> run(final ForkPlan plan) throws Exception {
        final List<Arm> arms = Stream.of("8", "9")
                .map(name -> new Arm(
                        name,
                        name,
                        "unknown",
                        CLASSES,
                        List.of("-XX:TieredStopAtLevel=1", "-Xmx64m", "-Dcore.folder=" + folder, "-Dcore.arm=" + name),
                        false))
                .toList();
        final List<ForkRecord> forks = runner.run(new Contest(plan, arms), 0, 0);
        assertThat(forks).extracting(ForkRecord::failure).hasSize(2).containsOnlyNulls();
        return forks;
    }

    private static void assumeCores() throws Exception {
        assumeTrue(Runtime.getRuntime().availableProcessors() > 1
                && new ProcessBuilder("sh", "-c", "command -v taskset").start().waitFor() == 0);
    }

    @Test
    void shouldTakeShortTurnsOnOneCoreWhileTheJvmsSeeAll() throws Exception {
        assumeCores();

        assertThat(run(ForkPlan.parse("CoreBenchmark.count", 0, 5, 30)))
                .allMatch(fork ->
                        fork.turnsPerIteration() == 3 && fork.iterations().size() == 5);
        assertThat(Set.copyOf(Files.readAllLines(folder.resolve("cores"))))
                .singleElement()
                .asString()
                .matches("\\d+ " + CoreBenchmark.cores("self") + " "
                        + Runtime.getRuntime().availableProcessors());
    }

    @Test
    void shouldFreeTheCoreWhenABenchmarkStartsThreads() throws Exception {
        assumeCores();

        run(ForkPlan.parse("CoreBenchmark.spawn", 0, 3, 20).warming(3, 0));

        assertThat(Files.readAllLines(folder.resolve("cores")))
                .extracting(line -> line.split(" ", -1)[0])
                .containsOnly(CoreBenchmark.cores("self"));
    }

    @Thorough
    @Test
    void shouldTakeLongTurnsWhenAHandOverEmptiesACache() throws Exception {
        assertThat(run(ForkPlan.parse("CoreBenchmark.refill", 0, 5, 100).warming(18, 0)))
                .allMatch(fork -> fork.turnsPerIteration() == 1);
    }

    @Test
    void shouldFollowTheDeclaredWarmUpAndLiveOn() throws Exception {
        final ForkPlan plan = ForkPlan.parse("CoreBenchmark.count", 0, 2, 10);
        final List<Double> provisional = new ArrayList<>();
        runner.onProvisional((running, unit, oldNs, newNs) -> provisional.add(newNs));
        runner.keepNext(plan.key());

        final ForkRecord first = run(plan.warming(1, 1_000)).get(1);
        final ForkRecord later = runner.resume(plan.key(), 3).get(1);

        assertThat(plan.declaredIn(BenchmarkLister.here()).warmupMs()).isEqualTo(6_000);
        assertThat(first.warmup()).hasSizeGreaterThan(1);
        assertThat(provisional).isNotEmpty().allMatch(ns -> ns > 0);
        assertThat(later.iterations()).hasSize(5).containsSequence(first.iterations());
        assertThat(folder.resolve("cores")).as("the tear-down").doesNotExist();
        runner.release(plan.key()::equals);
        assertThat(folder.resolve("cores")).content().hasLineCount(2);
    }

    @Test
    void shouldKeepAStretchApartFromTheTurnsOfItsFork() throws Exception {
        final ForkPlan plan = ForkPlan.parse("CoreBenchmark.refill", 0, 2, 10);
        runner.keepNext(plan.key());
        run(plan);

        assertThat(runner.resumeAlone(plan.key(), 8)).hasSize(2).allSatisfy(fork -> {
            assertThat(fork.iterations()).hasSize(2);
            assertThat(fork.livedIterations()).isEqualTo(10);
        });
        assertThat(runner.resume(plan.key(), 1)).hasSize(2).allMatch(fork -> fork.livedIterations() == 11);
    }

    @Test
    void shouldRepeatAPairDuringWhichThisProcessWasStopped() throws Exception {
        final AtomicLong nowNs = new AtomicLong();
        final AtomicInteger pairs = new AtomicInteger();
        runner = new ForkRunner(CLASSES, folder, Duration.ofMinutes(1), new RunningTime(nowNs::get));
        runner.limit(100);
        runner.onProvisional((running, unit, oldNs, newNs) ->
                nowNs.addAndGet(pairs.incrementAndGet() == 1 ? TimeUnit.SECONDS.toNanos(125) : 0));

        run(ForkPlan.parse("CoreBenchmark.count", 0, 6, 10));

        assertThat(pairs).hasValue(2);
        assertThat(runner.leftSeconds()).isEqualTo(100);
    }

    @ParameterizedTest
    @CsvSource({"18, 900", "90, 0"})
    void shouldWarmUpInDeclaredIterationsWhenTheirSetupIsSlow(final int count, final long lengthMs) throws Exception {
        final ForkPlan plan = ForkPlan.parse("CoreBenchmark.prepared", 0, 2, 10).declaredIn(BenchmarkLister.here());

        assertThat(run(plan.warming(count, lengthMs)))
                .allMatch(fork -> fork.warmup().size() > 60);
        assertThat(Files.readAllLines(folder.resolve("lengths")))
                .contains("300")
                .hasSizeLessThan(2 * 25);
    }

    @Thorough
    @ParameterizedTest
    @CsvSource({"lock", "lockInNewArm"})
    void shouldEndTheLivingPairWhenItHoldsALock(final String method) throws Exception {
        final ForkPlan plan = ForkPlan.parse("CoreBenchmark." + method, 0, 2, 10);
        runner.keepNext(plan.key());
        run(plan);
        assertThat(runner.isLiving(plan.key())).isTrue();

        assertThat(run(plan).get(0).details().remarks())
                .singleElement()
                .asString()
                .contains("repeated", "locked");

        assertThat(runner.isLiving(plan.key())).isFalse();
    }
}
