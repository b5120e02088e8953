package io.balsa.kv.tools.cluster;

import static io.balsa.kv.tools.cluster.ZonesCommandTest.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClusterChange;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.kv.InProcessNodes;
import io.balsa.kv.KvStateMachine;
import io.balsa.node.TestHosts;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the exit code of {@code scripts/cluster status}, with and without {@code --check}. */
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

    private static void assertUnhealthy(final String at, final String line, final String problem) {
        assertThat(cluster(at, line)).startsWith("0 ");
        assertThat(cluster(at, line + " --check")).startsWith("1 ").contains("not healthy", problem);
    }
}
