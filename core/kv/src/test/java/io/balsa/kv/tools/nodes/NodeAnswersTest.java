package io.balsa.kv.tools.nodes;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.KvServer;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.rig.Ports;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Thorough
class NodeAnswersTest {
    @Test
    void shouldNameEachNodeWithItsAnswerWhenThereIsNoLeader(@TempDir final Path folder) {
        final Properties settings = new Properties();
        settings.setProperty("segment.bytes", "1m");
        final String parent =
                "-D" + KvServer.PARENT_PROPERTY + "=" + ProcessHandle.current().pid();
        final NodeProfile profile = new NodeProfile(List.of("-XX:TieredStopAtLevel=1", "-Xmx128m", parent), settings);
        try (ClusterProcesses cluster = ClusterProcesses.create(folder, 2, Ports.free(), profile)) {
            final NodeProcess node = cluster.node(2);
            node.start();
            Spin.until(() -> new NodeAnswers(cluster.clusterId()).status(node).isPresent());

            assertThatThrownBy(() -> cluster.awaitLeader(Duration.ZERO))
                    .hasMessageContaining("nodes running=1 of 2")
                    .hasMessageContaining("answers=[node 2 at " + node.member().clientAddress() + ": ");
        }
    }
}
