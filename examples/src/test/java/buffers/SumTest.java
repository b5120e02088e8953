package buffers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.balsa.client.ClientConfig;
import io.balsa.client.FreePorts;
import io.balsa.client.SnapshotRequest;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeStatus;
import io.balsa.node.RaftNode;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class SumTest {
    private final List<Integer> ports = FreePorts.find(22_600, 2);
    private final Member self = new Member(1, "127.0.0.1", ports.get(0), ports.get(1));

    @TempDir
    private Path data;

    /** The first commands load classes, and the node's periodic work on files allocates. So one clean round is the proof. */
    @Test
    void shouldAllocateNothingInTheClientOrTheNode() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (RaftNode node = launch();
                SumClient client = new SumClient(ClientConfig.of(node))) {
            final NodeStatus status = node.status();

            Spin.poll(() -> {
                final long ofNode = status.allocatedBytes();
                final long ofClient = threads.getCurrentThreadAllocatedBytes();
                client.add(1, 10_000);
                return threads.getCurrentThreadAllocatedBytes() == ofClient && status.allocatedBytes() == ofNode;
            });

            assertTrue(status.allocatedBytes() > 0, "the counter works");
        }
    }

    @Test
    void shouldKeepTheSumInASnapshot() {
        for (final long expected : new long[] {15_000, 30_000}) {
            try (RaftNode node = launch();
                    SumClient client = new SumClient(ClientConfig.of(node))) {
                assertEquals(expected, client.add(3, 5_000));
                final long index = SnapshotRequest.send(ClientConfig.of(node)).index();
                Spin.poll(() -> node.status().snapshotIndex() >= index);
            }
        }
    }

    private RaftNode launch() {
        return RaftNode.launch(
                NodeConfig.builder()
                        .clusterId(7)
                        .nodeId(1)
                        .members(self)
                        .dataDirectory(data)
                        .build(),
                new Sum());
    }
}
