package io.balsa.bench.tune;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.bench.cluster.ClusterSpec;
import io.balsa.bench.cluster.ClusterUsage;
import io.balsa.bench.load.Outcomes;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.run.SentLoad;
import io.balsa.bench.turns.ClusterArm;
import io.balsa.bench.turns.ColdProfile;
import io.balsa.bench.turns.Turn;
import io.balsa.compare.fork.LatencyHistogram;
import io.balsa.compare.platform.Progress;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.Thorough;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.HdrHistogram.Histogram;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterArenaTest {
    private static final Candidate BASE = Candidate.unchanged("base");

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
            assertThatThrownBy(() -> arena.calibrate(0)).hasMessageContainingAll("did not get warm", "warmup.limit.seconds");
        }
    }

    @Test
    @Thorough
    void shouldGiveEachLaunchEmptyDataAndFreshStaticState() throws Exception {
        for (final String groups : List.of("0", "1")) {
            final Profile profile = ColdProfile.with(Map.of("cluster.groups", groups, "service", Once.class.getName()));
            final ClusterArm arm = new ClusterArm("arm", ClusterSpec.of(profile), List.of(), folder);
            try (TrialJvms jvms = new TrialJvms(arm, profile.settings(), folder, () -> {})) {
                for (int launch = 0; launch < 3; launch++) {
                    jvms.run(
                            profile.nodes(),
                            nodes -> Files.createFile(
                                    Path.of(nodes.cluster().machine(1).folder(), "node-1", "once")));
                }

                assertThat(jvms.changedStatics()).containsExactly(Once.class.getName() + ".CREATED");
            }
        }
    }

    @Test
    void shouldCountAMissedRateAsItsLatencyOnlyWhenAllowed() {
        final Histogram late = LatencyHistogram.create();
        late.recordValue(900_000_000);
        final Turn behind = new Turn(
                TrialLoad.shortest(1).open("open", 1_000),
                new SentLoad(
                        800, 1, new Outcomes(1, 0, 0), 0, 1, Map.of("open", LatencyHistogram.encode(late)), null, "rate missed"),
                new ClusterUsage(1, 0, Map.of(), 0, 0),
                0,
                null,
                0);

        assertThat(ClusterArena.figures(behind, behind, true).p999Ns()).isGreaterThanOrEqualTo(900_000_000);
        assertThatThrownBy(() -> ClusterArena.figures(behind, behind, false)).hasMessageContaining("rate missed");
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
