package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientException;
import io.balsa.example.ReplicatedCounter;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.typed.TypedClient;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The state machine throws an exception for a command. The example in the README does so when its sum gets too large. */
@Slow
class FailedCommandTest {
    @Test
    void shouldReportTheErrorAndContinueEvenAfterARestart(@TempDir final Path directory) {
        final NodeConfig config = SmallNode.config()
                .clusterId(7)
                .nodeId(1)
                .members(LocalCluster.membersOnFreePorts(1))
                .dataDirectory(directory)
                .build();
        try (RaftNode node = RaftNode.launch(config, new ReplicatedCounter());
                TypedClient<Long, String, Long> client = clientOf(node)) {
            assertThat(client.command(5L)).isEqualTo(5);
            assertThatThrownBy(() -> client.command(Long.MAX_VALUE))
                    .isExactlyInstanceOf(ClientException.class)
                    .hasMessageContaining("the state machine threw an exception while applying the command");

            assertThat(client.command(1L)).isEqualTo(6);
            assertThat(node.failure()).isNull();
        }
        try (RaftNode node = RaftNode.launch(config, new ReplicatedCounter());
                TypedClient<Long, String, Long> client = clientOf(node)) {
            assertThat(client.command(2L)).isEqualTo(8);
            assertThat(node.failure()).isNull();
        }
    }

    private static TypedClient<Long, String, Long> clientOf(final RaftNode node) {
        return new TypedClient<>(BalsaClient.of(node), ReplicatedCounter.CODECS);
    }
}
