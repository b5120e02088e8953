package io.balsa.bench.tune;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.cluster.ClusterSpec;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.turns.ClusterTurns;
import io.balsa.bench.turns.ColdProfile;
import io.balsa.compare.platform.Progress;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterArenaTest {
    @TempDir
    private Path folder;

    @Test
    @Thorough
    void shouldMeasureTheOtherCandidatesWhenOneDoesNotStart() throws Exception {
        final Profile profile = ColdProfile.with(Map.of("cluster.nodes", "1"));
        final RunDirectory files = RunDirectory.create(folder, Instant.EPOCH, "test", "abc");
        final Candidate broken =
                new Candidate("broken", Map.of("GC", new Level("none", Map.of(), List.of("-XX:+UseNoGC"))));
        final ClusterTurns turns =
                new ClusterTurns(profile.settings(), folder, new Progress(System.out, false, System::nanoTime, 0));
        try (ClusterArena arena = new ClusterArena(
                SearchSpace.of(profile.nodes(), 2),
                ClusterSpec.of(profile),
                new TrialLoad(1, 0.5, 3, 2),
                files,
                turns)) {
            arena.keepRate(20);

            final List<TrialRecord> trials = arena.compare(Phase.RACE, 1, List.of(broken, Candidate.unchanged("base")));

            assertThat(trials).extracting(TrialRecord::candidate).containsExactly("broken", "base");
            assertThat(trials.get(0).figures()).isNull();
            assertThat(trials.get(0).failure()).isNotBlank();
            assertThat(trials.get(1).failure()).isNull();
            assertThat(files.readHistograms("hlog/0002-open.hlog", "0002-open")).isNotEmpty();
        }
    }
}
