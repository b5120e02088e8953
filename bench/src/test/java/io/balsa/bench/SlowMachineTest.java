package io.balsa.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.cluster.ClusterSource;
import io.balsa.bench.history.RunFigures;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.run.BenchRun;
import io.balsa.bench.turns.ColdProfile;
import io.balsa.compare.environment.SampleEnvironment;
import io.balsa.compare.report.JUnitSuite;
import io.balsa.testing.EndToEnd;
import io.balsa.testing.Slow;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the exit codes when a load cannot be measured. */
class SlowMachineTest {
    @TempDir
    private Path runs;

    @EndToEnd("suite")
    @Test
    void shouldReportAnOptionalRateAsAboveCapacity() throws Exception {
        checkRun("50000000?", 0, "above capacity: held only", "<skipped");
    }

    @Slow
    @Test
    void shouldFailWhenADemandedRateIsMissed() throws Exception {
        checkRun("50000000", 3, "FAILED: ", "<error");
    }

    private void checkRun(final String rate, final int code, final String words, final String testCase)
            throws Exception {
        final Profile profile = ColdProfile.with(Map.of(
                "probe.seconds",
                "0.1",
                "hiccup.seconds",
                "0.1",
                "cluster.nodes",
                "1",
                "closed.outstanding",
                "",
                "open.rates",
                rate,
                "open.warmup.seconds",
                "0.1",
                "open.seconds",
                "2",
                "jmh.include",
                ""));
        final RunDirectory directory = RunDirectory.create(runs, Instant.EPOCH, profile.name(), "unknown");

        new BenchRun(
                        profile,
                        ClusterSource.started("processes"),
                        SampleEnvironment.of("cpu", "17"),
                        directory,
                        runs,
                        Instant.EPOCH,
                        System.out,
                        false)
                .execute();

        assertThat(RunCommand.tell(directory, true, System.out)).isEqualTo(code);
        assertThat(directory.report()).content().contains(words).doesNotContain("Everything in the profile");
        assertThat(directory.report().resolveSibling(JUnitSuite.NAME)).content().contains(testCase);
        assertThat(RunFigures.of(directory.readRun(), directory))
                .noneMatch(figure -> figure.metric().startsWith("load."));
    }

    @ParameterizedTest
    @CsvSource({"closed-256, 0, 2", "closed-256, 1, 1", "'', 0, 0"})
    void shouldNotPassOnSavedResultsWhenALoadIsToBeCompared(final String loads, final int time, final int code)
            throws Exception {
        final Profile profile = ColdProfile.with(Map.of("turns.loads", loads));

        assertThat(new BaselineRun(Main.commandLine(), runs, profile, null, null, false).withoutClusters(time))
                .isEqualTo(code);
    }
}
