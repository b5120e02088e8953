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
import io.balsa.compare.reach.Scope;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;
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

    @Test
    void shouldPassAgainWhenTheChangeNeededNoFork() throws IOException {
        final ComparisonDirectory directory = killed(List.of());
        directory.write(directory
                .read()
                .covering(new Scope(48, Map.of(), "the builds have the same code", List.of(), List.of(), true)));

        assertThat(Main.commandLine().execute("report", directory.path().toString()))
                .isZero();
    }

    @Test
    void shouldShowTheLogOfAnotherProgram() throws IOException {
        final Histogram interval = new Histogram(3);
        interval.recordValue(250);
        final Path log = results.resolve("other.hlog");
        try (PrintStream out = new PrintStream(log.toFile(), StandardCharsets.UTF_8)) {
            new HistogramLogWriter(out).outputIntervalHistogram(0, 1, interval);
            new HistogramLogWriter(out).outputIntervalHistogram(1, 2, interval);
        }
        final StringWriter said = new StringWriter();
        final Properties before = (Properties) System.getProperties().clone();
        System.setProperty("balsa.home", results.toString());
        try {
            assertThat(Main.commandLine()
                            .setOut(new PrintWriter(said, true))
                            .execute("report", "--unit", "us", log.toString()))
                    .isZero();
        } finally {
            System.setProperties(before);
        }

        assertThat(said.toString()).containsPattern("other.hlog +2 +0.2501 ");
        assertThat(Path.of(said.toString().split("report: ", 2)[1].strip()))
                .startsWith(results)
                .content()
                .contains("other.hlog, from the first interval");
    }

    @Thorough
    @Test
    void shouldEndAsTheRunDidWhenItIsShownAgain() throws IOException, ProfileException {
        final RunDirectory run = SampleRun.write(results);

        final int code = Main.commandLine().execute("report", run.path().toString());

        assertThat(code).isEqualTo(RunCommand.exitCode(run.readRun())).isEqualTo(Main.EXIT_INVALID);
    }
}
