package io.balsa.network;

/**
 * The identity of a node. The node sends it to the other members.
 *
 * @param clusterId id of the cluster; nodes of different clusters reject each other
 * @param nodeId id of the node, at least 1 and unique in the cluster
 * @param incarnation random number, created with the node's data directory; it changes if the node restarts with
 *     another directory
 */
public record NodeIdentity(long clusterId, int nodeId, long incarnation) {
    /**
     * Checks the node id.
     *
     * @throws IllegalArgumentException if it is not positive
     */
    public NodeIdentity {
        if (nodeId < 1) {
            throw new IllegalArgumentException("node id out of range: nodeId=" + nodeId + "; node ids start at 1");
        }
    }
}
