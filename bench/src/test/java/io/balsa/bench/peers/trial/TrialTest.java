package io.balsa.bench.peers.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.peers.PeerRounds;
import io.balsa.bench.peers.PeersDirectory;
import io.balsa.bench.peers.PeersPlan;
import io.balsa.bench.peers.balsa.BalsaSystem;
import io.balsa.bench.peers.system.PeerSystem;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.stats.HistogramLog;
import io.balsa.bench.stats.LatencySummary;
import io.balsa.compare.platform.Progress;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
final class TrialTest {
    private static final PeerLoad CLOSED = PeerLoad.closed(16, 256);
    private static final PeerLoad OPEN = PeerLoad.open(200, 16).delayed(1);

    /** Some of them share a thread, even if the machine has more processors. */
    private static final int CLIENTS = 2 * Runtime.getRuntime().availableProcessors() + 1;

    @TempDir
    private Path folder;

    @Thorough
    @Test
    void shouldMeasureEveryLoadAndLeaveNoNodeBehind() throws Exception {
        // Other tests of this JVM may share a browser.
        final List<ProcessHandle> before = ProcessHandle.current().children().toList();

        final List<PeerTrial> trials = run(2, CLOSED, OPEN);
        final PeerTrial trial = trials.get(1);

        assertThat(trial.failure()).isNull();
        assertThat(trial.loads()).extracting(LoadFigures::load).containsExactly(CLOSED, OPEN);
        assertThat(trials).extracting(each -> each.warmup() != null).containsExactly(true, false);
        assertThat(trial.loads()).allSatisfy(figures -> {
            assertThat(figures.latency()).isNotNull();
            assertThat(figures.commandsPerSecond()).isPositive();
            assertThat(folder.resolve(figures.hlog())).isNotEmptyFile();
        });
        assertThat(ProcessHandle.current().children()).isSubsetOf(before);
    }

    @Test
    @Thorough
    void shouldMeasureUntilTheNextCommandWhenTheLeaderIsKilled() throws Exception {
        final PeerTrial trial = run(1, PeerLoad.failover(256)).get(0);

        assertThat(trial.failure()).isNull();
        assertThat(trial.loads()).singleElement().satisfies(figures -> {
            assertThat(figures.failure()).isNull();
            assertThat(figures.latency()).isNotNull();
        });
    }

    @Test
    @Thorough
    void shouldMeasureColdCodeAfterAChangeOfLeaderAndAfterAStart() throws Exception {
        final PeerLoad warm = PeerLoad.closed(16, 256);

        final PeerTrial trial = run(1, warm, warm.after(PeerLoad.NEW_LEADER), warm.after(PeerLoad.NEW_CLUSTER))
                .get(0);

        assertThat(trial.failure()).isNull();
        assertThat(trial.loads()).hasSize(3).allSatisfy(figures -> {
            assertThat(figures.failure()).isNull();
            assertThat(figures.commandsPerSecond()).isPositive();
        });
    }

    @Test
    @Thorough
    void shouldCountTheGreedyClientApartFromTheModestOne() throws Exception {
        final PeerLoad modest = PeerLoad.open(20, 256);

        final PeerTrial trial = run(1, modest.besideGreedyClient(256), modest).get(0);

        assertThat(trial.failure()).isNull();
        assertThat(trial.loads()).extracting(LoadFigures::hlog).doesNotHaveDuplicates();
        assertThat(trial.loads().get(0).commandsPerSecond()).isLessThan(100);
        assertThat(trial.loads().get(0).facts().get(PeerLoad.GREEDY_RATE)).isPositive();
        assertThat(trial.loads().get(1).facts()).isEmpty();
    }

    @Test
    @Thorough
    void shouldFailALoadWhenOnlyTheGreedyClientIsRefused() throws Exception {
        register(RefusingSystem.class);
        final PeerLoad load = PeerLoad.open(20, 256).besideGreedyClient(2 * RefusingSystem.MOST_OUTSTANDING);

        final PeerTrial trial = run(RefusingSystem.NAME, 1, load).get(0);

        assertThat(trial.loads().get(0).failure()).contains("greedy client", "busy");
    }

    @Test
    @Thorough
    void shouldMeasureUntilTheNextCommandWhenAllNodesStartAgain() throws Exception {
        final PeerTrial trial = run(1, PeerLoad.recovery(1, 4096)).get(0);

        assertThat(trial.failure()).isNull();
        assertThat(trial.loads()).singleElement().satisfies(figures -> {
            assertThat(figures.failure()).isNull();
            assertThat(figures.latency()).isNotNull();
        });
    }

