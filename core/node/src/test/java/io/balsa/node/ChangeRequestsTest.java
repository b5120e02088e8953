package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.ClusterChange;
import io.balsa.codec.sbe.client.ClusterOperation;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients change members and leader through the client ports of nodes in this process. */
@Slow
class ChangeRequestsTest {
    @TempDir
    private Path directory;

    private LocalCluster cluster;

    @BeforeEach
    void start() {
        cluster = new LocalCluster(
                directory,
                4,
                ThreadingMode.SHARED,
                config -> config.firstMembers(1, 2, 3).set(NodeSetting.SEGMENT_BYTES, 1 << 20));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private String change(final ClusterOperation operation, final int nodeId) {
        return ClusterChange.send(ClientConfig.of(cluster.clientAddresses()), operation, nodeId);
    }

    @Test
    void shouldReturnTheMembersWhenANodeJoinsLeadsAndIsRemoved() {
        assertThat(change(ClusterOperation.ADD_LEARNER, 4)).isEqualTo("voters=(1 2 3) learners=(4)");
        assertThat(change(ClusterOperation.ADD_VOTER, 4)).isEqualTo("voters=(1 2 3 4)");

        assertThat(change(ClusterOperation.LEAD, 4)).isEqualTo("voters=(1 2 3 4)");
        assertThat(cluster.leaderId()).isEqualTo(4);

        assertThat(change(ClusterOperation.REMOVE, 4)).isEqualTo("voters=(1 2 3)");
        assertThat(change(ClusterOperation.REMOVE, 4)).isEqualTo("voters=(1 2 3)");
    }

    @Thorough
    @Test
    void shouldKeepTheLeaderWhenItsRemovalIsRefused() {
        cluster.stop(3);

        // A node that refuses its own removal is still the leader. An election may come between the two calls.
        Spin.until(() -> {
            final int leaderId = cluster.leaderId();
            return leaderId != 0
                    && String.valueOf(catchThrowable(() -> change(ClusterOperation.REMOVE, leaderId)))
                            .contains("refused by node " + leaderId + ": reason=NOT_CONNECTED, neededId=3");
        });
    }

    @Thorough
    @Test
    void shouldReturnTheReasonWhenAChangeIsInvalid() {
        assertThatThrownBy(() -> change(ClusterOperation.LEAD, 4))
                .isInstanceOf(ClientException.class)
                .hasMessageContaining("reason=NOT_A_VOTER");
        assertThatThrownBy(() -> change(ClusterOperation.ADD_VOTER, 5))
                .isInstanceOf(ClientException.class)
                .hasMessageContaining("the address of the node that joins is unknown: nodeId=5");
        assertThatThrownBy(() -> change(ClusterOperation.NULL_VAL, 1))
                .isInstanceOf(ClientException.class)
                .hasMessageContaining("operation not known to this node: operation=255");
    }
}
