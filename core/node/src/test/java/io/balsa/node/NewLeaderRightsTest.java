package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ResponseStatus;
import io.balsa.codec.sbe.client.ClusterOperation;
import io.balsa.testing.Slow;
import org.junit.jupiter.api.Test;

/** After a restart, a leader can commit before it has applied the command that protects the cluster. */
@Slow
class NewLeaderRightsTest {
    private static final int EARLIER_ENTRIES = 50;
    private static final byte[] STRANGER = {};

    @Test
    void shouldChangeNoMembersBeforeTheLogIsApplied() {
        try (SteppedCluster cluster = new SteppedCluster(config -> config.set(NodeSetting.APPLY_BATCH, 1))) {
            for (int i = 0; i < EARLIER_ENTRIES; i++) {
                cluster.open();
            }
            cluster.write();
            for (int nodeId = 1; nodeId <= SteppedCluster.SIZE; nodeId++) {
                cluster.stop(nodeId);
                cluster.start(nodeId, config -> {});
            }
            cluster.await(() -> cluster.node(1).status().leaderId() != 0);
            final int leaderId = cluster.node(1).status().leaderId();
            final NodeStatus status = cluster.node(leaderId).status();
            cluster.await(() -> status.commitIndex() == status.lastIndex());

            assertThat(cluster.change(leaderId, ClusterOperation.REMOVE, STRANGER))
                    .isEqualTo(ResponseStatus.CHANGE_DELAYED);
            cluster.assertAlike();
            assertThat(cluster.change(leaderId, ClusterOperation.REMOVE, STRANGER))
                    .isEqualTo(ResponseStatus.CHANGE_REFUSED);
        }
    }
}
