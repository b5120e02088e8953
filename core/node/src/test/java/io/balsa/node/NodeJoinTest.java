package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.disk.StorageException;
import io.balsa.example.ReplicatedCounter;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** New nodes join a cluster that already has data. */
@Thorough
class NodeJoinTest {
    private final Member[] members = LocalCluster.membersOnFreePorts(3);

    @TempDir
    private Path directory;

    private NodeConfig.Builder config(final int nodeId) {
        return NodeConfig.builder()
                .clusterId(7)
                .nodeId(nodeId)
                .members(members)
                .dataDirectory(directory.resolve("node-" + nodeId))
                .set(NodeSetting.SEGMENT_BYTES, 1 << 20);
    }

    private static RaftNode launch(final NodeConfig.Builder config) {
        return RaftNode.launch(config.build(), new ReplicatedCounter());
    }

    /**
     * Two new nodes are a majority of three. They would elect one of themselves, and the data that only node 1 had acknowledged would be
     * lost.
     */
    @Test
    void shouldNotStartWhenNewMembersAreListedAsFirstMembers() {
        ReplicatedCounter.add(members[0], directory.resolve("node-1"), 5);

        assertThatThrownBy(() -> launch(config(1)).close())
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("set first.members=1 ");
    }

    @Test
    void shouldKeepAcknowledgedDataWhenAClusterOfOneGrowsToThree() {
        ReplicatedCounter.add(members[0], directory.resolve("node-1"), 5);

        try (RaftNode first = launch(config(1).firstMembers(1));
                RaftNode second = launch(config(2).firstMembers(1));
                RaftNode third = launch(config(3).firstMembers(1))) {
            assertThat(sum(first)).isEqualTo(5);
            Spin.join(first.changeMembership(MembershipChange.of(Operation.ADD_VOTER, 2)));
            Spin.join(first.changeMembership(MembershipChange.of(Operation.ADD_VOTER, 3)));
            CloseHelper.close(first);

            assertThat(sum(second, third)).isEqualTo(5);
        }
    }

    private static long sum(final RaftNode... nodes) {
        final StringBuilder addresses = new StringBuilder();
        for (final RaftNode node : nodes) {
            addresses
                    .append(addresses.isEmpty() ? "" : ",")
                    .append(node.config().self().clientAddress());
        }
        try (BalsaClient client = BalsaClient.connect(ClientConfig.of(addresses.toString()))) {
            return ByteBuffer.wrap(client.query(new byte[0]))
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .getLong();
        }
    }
}
