package io.balsa.compare.fork;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.fork.ForkDetails.Fixtures;
import io.balsa.testing.Thorough;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link FeaturesBenchmark} in real forks. */
@Thorough
class JmhFeaturesTest {
    private static final Path CLASSES = Path.of(System.getProperty("java.class.path"));

    @TempDir
    private Path directory;

    private List<ForkRecord> run(final String benchmark, final String... names) throws Exception {
        final ForkPlan plan = new BenchmarkChoice(BenchmarkLister.here())
                .find("FeaturesBenchmark." + benchmark, new ForkEffort(1, 3, 10))
                .get(0);
        final List<String> flags = List.of("-XX:TieredStopAtLevel=1", "-Dfeatures.lock=" + directory.resolve("lock"));
        final List<Arm> arms = Stream.of(names)
                .map(name -> new Arm(name, name, "unknown", CLASSES, flags, false))
                .toList();
        final List<ForkRecord> forks =
                new ForkRunner(CLASSES, directory).run(new ForkSchedule.Contest(plan, arms), 0, 0);
        assertThat(forks).extracting(ForkRecord::failure).containsOnlyNulls();
        assertThat(forks).extracting(ForkRecord::arm).containsExactly(names);
        return forks;
    }

    @Test
    void shouldIgnoreAnotherVersionOfVersusInABuild() throws Exception {
        final Path build = directory.resolve("build");
        final Path other = build.resolve(BenchmarkLister.class.getName().replace('.', '/') + ".class");
        Files.createDirectories(other.getParent());
        Files.writeString(other, "another version");

        assertThat(new ForkCommand(CLASSES, directory)
                        .benchmarks(new Arm("A", "A", "unknown", build, List.of(), false)))
                .isNotEmpty();
    }

    @Test
    void shouldKeepMethodsAndCountersApart() throws Exception {
        final ForkRecord fork = run("both", "A").get(0);

        assertThat(fork.details().methods()).containsOnlyKeys("read", "write");
        assertThat(fork.method("read").iterations()).hasSize(3);
        assertThat(fork.details().counters()).hasSize(2).containsEntry("misses per second", 0.0);
        assertThat(fork.details().counters().get("queued per second")).isPositive();
        assertThat(fork.details().fixtures()).isEqualTo(Fixtures.NONE);
        assertThat(fork.warmup())
                .as("one iteration cannot show a settled speed")
                .hasSizeBetween(2, ForkPlan.LONGEST_WARMUP);
    }

    @Test
    void shouldKeepThePercentilesOfEachMethod() throws Exception {
        assertThat(run("both@sample", "A").get(0).method("write").percentiles().values())
                .hasSize(3)
                .allMatch(ns -> ns > 0);
    }

    @Test
    void shouldRunSingleShotsAsAnnotated() throws Exception {
        final ForkRecord fork = run("drain", "A").get(0);

        assertThat(fork.warmup()).isEmpty();
        assertThat(fork.details().operations()).containsExactly(1.0, 1.0);
        assertThat(fork.details().singleShot()).isTrue();
        assertThat(fork.details().fixtures()).isEqualTo(Fixtures.PER_ITERATION);
    }

    @Test
    void shouldCountThePartOfABatchThatATurnHolds() throws Exception {
        assertThat(run("batch", "A", "B")).allSatisfy(fork -> {
            assertThat(fork.details().settings()).containsEntry("operationsPerInvocation", "1");
            assertThat(fork.details().operations()).allMatch(batches -> batches > 0 && batches < 1);
            assertThat(fork.iterations())
                    .allSatisfy(one -> assertThat(one.allocatedBytes()).isBetween(8.0e12, 8.2e12));
        });
    }

    @Test
    void shouldRunForksApartWhenTheyLockAFile() throws Exception {
        final ForkDetails details = run("query", "A", "B").get(0).details();

        assertThat(details.remarks().get(0)).contains("one after the other", "the database is locked");
        assertThat(details.fixtures()).isEqualTo(Fixtures.PER_CALL);
    }

    @Test
    void shouldCountTheAllocationsOfThreadsThatEnd() throws Exception {
        assertThat(run("spawn", "A").get(0).iterations()).allMatch(iteration -> iteration.allocatedBytes() > 90_000);
    }
}
