package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The state machine throws when it is asked for a snapshot. Every node asks for a snapshot, and asks again after each restart. */
@Thorough
class FailedSnapshotTest {
    @Test
    void shouldContinueWithoutTheSnapshot(@TempDir final Path directory) {
        final NodeConfig config = SmallNode.config()
                .clusterId(7)
                .nodeId(1)
                .members(LocalCluster.membersOnFreePorts(1))
                .dataDirectory(directory)
                .set(NodeSetting.SNAPSHOT_ENTRIES, 5)
                .build();
        try (RaftNode node = RaftNode.launch(config, new Unwritable())) {
            Spin.until(() -> {
                node.submit(new byte[0]).join();
                return node.status().failedSnapshotIndex() > 0;
            });

            assertThat(node.submit(new byte[0]).join()).isEmpty();
            assertThat(node.failure()).isNull();
        }
    }

    private static final class Unwritable implements StateMachine {
        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {}

        @Override
        public void query(
                final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {}

        @Override
        public StateSnapshot beginSnapshot() {
            throw new IllegalStateException("planted");
        }

        @Override
        public void close() {}
    }
}
