package io.balsa.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.ProfileException;
import io.balsa.client.ClientConfig;
import io.balsa.client.FreePorts;
import io.balsa.kv.KvStateMachine;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftHost;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends a load to a host that accepts far fewer connections than it has groups. */
@Slow
class HostsClientTest implements CommandPort.AnswerHandler {
    private static final int GROUPS = 20;
    private static final int OUTSTANDING = 100;
    private static final int OPERATIONS = 5_000;

    private RaftHost host;
    private String address;
    private long answered;

    @BeforeEach
    void launch(@TempDir final Path directory) {
        final List<Integer> ports = FreePorts.find(23_600, 2);
        final Member self = new Member(1, "127.0.0.1", ports.get(0), ports.get(1));
        address = self.clientAddress();
        host = RaftHost.launch(
                NodeConfig.builder()
                        .clusterId(7)
                        .nodeId(1)
                        .members(self)
                        .dataDirectory(directory)
                        .set(NodeSetting.MAX_CONNECTIONS, 8)
                        .build(),
                _ -> new KvStateMachine());
        IntStream.range(0, GROUPS)
                .mapToObj(groupId -> host.create(groupId, 1))
                .toList()
                .forEach(Spin::join);
    }

    @AfterEach
    void close() {
        host.close();
    }

    /** More sessions than groups need further clients, of which the last uses only some groups. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2 * GROUPS + 3})
    void shouldShareConnectionsAndAllocateNothingForARequest(final int sessions) throws ProfileException {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (WorkloadPort port = open(GROUPS, sessions)) {
            port.awaitConnected(Spin.LIMIT);
            send(port);
            final long beforeBytes = threads.getCurrentThreadAllocatedBytes();

            send(port);

            // The smallest object has 16 bytes. The pools may still grow a little.
            assertThat((threads.getCurrentThreadAllocatedBytes() - beforeBytes) / OPERATIONS)
                    .isLessThan(8);
        }
    }

    @Test
    void shouldSayWhatIsMissingWhenAGroupDoesNotExist() throws ProfileException {
        try (WorkloadPort port = open(GROUPS + 1, 1)) {
            assertThatThrownBy(() -> port.awaitConnected(Duration.ofMillis(200)))
                    .hasMessageContaining("each group must exist and have a leader: groups=21");
        }
    }

    private WorkloadPort open(final int groups, final int sessions) throws ProfileException {
        return WorkloadPort.open(
                ClientConfig.builder().members(address),
                BenchSettings.of(Map.of("cluster.groups", "" + groups, "workload.clients", "" + sessions)));
    }

    private void send(final WorkloadPort port) {
        answered = 0;
        for (long sent = 0; answered < OPERATIONS; ) {
            while (sent < Math.min(OPERATIONS, answered + OUTSTANDING) && port.offer(sent)) {
                sent++;
            }
            port.poll(this, 1_000_000);
        }
    }

    @Override
    public void onAnswer(final long tag, final @Nullable String failure) {
        if (failure != null) {
            throw new AssertionError(failure);
        }
        answered++;
    }
}
