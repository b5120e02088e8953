package io.balsa.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.profile.ProfileException;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.result.SampleRun;
import io.balsa.compare.comparison.ComparisonDirectory;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.ComparisonRecord.Kind;
import io.balsa.compare.comparison.SampleForks;
import io.balsa.compare.fork.ForkFile;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reports of earlier results. */
@Slow
class ReportCommandTest {
    @TempDir
    Path results;

    private ComparisonDirectory killed(final List<ForkRecord> forks) throws IOException {
        final ComparisonDirectory directory =
                ComparisonDirectory.create(results, Instant.parse("2026-11-25T12:00:00Z"), "ab-1-2");
        directory.write(SampleForks.begun(Kind.BRANCHES, 33));
        for (final ForkRecord fork : forks) {
            ForkFile.append(directory.forksFile(), fork);
        }
        return directory;
    }

    @Test
    void shouldJudgeTheForksThatThereAreWhenAComparisonWasKilled() throws IOException {
        final ComparisonDirectory directory = killed(SampleForks.pairs(8, 1.2));

        final int code = Main.commandLine().execute("report", directory.path().toString());

        assertThat(code).isEqualTo(Main.EXIT_REGRESSION);
        final ComparisonRecord found = directory.read();
        assertThat(found.verdicts()).hasSize(1);
        assertThat(found.problems()).singleElement().asString().startsWith("cut short: ");
        assertThat(Files.readString(directory.path().resolve("report.md"))).contains("cut short: ");
    }

    @Test
    void shouldRecognizeAKilledComparisonWhenAnOlderReleaseJudgedIt() throws IOException {
        final ComparisonDirectory directory = killed(SampleForks.pairs(8, 1.2));
        Main.commandLine().execute("report", directory.path().toString());
        final Path record = directory.path().resolve("comparison.json");
        Files.writeString(record, Files.readString(record).replace("\"cutShort\"", "\"fieldOfAnotherRelease\""));

        assertThat(directory.read().cutShort()).isTrue();
    }

    @Test
    void shouldBeInvalidWhenAComparisonWasKilledBeforeItsFirstFork() throws IOException {
        final ComparisonDirectory directory = killed(List.of());

        final int code = Main.commandLine().execute("report", directory.path().toString());

        assertThat(code).isEqualTo(Main.EXIT_INVALID);
        assertThat(directory.read().verdicts()).isEmpty();
        assertThat(directory.read().problems()).anyMatch(problem -> problem.startsWith("cut short: "));
        assertThat(directory.path().resolve("report").resolve("index.html")).isRegularFile();
    }

    @Thorough
    @Test
    void shouldEndAsTheRunDidWhenItIsShownAgain() throws IOException, ProfileException {
        final RunDirectory run = SampleRun.write(results);

        final int code = Main.commandLine().execute("report", run.path().toString());

        assertThat(code).isEqualTo(RunCommand.exitCode(run.readRun())).isEqualTo(Main.EXIT_INVALID);
    }
}
