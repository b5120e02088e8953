package io.balsa.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.profile.ProfileException;
import io.balsa.bench.result.LoadRecord;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.stats.HistogramLog;
import io.balsa.bench.stats.LatencySummary;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.testing.Thorough;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Measures the ledger of the guide as a user does: in a folder of its own, with its own classes. */
class ServiceBenchTest {
    private static final Path WORKLOAD = Path.of("../examples/src/test/java/ledger/LedgerLoad.java");

    @TempDir
    private Path project;

    @Test
    void shouldShowTheCompiledWorkloadInTheGuide() throws IOException {
        assertThat(Path.of("../docs/measure/service.md")).content().contains(Files.readString(WORKLOAD));
    }

    @ParameterizedTest
    @CsvSource({
        "ledger.Missing, puts, no such class",
        "java.lang.Object, puts, must implement io.balsa.statemachine.StateMachine",
        "io.balsa.bench.load.Tally, ycsb-a, only for the key-value store"
    })
    void shouldRefuseAWrongServiceBeforeAnyNodeStarts(
            final String service, final String workload, final String advice) {
        final StringWriter errors = new StringWriter();
        final int code = Main.commandLine()
                .setErr(new PrintWriter(errors))
                .execute("run", "--profiles", "../profiles", "--service", service, "--workload", workload);

        assertThat(code).isEqualTo(Main.EXIT_USAGE);
        assertThat(errors.toString()).contains(service, advice);
    }

    @Test
    void shouldRefuseABaselineWithoutALoadBeforeItMeasures() throws ProfileException {
        final Profile profile = new Profile(
                "default",
                BenchSettings.of(Map.of("workload", "ledger.LedgerLoad", "turns.loads", "")),
                NodeProfile.ofDefaults());

        assertThatThrownBy(() -> new BaselineRun(Main.commandLine(), project, profile, null, "before", false))
                .hasMessageContaining("set turns.loads");
    }

    @Test
    @Thorough
    void shouldReportEachKindOfOperationAndSaveTheBuild() throws Exception {
        final Path classes = Files.createDirectories(project.resolve("classes"));
        final List<String> arguments = new ArrayList<>(List.of(
                "-proc:none",
                "-cp",
                System.getProperty("java.class.path"),
                "-d",
                classes.toString(),
                WORKLOAD.toString(),
                "../examples/src/main/java/ledger/Ledger.java"));
        try (Stream<Path> sources = Files.walk(Path.of("../extensions/codecs/src/main/java/io"))) {
            sources.map(Path::toString)
                    .filter(file -> file.endsWith(".java") && !file.contains("Protobuf"))
                    .forEach(arguments::add);
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();

        assertThat(bench(Main.EXIT_INVALID, "--baseline", "before")).contains("created a profile", "no such baseline");
        Files.write(
                project.resolve("measurements/profiles/default/bench.properties"),
                List.of(
                        "probe.seconds=0.1",
                        "hiccup.seconds=0.1",
                        "warmup.seconds=0.5",
                        "cluster.nodes=1",
                        "closed.outstanding=4",
                        "closed.warmup.seconds=0.1",
                        "closed.seconds=1",
                        "open.rates="));
        final String data = Path.of("target").toAbsolutePath().toString();
        assertThat(bench(0, "--save", "before", "--data-dir", data)).contains("transfer", "balance", "before.jar");

        final RunDirectory run = RunDirectory.open(project.resolve("measurements/results/runs/latest"));
        final LoadRecord load = run.readRun().loads().get(0);
        assertThat(Objects.requireNonNull(load.numbers()).operations())
                .containsOnlyKeys("transfer", "balance")
                .containsEntry(
                        "balance",
                        LatencySummary.of(HistogramLog.sum(run.readHistograms(load.hlog(), "closed-4.op.balance"))));
        assertThat(run.report()).content().contains("Operations of ledger.LedgerLoad");
    }

    private String bench(final int exitCode, final String... arguments) throws Exception {
        final List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                "-XX:TieredStopAtLevel=1",
                "-Dbalsa.home=" + project.resolve("measurements"),
                "-cp",
                project.resolve("classes") + File.pathSeparator + System.getProperty("java.class.path"),
                ServiceBench.class.getName(),
                "ledger.Ledger",
                "ledger.LedgerLoad"));
        command.addAll(List.of(arguments));
        final Process process =
                new ProcessBuilder(command).redirectErrorStream(true).start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s", output).isEqualTo(exitCode);
        return output;
    }
}
