package io.balsa.kv.tools.cluster;

import io.balsa.client.ClientException;
import io.balsa.kv.tools.StoreUser;
import io.balsa.kv.tools.nodes.ClusterMembers;
import io.balsa.kv.tools.nodes.ClusterProcesses;
import io.balsa.kv.tools.nodes.ClusterSurvey;
import io.balsa.kv.tools.nodes.NodeProcess;
import io.balsa.tools.ClusterException;
import java.io.PrintStream;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * Adds a node to a cluster on this machine, while the cluster serves its clients.
 *
 * <p>The new node announces its address to the other nodes. Nodes with an older protocol version read addresses only from their settings.
 * If the cluster has a node with an older protocol version, all nodes are restarted, one at a time. If a call is interrupted, the next call
 * starts from the beginning and adds the same new node.
 *
 * <p>Threading: one owner; blocks.
 */
final class ClusterGrowth {
    private final Duration startTimeout;
    private final StoreUser user;
    private final PrintStream out;

    /**
     * @param startTimeout time limit for a node to answer, and for the cluster to elect a leader
     * @param user the user who adds the node
     */
    ClusterGrowth(final Duration startTimeout, final StoreUser user, final PrintStream out) {
        this.startTimeout = startTimeout;
        this.user = user;
        this.out = out;
    }

    /** Adds a full node or a witness. Also starts the cluster's nodes that are not running. */
    void grow(final ClusterProcesses before, final boolean isWitness) {
        before.start();
        final int leaderId = before.awaitLeader(startTimeout);
        // Check the user's rights before the folder is changed. To do so, request a leadership transfer to the node
        // that already is leader. That changes nothing, but it fails if the user may not add nodes.
        final ClusterMembers present = new ClusterMembers(before.clientAddresses(), before.clusterId(), user, out);
        present.lead(leaderId);
        if (isWitness && before.joiningId() == 0) {
            present.checkRoomForWitness();
        }
        // Ask the cluster for its highest node id, because members may have joined from other folders or machines.
        final ClusterSurvey survey = present.survey();
        final ClusterProcesses cluster = before.withJoining(survey.highestId() + 1, isWitness);
        final ClusterMembers members = new ClusterMembers(cluster.clientAddresses(), cluster.clusterId(), user, out);
        final int nodeId = cluster.joiningId();
        final NodeProcess newNode = cluster.node(nodeId);
        final String known = survey.addressOfOther(nodeId);
        if (known != null && !known.equals(newNode.member().clientAddress())) {
            cluster.without(nodeId);
            throw new ClusterException(
                    "another node has taken the id that an interrupted 'cluster add' had chosen: node=" + nodeId
                            + ", address=" + known + "; run this command again");
        }
        if (known != null || tryJoin(members, nodeId)) {
            restart(cluster, newNode);
            members.promote(nodeId, newNode.member().clientAddress());
        } else {
            for (final NodeProcess node : othersInOrder(cluster, leaderId)) {
                restart(cluster, node);
                members.awaitCaughtUp(node.member().clientAddress());
            }
            restart(cluster, newNode);
            members.add(nodeId);
        }
        cluster.withJoined();
    }

    private boolean tryJoin(final ClusterMembers members, final int nodeId) {
        try {
            members.join(nodeId, new SecureRandom().nextLong());
            return true;
        } catch (final ClientException e) {
            out.println("restarting the nodes so that they learn the new address: reason=" + e.getMessage());
            return false;
        }
    }

    private void restart(final ClusterProcesses cluster, final NodeProcess node) {
        cluster.restart(node.member().nodeId(), startTimeout);
        out.println("node " + node.member().nodeId() + " started: pid=" + node.pid());
    }

    /** Returns all nodes except the new one, in the order of their restart. The leader is last, because its restart interrupts clients. */
    private static List<NodeProcess> othersInOrder(final ClusterProcesses cluster, final int leaderId) {
        return cluster.nodes().stream()
                .filter(node -> node.member().nodeId() != cluster.joiningId())
                .sorted(Comparator.comparing(node -> node.member().nodeId() == leaderId))
                .toList();
    }
}
