package io.balsa.bench.tune;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.bench.cluster.ClusterSpec;
import io.balsa.bench.cluster.ClusterUsage;
import io.balsa.bench.cluster.Leftovers;
import io.balsa.bench.load.Outcomes;
import io.balsa.bench.measure.LoadSpec;
import io.balsa.bench.measure.MeasuredLoad;
import io.balsa.bench.measure.SentLoad;
import io.balsa.bench.measure.Usage;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.turns.ClusterArm;
import io.balsa.bench.turns.ColdProfile;
import io.balsa.compare.fork.LatencyHistogram;
import io.balsa.compare.platform.Progress;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.rig.machine.ProcessUse;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.HdrHistogram.Histogram;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterArenaTest {
    private static final Candidate BASE = Candidate.unchanged("base");
    private static final LoadSpec LOAD = new LoadSpec("load", 16, null, 0, 0.5);

    @TempDir
    private Path folder;

    @Test
    @Thorough
    void shouldMeasureTheOtherCandidatesWhenOneDoesNotStart() throws Exception {
        final Profile profile = ColdProfile.with(Map.of("cluster.nodes", "1"));
        final RunDirectory files = RunDirectory.create(folder, Instant.EPOCH, "test", "abc");
        final Candidate broken =
                new Candidate("broken", Map.of("GC", new Level("none", Map.of(), List.of("-XX:+UseNoGC"))));

        try (ClusterArena arena = arena(profile, files)) {
            final List<TrialRecord> trials = arena.compare(Phase.RACE, 1, List.of(broken, BASE, BASE));

            assertThat(trials).extracting(TrialRecord::candidate).containsExactly("broken", "base", "base");
            assertThat(trials.get(0).figures()).isNull();
            assertThat(trials.get(0).failure()).isNotBlank();
            assertThat(trials.get(1).failure()).isNull();
            assertThat(files.readHistograms("hlog/0002-open.hlog", "0002-open")).isNotEmpty();
            assertThat(trials.get(2).failure()).isNull();
            assertThat(files.nodes().toFile().list())
                    .as("one set of JVMs for each set of flags")
                    .hasSize(2);
        }
    }

    @Test
    @Thorough
    void shouldRefuseToMeasureWhenTheCodeStaysCold() throws Exception {
        final Profile profile = ColdProfile.with(Map.of("cluster.nodes", "1", "warmup.limit.seconds", "1"));

        try (ClusterArena arena = arena(profile, RunDirectory.create(folder, Instant.EPOCH, "test", "abc"))) {
            assertThatThrownBy(() -> arena.calibrate(0))
                    .hasMessageContainingAll("did not get warm", "warmup.limit.seconds");
        }
    }

    @Test
    @Thorough
    void shouldGiveEachLaunchEmptyDataAndFreshStaticState() throws Exception {
        for (final String groups : List.of("0", "1")) {
            final Profile profile = ColdProfile.with(Map.of("cluster.groups", groups, "service", Once.class.getName()));
            try (TrialJvms jvms = jvms(profile)) {
                for (int launch = 0; launch < 3; launch++) {
                    jvms.run(
                            profile.nodes(),
                            nodes -> Files.createFile(
                                    Path.of(nodes.cluster().machine(1).folder(), "node-1", "once")));
                }

                assertThat(jvms.leftovers().statics()).containsExactly(Once.class.getName() + ".CREATED");
            }
        }
    }

    @Test
    void shouldLetOnlyTheProfileFallBehindInTheConfirmation() {
        final Candidate winner = new Candidate("winner", Map.of("GC", new Level("any", Map.of(), List.of())));

        assertThat(ClusterArena.mayMissRate(Phase.CONFIRM, BASE, false)).isTrue();
        assertThat(ClusterArena.mayMissRate(Phase.CONFIRM, BASE, true)).isFalse();
        assertThat(ClusterArena.mayMissRate(Phase.CONFIRM, winner, false)).isFalse();
        assertThat(ClusterArena.mayMissRate(Phase.SCREEN, winner, true)).isTrue();
    }

    @Test
    void shouldCountAMissedRateAsItsLatencyOnlyWhenAllowed() {
        final Histogram late = LatencyHistogram.create();
        late.recordValue(900_000_000);
        final MeasuredLoad behind = new MeasuredLoad(
                TrialLoad.shortest(1).open("open", 1_000),
                new SentLoad(
                        800,
                        1,
                        new Outcomes(1, 0, 0),
                        0,
                        1,
                        Map.of("open", LatencyHistogram.encode(late)),
                        null,
                        "rate missed"),
                new Usage(new ClusterUsage(1, 0, Map.of(), 0, 0), ProcessUse.NONE, 0),
                1,
                null,
                0);

        assertThat(ClusterArena.figures(behind, behind, true).p999Ns()).isGreaterThanOrEqualTo(900_000_000);
        assertThatThrownBy(() -> ClusterArena.figures(behind, behind, false)).hasMessageContaining("rate missed");
    }

    @Test
    @Thorough
    void shouldLaunchHostsThatPlaceTheirLeaders() throws Exception {
        final Profile profile = ColdProfile.with(Map.of("cluster.groups", "3"));
        final Properties nodes = profile.nodes().nodeProperties();
        nodes.setProperty("placement", "1");

        try (TrialJvms jvms = jvms(profile)) {
            for (int launch = 0; launch < 2; launch++) {
                final MeasuredLoad turn = jvms.run(new NodeProfile(List.of(), nodes), arm -> arm.measure(LOAD, null));

                assertThat(turn.sent().commandsPerSecond()).isPositive();
            }
        }
    }

    @Test
    @Thorough
    void shouldReleaseBuffersAndNameThreadsThatPileUp() throws Exception {
        final Profile cold = ColdProfile.with(Map.of("cluster.nodes", "1", "service", Careless.class.getName()));
        final List<String> flags = new ArrayList<>(cold.nodes().jvmArguments());
        flags.addAll(List.of("-XX:+DisableExplicitGC", "-Xmn128m", "-XX:MaxDirectMemorySize=600m"));
        final Profile profile = new Profile(
                "careless", cold.settings(), new NodeProfile(flags, cold.nodes().nodeProperties()));

        try (TrialJvms jvms = jvms(profile)) {
            jvms.run(profile.nodes(), arm -> arm);
            assertThat(jvms.leftovers()).isEqualTo(Leftovers.NONE);

            jvms.run(profile.nodes(), arm -> arm);
            jvms.run(profile.nodes(), arm -> arm);
            assertThat(jvms.leftovers().threads()).contains("sweeper-N");
        }
    }

    @Test
    @Thorough
    void shouldNameTheCauseWhenANodeFails() throws Exception {
        final Profile profile = ColdProfile.with(Map.of("cluster.nodes", "1", "service", Careless.class.getName()));

        try (TrialJvms jvms = jvms(profile)) {
            assertThatThrownBy(() -> jvms.run(profile.nodes(), arm -> arm.measure(LOAD, null)))
                    .hasMessageContainingAll("node 1 failed", "node-1.log", "a bug of the service");
            assertThat(jvms.isUsable()).isFalse();
        }
    }

    private TrialJvms jvms(final Profile profile) throws IOException {
        final ClusterArm arm = new ClusterArm("arm", ClusterSpec.of(profile), List.of(), folder);
        return new TrialJvms(arm, profile.settings(), folder, () -> {});
    }

    /** Leaves threads and a large buffer behind, and fails at the first command. */
    public static final class Careless implements StateMachine {
        private final ByteBuffer buffer = ByteBuffer.allocateDirect(256 << 20);

        public Careless() {
            for (int i = 0; i < 4; i++) {
                final Thread thread = new Thread(new Semaphore(0)::acquireUninterruptibly, "sweeper-" + i);
                thread.start();
            }
        }

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            throw new InternalError("a bug of the service: buffer=" + buffer);
        }

        @Override
        public void query(
                final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {}

        @Override
        public void close() {}
    }

    /** Fails if it sees the static state of an earlier node. */
    public static final class Once implements StateMachine {
        private static final List<String> CONSTANT = List.of("node");
        private static final Set<String> CREATED = new HashSet<>();

        public Once() {
            if (!CREATED.addAll(CONSTANT)) {
                throw new IllegalStateException("the state of an earlier node is still there");
            }
        }

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {}

        @Override
        public void query(
                final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {}

        @Override
        public void close() {}
    }

    private ClusterArena arena(final Profile profile, final RunDirectory files) {
        final ClusterArena arena = new ClusterArena(
                SearchSpace.of(profile.nodes(), 2),
                profile,
                files,
                folder,
                new Progress(System.out, false, System::nanoTime, 0),
                500);
        arena.renew(List.of(BASE));
        arena.use(new TrialLoad(64, 1, 2), 20);
        return arena;
    }
}