    @Test
    @Thorough
    void shouldMeasureTheCreationAndTheRestartOfGroups() throws Exception {
        final PeerLoad create = CLOSED.in(GroupCase.CREATE);
        final PeerLoad restart = CLOSED.in(GroupCase.RESTART);

        final PeerTrial trial = run("balsa@4", 1, CLOSED, create, restart).get(0);

        assertThat(trial.failure()).isNull();
        assertThat(trial.loads()).extracting(LoadFigures::load).containsExactly(CLOSED, create, restart);
    }

    @Test
    @Thorough
    void shouldMeasureALoadUntilAReturningHostHasCaughtUp() throws Exception {
        final PeerLoad load = PeerLoad.open(200, 256).in(GroupCase.RETURN);

        final PeerTrial trial = run("balsa@4", 1, CLOSED, load).get(0);

        assertThat(trial.failure()).isNull();
        assertThat(trial.loads()).last().satisfies(figures -> {
            assertThat(figures.latency()).isNotNull();
            assertThat(figures.facts().get(GroupCase.CATCH_UP_SECONDS)).isPositive();
        });
    }

    @Test
    @Thorough
    void shouldRecordTheFactsAndTheLatenciesOfEvents() throws Exception {
        register(RestartingSystem.class);

        final PeerTrial trial = run(
                        RestartingSystem.NAME, 1, PeerLoad.during("idle", 0, 16), PeerLoad.during("busy", 200, 16))
                .get(0);

        assertThat(trial.failure()).isNull();
        assertThat(trial.loads())
                .extracting(LoadFigures::facts)
                .containsExactly(Map.of("idle", 1.0), Map.of("busy", 2.0));
        assertThat(trial.loads()).extracting(LoadFigures::latency).doesNotContainNull();
        assertThat(folder.resolve(trial.loads().get(1).hlog())).isNotEmptyFile();
    }

    /** The trial fails if the bookings in the store differ from the transfers that the processes have reported. */
    @Test
    @Thorough
    void shouldAddUpTheTransfersOfSeveralClientProcesses() throws Exception {
        register(LedgerSystem.class);
        final PeerLoad load = PeerLoad.onStore(new StoreLoad(StoreLoad.Kind.TRANSFER, 10, 10), 4, 16);

        final PeerTrial trial = run(LedgerSystem.NAME + "+any+2", 1, load).get(0);

        assertThat(trial.failure()).isNull();
        assertThat(trial.loads()).singleElement().satisfies(figures -> {
            assertThat(figures.failure()).isNull();
            assertThat(figures.clientMicrosPerCommand()).isPositive();
            assertThat(LatencySummary.of(
                            HistogramLog.sum(PeersDirectory.open(folder).readHistograms(figures.hlog(), load.key()))))
                    .isEqualTo(figures.latency());
        });
    }

    @Test
    void shouldEndItsProcessWhenAnAdapterFailsAndLeavesAThreadRunning() throws Exception {
        register(BrokenSystem.class);

        assertThat(run(BrokenSystem.NAME, 2, CLOSED))
                .hasSize(2)
                .allSatisfy(trial -> assertThat(trial.failure()).contains("code=1,", "broken-1.log"));
        assertThat(folder.resolve("trials/broken-1.log"))
                .content()
                .contains("NoClassDefFoundError: org/example/Client");
    }

    private void register(final Class<? extends PeerSystem> system) throws IOException {
        final Path services = Files.createDirectories(folder.resolve("META-INF/services"));
        Files.writeString(services.resolve(PeerSystem.class.getName()), system.getName());
    }

    private List<PeerTrial> run(final int rounds, final PeerLoad... loads) throws Exception {
        return run(BalsaSystem.NAME, rounds, loads);
    }

    private List<PeerTrial> run(final String system, final int count, final PeerLoad... loads) throws Exception {
        for (final String name : List.of("trials", "hlog", "nodes")) {
            Files.createDirectories(folder.resolve(name));
        }
        final PeersPlan plan = new PeersPlan(
                List.of(system), true, 3, CLIENTS, count, List.of(loads), 0.5, 1, 0.5, 0, Hosts.NONE, Map.of());
        final Progress progress = new Progress(System.out, false, System::nanoTime, 0).silent();
        try (PeerRounds rounds = new PeerRounds(plan, PeersDirectory.open(folder), folder, progress)) {
            return rounds.run(
                    Map.of(system, folder + File.pathSeparator + System.getProperty("java.class.path")), soFar -> {});
        }
    }
}
