package io.balsa.bench.turns;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.cluster.ClusterSpec;
import io.balsa.bench.measure.LoadSpec;
import io.balsa.bench.profile.Profile;
import io.balsa.compare.platform.Progress;
import io.balsa.testing.OnlyOnLinux;
import io.balsa.testing.Thorough;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterTurnsTest {
    private static final LoadSpec LOAD = new LoadSpec("closed-1", 1, null, 0.1, 0.3);

    @TempDir
    private Path folder;

    @Test
    @OnlyOnLinux("/proc")
    @Thorough
    void shouldPauseRestingArmsAndSurviveFailedOnes() throws Exception {
        final Profile profile = ColdProfile.with(Map.of("cluster.nodes", "1"));
        final ClusterSpec cluster = ClusterSpec.of(profile);
        final List<String> failed = new ArrayList<>();
        final Map<String, Long> pids;
        try (ClusterTurns turns =
                new ClusterTurns(profile.settings(), folder, new Progress(System.out, false, System::nanoTime, 0))) {
            turns.onFailure((name, cause) -> failed.add(name + ": " + cause.getMessage()));
            turns.start(List.of(arm("A", cluster), arm("B", cluster), arm("C", cluster, "-XX:+NoSuchFlag")));
            pids = turns.round(arm -> arm.cluster().pid(1));

            assertThat(failed).singleElement().asString().contains("C: the load generator failed", "client.log");
            assertThat(turns.warmUp(List.of(LOAD))).containsOnlyKeys("A", "B");
            assertThat(turns.round(arm -> {
                                assertThat(arm.measure(LOAD, null).sent().completed())
                                        .isPositive();
                                return Files.readString(
                                        Path.of("/proc/" + pids.get(arm.name().equals("A") ? "B" : "A"), "status"));
                            })
                            .values())
                    .hasSize(2)
                    .allMatch(status -> status.contains("(stopped)"));
            assertThat(turns.round(arm -> {
                        if (arm.name().equals("A")) {
                            throw new IllegalStateException("broken");
                        }
                        return arm.measure(LOAD, null);
                    }))
                    .containsOnlyKeys("B");
            assertThat(turns.remarks()).anyMatch(remark -> remark.startsWith("2 of 2 clusters were not warm"));
        }
        assertThat(failed).endsWith("A: broken");
        assertThat(pids.values()).allMatch(pid -> ProcessHandle.of(pid).isEmpty());
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("A", "B", "C");
    }

    private ClusterArm arm(final String name, final ClusterSpec cluster, final String... clientFlags) {
        return new ClusterArm(name, cluster, List.of(clientFlags), folder.resolve(name));
    }
}
