package io.balsa.bench.peers.balsa;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.FreePorts;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftNode;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KeyedMachinesTest {
    @Test
    @Thorough
    void shouldCountForEachKeyAcrossASnapshot(@TempDir final Path folder) {
        final List<Integer> ports = FreePorts.find(27_700, 2);
        final NodeConfig config = NodeConfig.builder()
                .clusterId(1)
                .nodeId(1)
                .members(new Member(1, "127.0.0.1", ports.get(0), ports.get(1)))
                .set(NodeSetting.SEGMENT_BYTES, 1 << 20)
                .set(NodeSetting.SNAPSHOT_ENTRIES, 10)
                .dataDirectory(folder)
                .build();
        try (RaftNode node = RaftNode.launch(config, new KeyedMachines())) {
            for (int i = 0; i < 30; i++) {
                assertThat(count(node, i % 3)).isEqualTo(i / 3 + 1);
            }
            Spin.until(() -> node.status().snapshotIndex() > 0);
        }

        try (RaftNode node = RaftNode.launch(config, new KeyedMachines())) {
            assertThat(List.of(count(node, 0), count(node, 2), count(node, 3))).containsExactly(11L, 11L, 1L);
        }
    }

    private static long count(final RaftNode node, final int key) {
        final UnsafeBuffer command = new UnsafeBuffer(new byte[16]);
        command.putInt(KeyedMachines.KEY_OFFSET, key);
        return new UnsafeBuffer(Spin.join(node.submit(command.byteArray()))).getLong(Long.BYTES);
    }
}
