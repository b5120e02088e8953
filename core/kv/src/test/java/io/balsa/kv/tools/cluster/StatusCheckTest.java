package io.balsa.kv.tools.cluster;

import static io.balsa.kv.tools.cluster.ZonesCommandTest.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.ClusterChange;
import io.balsa.client.LeaderDiskFullException;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.kv.InProcessNodes;
import io.balsa.kv.KvDelete;
import io.balsa.kv.KvPut;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.KvTxn;
import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.protocol.KvHistory;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.NodeStatus;
import io.balsa.node.RaftNode;
import io.balsa.node.TestHosts;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the exit code of {@code scripts/cluster status}, with and without {@code --check}. */
@Slow
class StatusCheckTest {
    @TempDir
    private Path folder;

    @Test
    void shouldFailOnlyWithTheFlagWhenNodesAreDown() {
        try (InProcessNodes nodes = new InProcessNodes(folder, 11, 3)) {
            final String at = nodes.members().get(0).clientAddress();
            Spin.until(() -> cluster(at, "status --check").startsWith("0 "));

            nodes.node(3).close();
            assertUnhealthy(at, "status", "node 3 does not answer");
            nodes.node(2).close();
            Spin.until(() -> nodes.node(1).status().leaderId() == 0);
            assertUnhealthy(at, "status --json", "no leader");
        }
    }

    @Test
    void shouldCountASilentAddressOnlyIfAMemberHasIt() {
        try (InProcessNodes nodes = new InProcessNodes(folder, 11, 3)) {
            final String at = InProcessNodes.onFreePorts(1).get(0).clientAddress() + "," + nodes.clientAddresses();
            Spin.until(() -> cluster(at, "status --check").startsWith("0 "));

            nodes.node(3).close();

            assertUnhealthy(at, "status", "node 3 does not answer");
        }
    }

    @Thorough
    @Test
    void shouldFailWhenAllNodesAnswerButOneIsCutOffOrMissing() {
        try (InProcessNodes nodes = new InProcessNodes(folder, 11, 3)) {
            final String at = nodes.clientAddresses();
            assertThat(cluster(at, "lead 1")).startsWith("0 ");

            nodes.restartCutOff(3);
            assertUnhealthy(at, "status", "node 3 does not follow the leader");
            ClusterChange.join(ClientConfig.of(at), 0);
            assertUnhealthy(at, "status", "Node 4 is a member without an address");
        }
    }

    @Thorough
    @Test
    void shouldJudgeAllGroupsOrTheNamedOneWhenTheNodesAreHosts() {
        try (TestHosts hosts = new TestHosts(folder, 3, (hostId, groupId) -> new KvStateMachine(), same -> same)) {
            final String at = hosts.clientAddresses();
            hosts.create(IntStream.of(1), 1, 2, 3);
            hosts.create(IntStream.of(2, 3), 1, 2);
            Spin.until(() -> cluster(at, "status --check").startsWith("0 "));

            Spin.join(hosts.leader(3)
                    .changeMembership(MembershipChange.builder().addLearner(3).build()));
            hosts.stop(3);

            Spin.until(() -> cluster(at, "status --check --group 2").startsWith("0 "));
            assertUnhealthy(at, "status", "group 1");
            assertUnhealthy(at, "status --group 1", "host 3 does not answer");
            assertUnhealthy(at, "status --group 3", "host 3");
            assertThat(cluster(at, "status --check --group 9"))
                    .startsWith("1 ")
                    .contains("no host has the group: groupId=9");
        }
    }

    @Test
    void shouldFailWhileTheStoreOfANodeIsFull() {
        final KvStateMachine store = new KvStateMachine();
        final Member self = InProcessNodes.onFreePorts(1).get(0);
        final NodeConfig config = NodeConfig.builder()
                .clusterId(5)
                .nodeId(1)
                .members(self)
                .dataDirectory(folder)
                .set(NodeSetting.SEGMENT_BYTES, 4 << 20)
                .build();
        try (RaftNode node = RaftNode.launch(config, store);
                BalsaClient client = BalsaClient.of(node)) {
            assertFailsWhileFull(self.clientAddress(), store, client, node.status());
        }
    }

    @Thorough
    @Test
    void shouldFailWhileTheStoreOfAGroupIsFull() {
        final KvStateMachine store = new KvStateMachine();
        try (TestHosts hosts = new TestHosts(folder, 1, (hostId, groupId) -> store, same -> same)) {
            hosts.create(IntStream.of(1), 1);
            assertFailsWhileFull(
                    hosts.clientAddresses(),
                    store,
                    hosts.leader(1).client(),
                    hosts.leader(1).status());
        }
    }

    private static void assertFailsWhileFull(
            final String at, final KvStateMachine store, final BalsaClient client, final NodeStatus status) {
        store.room().limit(2 << 20);
        client.command(KvHistory.limit(HistoryLimits.EVERYTHING));
        assertThatThrownBy(() -> IntStream.range(0, 100)
                        .forEach(i -> client.command(KvTxn.create()
                                .then(KvPut.of(new byte[] {(byte) i}, new byte[60_000]))
                                .toCommand())))
                .isInstanceOf(LeaderDiskFullException.class);
        assertUnhealthy(at, "status", "its state is full");
        assertThat(status.rejectsWrites()).isTrue();

        client.command(KvTxn.create().then(KvDelete.of(KvRange.all())).toCommand());
        client.command(KvHistory.compact(store.revision()));

        assertThat(cluster(at, "status --check")).startsWith("0 ");
        assertThat(status.rejectsWrites()).isFalse();
        Spin.until(() -> store.usedBytes() < 1 << 18);
    }

    private static void assertUnhealthy(final String at, final String line, final String problem) {
        assertThat(cluster(at, line)).startsWith("0 ");
        assertThat(cluster(at, line + " --check")).startsWith("1 ").contains("not healthy", problem);
    }
}
