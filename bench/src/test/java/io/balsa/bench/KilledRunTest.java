package io.balsa.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.bench.cluster.ClusterSource;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.profile.ProfileException;
import io.balsa.bench.result.LoadRecord;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.result.RunRecord;
import io.balsa.bench.run.BenchRun;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.SampleEnvironment;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the files that a killed run leaves behind. */
@Thorough
class KilledRunTest {
    /** An error that no code handles. Nothing is written afterwards, as after {@code kill -9}. */
    private static final Error KILL = new Error("killed");

    @TempDir
    private Path runs;

    @Test
    void shouldHaveTheLoadsThatRanWhenItIsKilledInTheNext() throws IOException, ProfileException {
        final RunDirectory run = killed(
                "closed-3: 3 outstanding",
                Map.of(
                        "cluster.form", "in-process",
                        "warmup.seconds", "0.5",
                        "closed.outstanding", "2,3",
                        "closed.warmup.seconds", "0.1",
                        "closed.seconds", "0.5",
                        "jmh.include", ""));

        final int code = Main.commandLine().execute("report", run.path().toString());

        assertThat(code).isEqualTo(Main.EXIT_INVALID);
        final RunRecord record = run.readRun();
        assertThat(record.loads()).extracting(LoadRecord::name).containsExactly("closed-2");
        assertThat(record.cluster().nodes()).isEqualTo(3);
        assertThat(record.defects()).contains("the run did not finish: missing=closed-3");
        assertThat(Files.readString(run.report())).contains("the run did not finish: missing=closed-3");
    }

    @Test
    void shouldHaveTheBenchmarksThatRanWhenItIsKilledInTheNext() throws IOException, ProfileException {
        final RunDirectory run = killedInSecondBenchmark();

        final int code = Main.commandLine().execute("report", run.path().toString());

        assertThat(code).isEqualTo(Main.EXIT_INVALID);
        final RunRecord record = run.readRun();
        assertThat(record.benchmarks())
                .singleElement()
                .satisfies(benchmark -> assertThat(benchmark.parameters()).containsEntry("size", "1"));
        assertThat(record.defects()).containsExactly("the run did not finish: missing=1 of 2 benchmarks");
    }

    @Test
    void shouldStayOutOfTheHistoryWhenItWasKilled() throws IOException, ProfileException {
        final StringWriter said = new StringWriter();

        final int code = Main.commandLine()
                .setErr(new PrintWriter(said))
                .execute("history", "--add", killedInSecondBenchmark().path().toString());

        assertThat(code).isEqualTo(Main.EXIT_USAGE);
        assertThat(said.toString()).contains("--add: not a valid run: ");
    }

    private RunDirectory killedInSecondBenchmark() throws IOException, ProfileException {
        return killed(
                "benchmark 2 of 2",
                Map.of(
                        "closed.outstanding", "",
                        "jmh.include", "BrittleBenchmark",
                        "jmh.parameters", "behaviour=works; size=1, 2",
                        "jmh.warmup.iterations", "1",
                        "jmh.iterations", "1",
                        "jmh.iteration.ms", "20"));
    }

    /** Runs until a phase starts. */
    private RunDirectory killed(final String phase, final Map<String, String> given)
            throws IOException, ProfileException {
        final Map<String, String> settings = new HashMap<>(
                Map.of("probe.seconds", "0.1", "hiccup.seconds", "0.1", "open.rates", "", "failover.kills", "0"));
        settings.putAll(given);
        final Profile profile = new Profile("killed", BenchSettings.of(settings), NodeProfile.ofDefaults());
        final Environment environment = SampleEnvironment.of("AMD EPYC", "17");
        final Instant startedAt = Instant.parse("2026-11-23T08:40:00Z");
        final RunDirectory directory = RunDirectory.create(runs, startedAt, profile.name(), environment.commit7());
        final PrintStream out = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8) {
            @Override
            public void println(final String line) {
                if (line.contains(phase)) {
                    throw KILL;
                }
            }
        };
        final BenchRun run = new BenchRun(
                profile,
                ClusterSource.started(given.getOrDefault("cluster.form", "")),
                environment,
                directory,
                runs,
                startedAt,
                out,
                false);
        assertThatThrownBy(run::execute).isSameAs(KILL);
        return directory;
    }
}
