package io.balsa.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.load.WorkloadPort;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.Profile;
import io.balsa.kv.KvClient;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ServiceHostTest {
    private static final int GROUPS = 3;

    @Test
    @Thorough
    void shouldSendTheLoadToEachGroup(@TempDir final Path folder) throws Exception {
        final BenchSettings settings = BenchSettings.of(Map.of("cluster.nodes", "1", "cluster.groups", "" + GROUPS));
        final ClusterSpec spec = ClusterSpec.of(new Profile("test", settings, NodeProfile.ofDefaults()));
        try (ProcessCluster cluster = ProcessCluster.create(folder, folder, spec)) {
            cluster.start();
            final List<String> failures = new ArrayList<>();

            try (WorkloadPort port = WorkloadPort.open(cluster.clientConfig(), settings)) {
                port.awaitConnected(Spin.LIMIT);
                for (int tag = 0; tag < GROUPS; tag++) {
                    assertThat(port.offer(tag)).isTrue();
                }
                Spin.stepUntil(
                        () -> port.poll((tag, failure) -> failures.add(failure), 1_000_000),
                        () -> failures.size() >= GROUPS);
            }

            assertThat(failures).containsOnlyNulls();
            for (int groupId = 0; groupId < GROUPS; groupId++) {
                try (KvClient client =
                        KvClient.connect(cluster.clientConfig().group(groupId).build())) {
                    final List<String> keys = new ArrayList<>();
                    client.scanAll(new byte[0], 0, false, entry -> keys.add(entry.keyText()));
                    assertThat(keys).hasSize(1);
                }
            }
        }
    }
}
