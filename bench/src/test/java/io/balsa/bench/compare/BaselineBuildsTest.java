package io.balsa.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.compare.comparison.Baseline;
import io.balsa.compare.comparison.HardwareMismatchException;
import io.balsa.compare.comparison.SampleForks;
import io.balsa.compare.comparison.Suite;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.SampleEnvironment;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.ForkHelpers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the build of a baseline is kept, so that it can run again. */
class BaselineBuildsTest {
    private final Environment here = SampleEnvironment.of("AMD EPYC", "17");

    @TempDir
    Path home;

    private BaselineBuilds builds;
    private Path jar;

    @BeforeEach
    void prepare() throws IOException {
        jar = home.resolve("benchmarks.jar");
        Files.copy(ForkHelpers.jar(), jar);
        builds = new BaselineBuilds(home, new ArmBuilder(new Suite(home, jar, here), line -> {}));
    }

    private Baseline baseline(final int block, final boolean dirty) {
        return new Baseline(
                "master", here.of(here.commit(), List.of(), dirty), List.of(SampleForks.fork(block, "B", 90, null)));
    }

    @Test
    void shouldRunASavedBuildEvenIfItHadLocalChanges() throws IOException, InterruptedException {
        builds.keep(baseline(1, true), jar);
        final byte[] content = Files.readAllBytes(jar);
        Files.delete(jar);

        final Optional<Arm> found = builds.find(baseline(1, true), "A");

        assertThat(found).hasValueSatisfying(arm -> {
            assertThat(arm.label()).isEqualTo("baseline master");
            assertThat(arm.dirty()).isTrue();
            assertThat(arm.jar()).hasBinaryContent(content);
        });
    }

    @Test
    void shouldRunABuildThatWasKeptAsAPlainJar() throws IOException, InterruptedException {
        final long madeAt =
                Instant.parse(baseline(1, true).forks().get(0).startedAt()).toEpochMilli();
        final Path kept = Files.copy(
                jar, Files.createDirectories(Suite.arms(home)).resolve("baseline-master-" + madeAt + ".jar"));

        assertThat(builds.find(baseline(1, true), "A").map(Arm::jar)).contains(kept);
    }

    @Test
    void shouldNotTakeTheBuildOfAnEarlierBaselineOfThatName() throws IOException, InterruptedException {
        builds.keep(baseline(1, true), jar);

        assertThat(builds.find(baseline(2, true), "A")).isEmpty();
    }

    @Test
    void shouldAcceptABaselineOfOtherHardwareOnlyWithItsBuild() throws IOException, InterruptedException {
        final Suite elsewhere = new Suite(home, jar, SampleEnvironment.of("Xeon", "17"));
        final Baseline saved = baseline(1, false);
        saved.save(elsewhere.results());

        assertThatThrownBy(() -> builds.load(elsewhere, "master"))
                .isInstanceOf(HardwareMismatchException.class)
                .hasMessageContainingAll("commit=86efc49", "--unshallow");
        builds.keep(saved, jar);
        assertThat(builds.load(elsewhere, "master")).isEqualTo(saved);
    }

    @Test
    void shouldNotChooseBetweenTheCommitsOfTwoOtherMachines() throws IOException {
        final Suite elsewhere = new Suite(home, jar, SampleEnvironment.of("Xeon", "17"));
        final Baseline first = baseline(1, false);
        final Environment second = SampleEnvironment.of("Graviton", "17").of("f".repeat(40), List.of(), false);
        first.save(elsewhere.results());
        builds.keep(first, jar);
        new Baseline("master", second, first.forks()).save(elsewhere.results());

        assertThatThrownBy(() -> builds.load(elsewhere, "master")).isInstanceOf(HardwareMismatchException.class);
    }

    @Test
    void shouldFindNothingWhenThereIsNoSuchCommitEither() throws InterruptedException {
        assertThat(builds.find(baseline(1, false), "A")).isEmpty();
    }
}
