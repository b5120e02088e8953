package io.balsa.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.balsa.bench.profile.ProfileException;
import io.balsa.bench.result.FailoverRecord;
import io.balsa.bench.result.LoadRecord;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.result.RunRecord;
import io.balsa.bench.result.SampleRun;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunCommandTest {
    @TempDir
    private Path runs;

    @Test
    void shouldEndWithZeroWhenAllWasMeasured() throws IOException, ProfileException {
        assertThat(RunCommand.exitCode(run(List.of(), false, 0))).isZero();
    }

    @Test
    void shouldNotEndWithZeroWhenARateWasMissed() throws IOException, ProfileException {
        assertThat(RunCommand.exitCode(run(List.of(), true, 0))).isEqualTo(Main.EXIT_INVALID);
    }

    @Test
    void shouldNotEndWithZeroWhenAPartCouldNotBeMeasured() throws IOException, ProfileException {
        assertThat(RunCommand.exitCode(run(List.of("no disk"), true, 0))).isEqualTo(Main.EXIT_INVALID);
    }

    @Test
    void shouldReportARegressionWhenAnAcknowledgedCommandWasLost() throws IOException, ProfileException {
        assertThat(RunCommand.exitCode(run(List.of("no disk"), true, 1))).isEqualTo(Main.EXIT_REGRESSION);
    }

    @Test
    void shouldReportARegressionWhenASteadyBenchmarkAllocates() throws IOException, ProfileException {
        final String allocates = "allocates: benchmark=LogAppendBenchmark.append";

        assertThat(RunCommand.exitCode(run(List.of("no disk", allocates), List.of(allocates), false, 0)))
                .isEqualTo(Main.EXIT_REGRESSION);
    }

    @Test
    void shouldNotEndWithFailureWhenTheRateWasMissedInTheSearchForTheKnee() throws IOException, ProfileException {
        final RunRecord run = run(List.of(), false, 0);

        assertThat(Objects.requireNonNull(run.knee()).steps()).anyMatch(step -> step.failure() != null);
        assertThat(RunCommand.exitCode(run)).isZero();
    }

    @Slow
    @Test
    void shouldLeadToTheHistoryWhenTheReportOfAValidRunIsWritten(@TempDir final Path home)
            throws IOException, ProfileException {
        final RunDirectory directory = SampleRun.write(home.resolve("results").resolve("runs"));

        final int code = RunCommand.conclude(
                home,
                directory,
                0,
                false,
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));

        assertThat(code).isZero();
        assertThat(home.resolve("results").resolve("history.html")).isNotEmptyFile();
        assertThat(Files.readString(directory.report()))
                .contains(
                        "data-way=\"../../../history.html\"",
                        home.resolve("results/history.html").toUri() + "\">history</a>");
    }

    @Thorough
    @Test
    void shouldReportTheRunWhenTheHistoryIsDamaged(@TempDir final Path home) throws IOException, ProfileException {
        final RunDirectory directory = SampleRun.write(home.resolve("results").resolve("runs"));
        Files.writeString(home.resolve("results").resolve("history.ndjson"), "no record\n{}\n");

        final int code = RunCommand.conclude(
                home,
                directory,
                0,
                false,
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));

        assertThat(code).isEqualTo(Main.EXIT_INVALID);
        assertThat(directory.report()).isNotEmptyFile();
    }

    @Slow
    @Test
    void shouldEndWithOneScreenHoweverMuchWasMeasured() throws IOException, ProfileException {
        final RunDirectory directory = SampleRun.write(runs);
        final File file = directory.path().resolve("run.json").toFile();
        final JsonNode run = new ObjectMapper().readTree(file);
        for (int i = 0; i < 30; i++) {
            run.withArrayProperty("loads").add(run.path("loads").get(7));
            run.withArrayProperty("problems").add("x".repeat(150) + "\n" + i);
        }
        new ObjectMapper().writeValue(file, run);
        final ByteArrayOutputStream said = new ByteArrayOutputStream();

        RunCommand.tell(directory, false, new PrintStream(said, true, StandardCharsets.UTF_8));

        final String text = said.toString(StandardCharsets.UTF_8);
        assertThat(text).contains("closed-16", "87.5%", "FAILED: rate missed", "NOT VALID", "more lines in the report");
        assertThat(text.lines())
                .hasSizeLessThanOrEqualTo(24)
                .allMatch(line -> line.length() <= 100 || line.startsWith("report: "));
    }

    @Test
    void shouldExplainTheFormatWhenAnAddressIsInvalid() {
        final StringWriter said = new StringWriter();

        final int code = Main.commandLine()
                .setErr(new PrintWriter(said))
                .execute("run", "--profiles", "../profiles", "--cluster", "127.0.0.1:7401,elsewhere");

        assertThat(code).isEqualTo(Main.EXIT_USAGE);
        assertThat(said.toString())
                .isEqualToIgnoringNewLines(
                        "bench run: --cluster: not an address: \"elsewhere\"; write host:port with a port"
                                + " from 1 to 65535, and a comma between two addresses; see bench run --help");
    }

    @Thorough
    @Test
    void shouldReportThatNoNodeAnswersWhenTheClusterDoesNotExist() {
        final StringWriter said = new StringWriter();

        final int code = Main.commandLine()
                .setErr(new PrintWriter(said))
                .execute("run", "--profiles", "../profiles", "--cluster", "127.0.0.1:1");

        assertThat(code).isEqualTo(Main.EXIT_INVALID);
        assertThat(said.toString())
                .startsWith("bench run: no node answers: addresses=127.0.0.1:1, first=the request to the node failed")
                .contains("; are these the client ports of a running cluster?");
    }

    @Test
    void shouldTakeTheMinutesThatAComparisonAdvisesWhenThereIsABaseline() {
        final StringWriter said = new StringWriter();

        final int code = Main.commandLine()
                .setErr(new PrintWriter(said))
                .execute("run", "--profiles", "../profiles", "--baseline", "main", "--minutes", "-1");

        assertThat(code).isEqualTo(Main.EXIT_USAGE);
        assertThat(said.toString()).startsWith("bench run: --minutes: ").contains("a positive number of minutes");
    }

    @Test
    void shouldRefuseMinutesWhenNothingIsCompared() {
        final StringWriter said = new StringWriter();

        final int code = Main.commandLine()
                .setErr(new PrintWriter(said))
                .execute("run", "--profiles", "../profiles", "--minutes", "5");

        assertThat(code).isEqualTo(Main.EXIT_USAGE);
        assertThat(said.toString()).startsWith("bench run: --minutes needs --baseline");
    }

    @Test
    void shouldRefuseToResumeWhenNothingIsCompared() {
        final StringWriter said = new StringWriter();

        final int code = Main.commandLine()
                .setErr(new PrintWriter(said))
                .execute("run", "--profiles", "../profiles", "--resume");

        assertThat(code).isEqualTo(Main.EXIT_USAGE);
        assertThat(said.toString()).startsWith("bench run: --resume needs --baseline");
    }

    private RunRecord run(final List<String> problems, final boolean missedRate, final long lost)
            throws IOException, ProfileException {
        return run(problems, List.of(), missedRate, lost);
    }

    private RunRecord run(
            final List<String> problems, final List<String> regressions, final boolean missedRate, final long lost)
            throws IOException, ProfileException {
        final RunRecord sample = SampleRun.write(runs).readRun();
        final List<LoadRecord> loads = sample.loads().stream()
                .filter(load -> missedRate || load.failure() == null)
                .toList();
        final List<FailoverRecord> failovers =
                List.of(new FailoverRecord(1, 1, 2, 1000, 2.0, 0.5, 100, lost, 0, 0, null, "hlog/failover-1.hlog"));
        return new RunRecord(
                sample.schemaVersion(),
                sample.id(),
                sample.profile(),
                sample.startedAt(),
                sample.elapsedSeconds(),
                sample.commit(),
                sample.dirty(),
                sample.durable(),
                sample.cluster(),
                problems,
                regressions,
                sample.settings(),
                sample.nodeProperties(),
                sample.hiccup(),
                sample.probes(),
                sample.limit(),
                loads,
                sample.knee(),
                failovers,
                sample.benchmarks());
    }
}
