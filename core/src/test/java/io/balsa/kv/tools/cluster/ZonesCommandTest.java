package io.balsa.kv.tools.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.InProcessNodes;
import io.balsa.node.NodeSetting;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Tests {@code scripts/cluster zones} with nodes in this process. */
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
    @Test
    void shouldRejectTheRuleWhenTheNodesHaveNoZones() {
        try (InProcessNodes nodes = new InProcessNodes(folder, 11, 1)) {
            assertThat(cluster(nodes, "zones require")).startsWith("1 ").contains("1=none");
            assertThat(cluster(nodes, "zones demand")).startsWith("2 ").contains("write require or lift");
        }
    }

    /** Returns the exit code, and all that the command has printed. */
    private static String cluster(final InProcessNodes nodes, final String line) {
        final ByteArrayOutputStream printed = new ByteArrayOutputStream();
        final CommandLine commandLine = ClusterProgram.commandLine(new PrintStream(printed, true, UTF_8));
        commandLine.setErr(new PrintWriter(printed, true, UTF_8));
        final int code = commandLine.execute((line + " --at " + nodes.clientAddresses()).split(" ", -1));
        return code + " " + printed.toString(UTF_8);
    }
}
