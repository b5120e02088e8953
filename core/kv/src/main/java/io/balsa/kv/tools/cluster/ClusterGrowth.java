package io.balsa.kv.tools.cluster;

import io.balsa.kv.tools.StoreUser;
import io.balsa.kv.tools.nodes.ClusterMembers;
import io.balsa.kv.tools.nodes.ClusterProcesses;
import io.balsa.kv.tools.nodes.ClusterSurvey;
import io.balsa.kv.tools.nodes.NodeProcess;
import io.balsa.tools.ClusterException;
import java.io.PrintStream;
import java.security.SecureRandom;
import java.time.Duration;

/**
 * Adds a node to a cluster on this machine, while the cluster serves its clients.
 *
 * <p>The new node announces its address to the other nodes. If a call is interrupted, the next call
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
        if (known == null) {
            members.join(nodeId, new SecureRandom().nextLong());
        }
        cluster.restart(nodeId, startTimeout);
        out.println("node " + nodeId + " started: pid=" + newNode.pid());
        members.promote(nodeId, newNode.member().clientAddress());
        cluster.withJoined();
    }
}
