package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.example.ReplicatedCounter;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import java.nio.file.Path;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The state machine gets a query that it does not expect. */
@Slow
class FailedQueryTest {
    private final ReplicatedCounter counter = new ReplicatedCounter();

    /** Accepts only empty queries. */
    private final StateMachine strict = new StateMachine() {
        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            counter.apply(command, response);
        }

        @Override
        public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
            if (length > 0) {
                throw new IllegalArgumentException("unknown query: length=" + length);
            }
            counter.query(query, offset, length, response);
        }

        @Override
        public void close() {
            counter.close();
        }
    };

    @Test
    void shouldReportTheReasonAndContinue(@TempDir final Path directory) {
        final NodeConfig config = SmallNode.config()
                .clusterId(7)
                .nodeId(1)
                .members(LocalCluster.membersOnFreePorts(1))
                .dataDirectory(directory)
                .build();
        try (RaftNode node = RaftNode.launch(config, strict);
                BalsaClient client =
                        BalsaClient.connect(ClientConfig.of(config.self().clientAddress()))) {
            assertThatThrownBy(() -> client.query(new byte[3]))
                    .isInstanceOf(ClientException.class)
                    .hasMessageContaining("query failed")
                    .hasMessageContaining("unknown query: length=3");

            assertThat(client.query(new byte[0])).hasSize(Long.BYTES);
            assertThat(node.failure()).isNull();
        }
    }
}
