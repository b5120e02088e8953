package io.balsa.bench.profiling;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.profile.Profile;
import io.balsa.bench.turns.ColdProfile;
import io.balsa.compare.environment.SampleEnvironment;
import io.balsa.compare.flames.ProfileEvent;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.testing.OnlyOnLinux;
import io.balsa.testing.Thorough;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoadProfilerTest {
    @Test
    @Thorough
    @OnlyOnLinux("the mapped files of a process in /proc")
    void shouldAttachBeforeRecordingAndMarkAPageOfColdCode(@TempDir final Path folder) throws Exception {
        final Profile profile = new Profile(
                "cold", ColdProfile.with(Map.of("cluster.nodes", "1")).settings(), NodeProfile.ofDefaults());

        try (LoadProfiler profiler = LoadProfiler.start(profile, folder, folder, 16, List.of(ProfileEvent.CPU), 0)) {
            assertThat(ProcessHandle.current()
                            .children()
                            .filter(child ->
                                    child.info().commandLine().orElse("").contains("DebugNonSafepoints")))
                    .singleElement()
                    .satisfies(node -> assertThat(Files.readString(Path.of("/proc/" + node.pid() + "/maps")))
                            .contains("asyncProfiler"));

            final List<Path> pages = new LoadFlames(SampleEnvironment.of("cpu", "17"), folder, "load", "", null)
                    .draw(profiler.record(ProfileEvent.CPU, 2, folder).get(0));

            assertThat(pages.get(0)).content().contains("COLD CODE");
        }
    }
}
