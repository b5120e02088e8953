package io.balsa.node.replica.members;

import io.balsa.codec.ClientFrame;
import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.membership.Membership;
import io.balsa.node.replica.members.Addresses.Known;
import io.balsa.node.settings.ReplicaConfig;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Decides the id and the settings of a node that joins. The node is not running yet. It announces its address when it starts.
 *
 * <p>Two nodes must never get the same id, because that id could then vote twice in a term. So the leader must propose the new learner
 * directly after {@link #chooseId}. The leader must not return the id before this proposal is committed. The core accepts the proposal only
 * if no other membership change is pending.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class Newcomers {
    private final ReplicaConfig config;
    private final RaftStatus raft;
    private final Addresses addresses;

    Newcomers(final ReplicaConfig config, final RaftStatus raft, final Addresses addresses) {
        this.config = config;
        this.raft = raft;
        this.addresses = addresses;
    }

    /**
     * Returns the id for a new node.
     *
     * @param wantedId the requested id, or 0 to get an id that was never used, as far as this node knows
     * @param requestId a repeated request gets the same id again; 0 for none
     * @throws IllegalArgumentException if the id is in use, or no node can join this cluster; the message says what to do
     */
    int chooseId(final int wantedId, final long requestId) {
        if (addresses.hasGroups()) {
            throw new IllegalArgumentException(
                    "one group cannot choose the id of a new host, because another group could choose the same;"
                            + " start the new host with an unused node.id, the running hosts in members, and advertise");
        }
        members().forEach(this::checkCanWelcome);
        final Membership membership = raft.membership();
        final int highestId = Math.max(
                addresses.highestId(),
                IntStream.concat(IntStream.of(config.firstMemberIds()), IntStream.of(membership.members()))
                        .max()
                        .orElse(0));
        final int knownId = wantedId != 0 ? wantedId : addresses.reservedBy(requestId);
        final int nodeId = knownId != 0 ? knownId : highestId + 1;
        if (nodeId < 1) {
            throw new IllegalArgumentException(
                    "invalid id for a new node: nodeId=" + nodeId + "; choose an unused id of 1 or higher");
        }
        // Accept an id that belongs to a learner with no address. An earlier attempt of this request may have added
        // that learner, and the answer to that attempt may have been lost.
        if (membership.isVoter(nodeId) || members().stream().anyMatch(member -> member.nodeId() == nodeId)) {
            throw new IllegalArgumentException("this id belongs to a member: nodeId=" + nodeId + ", " + membership
                    + "; choose another id, or remove that member first");
        }
        if (settingsOf(nodeId).getBytes(StandardCharsets.UTF_8).length > ClientFrame.MAX_TEXT_LENGTH) {
            throw new IllegalArgumentException("the addresses of the members do not fit into one reply: maxBytes="
                    + ClientFrame.MAX_TEXT_LENGTH
                    + "; write the new node's settings file yourself, start the node,"
                    + " and then run 'balsa cluster add I --at ADDRESSES'");
        }
        return nodeId;
    }

    private void checkCanWelcome(final Known member) {
        if (member.isWildcard()) {
            throw new IllegalArgumentException(
                    "a new node would not be able to connect to the wildcard address of a member: member="
                            + member.text() + "; set 'advertise' and 'bind' for that member, and restart it");
        }
    }

    /** Records that an id is in use. Called after the learner with this id was added. Returns the settings of the new node. */
    String onAdded(final int nodeId, final long requestId) {
        addresses.reserve(nodeId, requestId);
        return settingsOf(nodeId);
    }

    /** Returns the settings with which a new node finds the cluster, in the form of a properties file. */
    private String settingsOf(final int nodeId) {
        return "cluster.id=" + config.clusterId() + "\nnode.id=" + nodeId + "\nmembers="
                + members().stream()
                        .filter(member -> member.nodeId() != nodeId)
                        .map(Known::text)
                        .collect(Collectors.joining(","))
                + "\nfirst.members="
                + config.firstMembers().stream().map(String::valueOf).collect(Collectors.joining(",")) + "\n";
    }

    private List<Known> members() {
        return addresses.known().stream()
                .filter(member -> raft.membership().contains(member.nodeId()))
                .toList();
    }
}
