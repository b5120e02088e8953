package io.balsa.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.FreePorts;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftNode;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.Slow;
import io.balsa.tools.ClusterException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The load consists of commands of the key-value store, which must reach no other service. */
@Slow
final class OtherServiceTest implements StateMachine {
    private final AtomicInteger commands = new AtomicInteger();
    private volatile boolean rejectsQueries;

    @Test
    void shouldRefuseToMeasure(@TempDir final Path folder) {
        final List<Integer> ports = FreePorts.find(27_600, 2);
        final NodeConfig config = NodeConfig.builder()
                .clusterId(1)
                .nodeId(1)
                .members(new Member(1, "127.0.0.1", ports.get(0), ports.get(1)))
                .set(NodeSetting.SEGMENT_BYTES, 1 << 20)
                .dataDirectory(folder)
                .build();
        try (RaftNode node = RaftNode.launch(config, this);
                RunningCluster cluster =
                        new RunningCluster(List.of(node.config().self().clientAddress()))) {
            cluster.start();
            for (final boolean rejects : List.of(false, true)) {
                rejectsQueries = rejects;
                assertThatThrownBy(cluster::checkStore)
                        .isInstanceOf(ClusterException.class)
                        .hasMessageContaining("does not run the key-value store");
            }
        }
        assertThat(commands).hasValue(0);
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        commands.incrementAndGet();
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        if (rejectsQueries) {
            throw new CommandRejectedException("unknown query");
        }
        response.buffer().putBytes(0, query, offset, length);
        response.length(length);
    }

    @Override
    public void close() {}
}
