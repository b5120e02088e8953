package io.balsa.kv.tools.cluster;

import io.balsa.client.StatusReport;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.kv.tools.StoreUser;
import io.balsa.kv.tools.nodes.ClusterMembers;
import io.balsa.kv.tools.nodes.ClusterProcesses;
import io.balsa.kv.tools.nodes.ClusterSurvey;
import io.balsa.kv.tools.nodes.NodeProcess;
import io.balsa.node.NodeConfig;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * Sets the {@linkplain NodeConfig#preferredLeaders preferred leaders} on all nodes of a cluster on this machine.
 *
 * <p>A node reads its settings only when it starts. So the running nodes are restarted one at a time, and the other nodes serve the clients
 * meanwhile.
 *
 * <p>Threading: one owner; blocks.
 *
 * @param startTimeout time limit for a node to answer, and for the cluster to elect a leader
 */
record ClusterPreference(Duration startTimeout, StoreUser user, PrintStream out) {
    private static final String KEY = "leader.preferred";
    private static final int NO_NODE = 0;

    /** @param nodeIds the nodes that should lead, the highest priority first; a single 0 means no preferred node */
    void prefer(final ClusterProcesses before, final List<Integer> nodeIds) {
        final String value = nodeIds.equals(List.of(NO_NODE)) ? "" : checkedValue(before, nodeIds);
        final List<NodeProcess> running = before.nodes().stream()
                .filter(node -> node.isRunning() && node.member().nodeId() != before.joiningId())
                .toList();
        final int leaderId = running.isEmpty() ? NO_NODE : before.awaitLeader(startTimeout);
        final ClusterProcesses cluster = before.withProfile(preferring(before.profile(), value));
        final ClusterMembers members = new ClusterMembers(cluster.clientAddresses(), cluster.clusterId(), user, out);
        // Restart the leader last, because its restart interrupts clients.
        running.stream()
                .map(NodeProcess::member)
                .sorted(Comparator.comparing(member -> member.nodeId() == leaderId))
                .forEach(member -> {
                    final NodeProcess node = cluster.restart(member.nodeId(), startTimeout);
                    out.println("node " + member.nodeId() + " restarted: pid=" + node.pid());
                    members.awaitCaughtUp(member.clientAddress());
                });
        out.println(
                value.isEmpty()
                        ? "no node is preferred"
                        : "preferred leaders: " + value + "; the first of them that is running and has caught"
                                + " up becomes leader within seconds");
        if (!running.isEmpty()) {
            reportOtherMembers(cluster, members.survey(), value);
        }
    }

    private static String checkedValue(final ClusterProcesses cluster, final List<Integer> nodeIds) {
        for (final int nodeId : nodeIds) {
            if (cluster.node(nodeId).isWitness()) {
                throw new IllegalArgumentException("a witness never leads: node=" + nodeId + "; choose a full node");
            }
        }
        // This call only validates the list: the builder throws an exception if the list is not a valid node setting.
        NodeConfig.builder()
                .preferredLeaders(nodeIds.stream().mapToInt(Integer::intValue).toArray());
        return nodeIds.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    /**
     * Prints a note for each member outside this folder. Such a member does not get the new list of preferred leaders. If it becomes
     * leader, it does not transfer leadership to a preferred node.
     */
    private void reportOtherMembers(final ClusterProcesses cluster, final ClusterSurvey survey, final String value) {
        for (final StatusReport report : survey.reports()) {
            if (cluster.nodes().stream().noneMatch(node -> node.member().nodeId() == report.nodeId())) {
                out.println("node " + report.nodeId() + " is not in this folder and was not changed; set " + KEY + "="
                        + value + " there, and restart it");
            }
        }
    }

    /**
     * Returns the profile with these preferred leaders. If there are none, removes the setting.
     */
    private static NodeProfile preferring(final NodeProfile profile, final String value) {
        final Properties settings = new Properties();
        settings.putAll(profile.nodeProperties());
        settings.compute(KEY, (key, old) -> value.isEmpty() ? null : value);
        return new NodeProfile(profile.jvmArguments(), settings);
    }
}
