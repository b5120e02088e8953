package io.balsa.kv.tools.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.InProcessNodes;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvRights;
import io.balsa.node.NodeSetting;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests {@code scripts/cluster zones} with nodes in this process. */
@Slow
class ZonesCommandTest {
    @TempDir
    private Path folder;

    @Test
    void shouldAcceptWritesWithoutAZoneAfterTheRuleIsLifted() {
        try (InProcessNodes nodes = new InProcessNodes(
                folder, 11, 3, (nodeId, config) -> config.set(NodeSetting.ZONE, nodeId == 3 ? 2 : 1))) {
            assertThat(cluster(nodes, "lead 1")).startsWith("0 ");
            // The leader rejects the rule until it knows the zones of all members.
            Spin.until(() -> cluster(nodes, "zones require").startsWith("0 commits need two zones: "));
            Spin.until(() -> nodes.node(1).status().membership().needsTwoZones());
            assertThat(cluster(nodes, "status")).contains("Commits need two zones: nodes by zone={1=[1, 2], 2=[3]}");
            nodes.node(3).close();

            assertThat(cluster(nodes, "zones lift")).startsWith("0 commits need only a majority: ");

            assertThat(cluster(nodes, "put city Lisbon")).startsWith("0 OK");
            assertThat(cluster(nodes, "zones require")).startsWith("1 ").contains("3=down");
        }
    }

    @Thorough
    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"same leader", "restart", "restart from a snapshot"})
    void shouldLiftTheRuleWithAPasswordWhenAZoneIsDown(final String event) {
        final int snapshotEntries = event.endsWith("snapshot") ? 1 : 100_000;
        try (InProcessNodes nodes = new InProcessNodes(
                folder,
                11,
                3,
                (nodeId, config) -> config.set(NodeSetting.ZONE, nodeId == 3 ? 2 : 1)
                        .set(NodeSetting.SNAPSHOT_ENTRIES, snapshotEntries))) {
            assertThat(cluster(nodes, "lead 1")).startsWith("0 ");
            Spin.until(() -> cluster(nodes, "zones require").startsWith("0 "));
            try (KvClient store = nodes.connect()) {
                store.users().putUser("admin", "strong", KvRights.ROOT);
                store.users().putUser("ann", "secret");
                store.users().enable();
            }
            final long index = nodes.node(1).status().commitIndex();
            Spin.until(() -> snapshotEntries > 1
                    || (cluster(nodes, "put a b --user admin:strong").startsWith("0 ")
                            && nodes.node(1).status().snapshotIndex() >= index
                            && nodes.node(2).status().snapshotIndex() >= index));
            nodes.node(3).close();
            if (event.startsWith("restart")) {
                nodes.restart(1, 2);
            }

            assertThat(cluster(nodes, "zones lift --user admin:strong")).startsWith("0 commits need only a majority: ");

            assertThat(cluster(nodes, "put city Lisbon --user admin:strong")).startsWith("0 OK");
            assertThat(cluster(nodes, "zones lift --user admin:weak"))
                    .startsWith("1 ")
                    .contains("the password is wrong");
            assertThat(cluster(nodes, "zones lift --user ann:secret"))
                    .startsWith("1 ")
                    .contains("role root");
        }
    }

    @Thorough
    @Test
    void shouldRejectTheRuleWhenTheNodesHaveNoZones() {
        try (InProcessNodes nodes = new InProcessNodes(folder, 11, 1)) {
            assertThat(cluster(nodes, "zones require")).startsWith("1 ").contains("1=none");
            assertThat(cluster(nodes, "zones demand")).startsWith("2 ").contains("write require or lift");
        }
    }

    /** Returns the exit code, and all that the command has printed. */
    private static String cluster(final InProcessNodes nodes, final String line) {
        return cluster(nodes.clientAddresses(), line);
    }

    static String cluster(final String addresses, final String line) {
        final ByteArrayOutputStream printed = new ByteArrayOutputStream();
        final CommandLine commandLine = ClusterProgram.commandLine(new PrintStream(printed, true, UTF_8));
        commandLine.setErr(new PrintWriter(printed, true, UTF_8));
        final int code = commandLine.execute((line + " --at " + addresses).split(" ", -1));
        return code + " " + printed.toString(UTF_8);
    }
}
