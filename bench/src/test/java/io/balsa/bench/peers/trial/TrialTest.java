package io.balsa.bench.peers.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.peers.balsa.BalsaSystem;
import io.balsa.bench.peers.system.JvmCommand;
import io.balsa.bench.peers.system.PeerSystem;
import io.balsa.compare.result.Json;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

final class TrialTest {
    private static final PeerLoad CLOSED = PeerLoad.closed(16, 256);
    private static final PeerLoad OPEN = PeerLoad.open(200, 16);

    /** Some of them share a thread, even if the machine has more processors. */
    private static final int CLIENTS = 2 * Runtime.getRuntime().availableProcessors() + 1;

    @TempDir
    private Path folder;

    @EnabledIfSystemProperty(named = "balsa.thorough", matches = "true")
    @Test
    void shouldMeasureEveryLoadAndLeaveNoNodeBehind() throws Exception {
        // Other tests of this JVM may share a browser.
        final List<ProcessHandle> before = ProcessHandle.current().children().toList();

        final PeerTrial trial = run(CLOSED, OPEN);

        assertThat(trial.failure()).isNull();
        assertThat(trial.loads()).extracting(LoadFigures::load).containsExactly(CLOSED, OPEN);
        assertThat(trial.loads()).allSatisfy(figures -> {
            assertThat(figures.latency()).isNotNull();
            assertThat(figures.commandsPerSecond()).isPositive();
            assertThat(folder.resolve(figures.hlog())).isNotEmptyFile();
        });
        assertThat(ProcessHandle.current().children()).isSubsetOf(before);
    }

    @Test
    @EnabledIfSystemProperty(named = "balsa.thorough", matches = "true")
    void shouldMeasureUntilTheNextCommandWhenTheLeaderIsKilled() throws Exception {
        final PeerTrial trial = run(PeerLoad.failover(256));

        assertThat(trial.failure()).isNull();
        assertThat(trial.loads()).singleElement().satisfies(figures -> {
            assertThat(figures.failure()).isNull();
            assertThat(figures.latency()).isNotNull();
        });
    }

    @Test
    @EnabledIfSystemProperty(named = "balsa.thorough", matches = "true")
    void shouldMeasureUntilTheNextCommandWhenAllNodesStartAgain() throws Exception {
        final PeerTrial trial = run(PeerLoad.recovery(1, 4096));

        assertThat(trial.failure()).isNull();
        assertThat(trial.loads()).singleElement().satisfies(figures -> {
            assertThat(figures.failure()).isNull();
            assertThat(figures.latency()).isNotNull();
        });
    }

    @Test
    void shouldEndItsProcessWhenAnAdapterFailsAndLeavesAThreadRunning() throws Exception {
        final Path services = Files.createDirectories(folder.resolve("META-INF/services"));
        Files.writeString(services.resolve(PeerSystem.class.getName()), BrokenSystem.class.getName());
        final Path plan = folder.resolve("plan.json");
        final Path log = folder.resolve("trial.log");
        Json.write(plan, plan(BrokenSystem.NAME, CLOSED));
        final String classPath = folder + File.pathSeparator + System.getProperty("java.class.path");
        final List<String> arguments =
                List.of(plan.toString(), folder.resolve("trial.json").toString());

        final Process trial = new ProcessBuilder(JvmCommand.of(classPath, Trial.class, arguments))
                .redirectError(log.toFile())
                .start();

        try {
            assertThat(trial.onExit()).succeedsWithin(Duration.ofMinutes(1));
            assertThat(trial.exitValue()).isEqualTo(1);
            assertThat(log).content().contains("NoClassDefFoundError: org/example/Client");
        } finally {
            trial.destroyForcibly();
        }
    }

    private PeerTrial run(final PeerLoad... loads) throws IOException, InterruptedException {
        for (final String name : List.of("data", "buffers", "hlog", "nodes")) {
            Files.createDirectories(folder.resolve(name));
        }
        return Trial.run(
                plan(BalsaSystem.NAME, loads),
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
    }

    private TrialPlan plan(final String system, final PeerLoad... loads) {
        return new TrialPlan(
                system,
                1,
                3,
                CLIENTS,
                true,
                List.of(loads),
                0.5,
                0.1,
                0.5,
                folder.resolve("data").toString(),
                folder.resolve("buffers").toString(),
                folder.toString());
    }
}
