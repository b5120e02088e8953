package io.balsa.kv.tools;

import io.balsa.client.StatusReport;
import io.balsa.node.NodeSetting;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;

/**
 * Sets {@link NodeSetting#LEADER_PREFERRED} on all nodes of a cluster on this machine.
 *
 * <p>A node reads its settings only when it starts. So the running nodes are restarted one at a time, and the others serve the clients meanwhile.
 *
 * <p>Threading: one owner; blocks.
 *
 * @param startTimeout time limit for a node to answer, and for the cluster to elect a leader
 */
record ClusterPreference(Duration startTimeout, UserOption user, PrintStream out) {
    private static final int NO_NODE = 0;

    /** @param nodeId the node that should be leader, 0 for none */
    void prefer(final ClusterProcesses before, final int nodeId) {
        if (nodeId != NO_NODE && before.node(nodeId).isWitness()) {
            throw new IllegalArgumentException("a witness never leads: node=" + nodeId + "; choose a full node");
        }
        final List<NodeProcess> running = before.nodes().stream()
                .filter(node -> node.isRunning() && node.member().nodeId() != before.joiningId())
                .toList();
        final int leaderId = running.isEmpty() ? NO_NODE : before.awaitLeader(startTimeout);
        final ClusterProcesses cluster = before.withProfile(preferring(before.profile(), nodeId));
        final ClusterMembers members = new ClusterMembers(cluster.clientAddresses(), cluster.clusterId(), user, out);
        // The leader is last, because its restart interrupts clients.
        running.stream()
                .map(NodeProcess::member)
                .sorted(Comparator.comparing(member -> member.nodeId() == leaderId))
                .forEach(member -> {
                    final NodeProcess node = cluster.restart(member.nodeId(), startTimeout);
                    out.println("node " + member.nodeId() + " restarted: pid=" + node.pid());
                    members.awaitCaughtUp(member.clientAddress());
                });
        out.println(
                nodeId == NO_NODE
                        ? "no node is preferred"
                        : "node " + nodeId + " is preferred: it leads some seconds after it has caught up");
        if (!running.isEmpty()) {
            reportOtherMembers(cluster, members.survey(), nodeId);
        }
    }

    /** Only the leader acts on the setting. So a member without it would keep the leadership. */
    private void reportOtherMembers(final ClusterProcesses cluster, final ClusterSurvey survey, final int preferredId) {
        for (final StatusReport report : survey.reports()) {
            if (cluster.nodes().stream().noneMatch(node -> node.member().nodeId() == report.nodeId())) {
                out.println("node " + report.nodeId() + " is not in this folder and was not changed; set "
                        + NodeSetting.LEADER_PREFERRED.key() + "=" + preferredId + " there, and restart it");
            }
        }
    }

    /** Without a preferred node, the setting is removed, because the first release does not know it. */
    private static NodeProfile preferring(final NodeProfile profile, final int nodeId) {
        final Properties settings = new Properties();
        settings.putAll(profile.nodeProperties());
        settings.compute(
                NodeSetting.LEADER_PREFERRED.key(), (key, old) -> nodeId == NO_NODE ? null : Integer.toString(nodeId));
        return new NodeProfile(profile.jvmArguments(), settings);
    }
}
