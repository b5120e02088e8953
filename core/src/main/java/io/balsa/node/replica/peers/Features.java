package io.balsa.node.replica.peers;

import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.membership.Membership;
import io.balsa.network.Feature;
import io.balsa.network.ProtocolVersions;
import io.balsa.network.Transport;

/**
 * Decides what a group may use, given the releases of its members. {@link Feature} has the table.
 *
 * <p>Only the current connections count. An earlier report may be outdated, because a member may have been downgraded since then.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class Features {
    private final int nodeId;
    private final RaftStatus raft;
    private final PeerReports reports;
    private final Transport transport;

    public Features(final int nodeId, final RaftStatus raft, final PeerReports reports, final Transport transport) {
        this.transport = transport;
        this.nodeId = nodeId;
        this.raft = raft;
        this.reports = reports;
    }

    /** Returns whether a peer is connected and has sent its first message, which contains its newest command version. */
    public boolean isConnected(final int peerId) {
        return transport.version(peerId) != ProtocolVersions.NONE && reports.hasHeardFrom(peerId);
    }

    /** Returns whether a peer is connected, and does not report that it is impaired. */
    public boolean isFit(final int peerId) {
        return isConnected(peerId) && !reports.isLagging(peerId);
    }

    /** See {@link PeerReports#askApplied}. */
    public CatchUp askApplied(final int peerId) {
        return isBlockedBy(peerId, Feature.APPLY_REPORTS) ? CatchUp.UNKNOWN : reports.askApplied(peerId);
    }

    /** Returns whether a connected peer runs as a witness. */
    public boolean isWitness(final int peerId) {
        return reports.isWitness(peerId);
    }

    /** Returns the newest command version that this node can apply. */
    public int ownCommandVersion() {
        return reports.ownCommandVersion();
    }

    /** Returns whether no other member keeps a feature off. */
    public boolean isAllowed(final Feature feature) {
        return blockerMask(feature, raft.membership()) == 0;
    }

    /** Returns whether a peer keeps a feature off. */
    public boolean isBlockedBy(final int peerId, final Feature feature) {
        return peerId != nodeId && feature.isBlockedBy(transport.version(peerId));
    }

    /** Returns one bit for the slot of each other member that keeps a feature off. */
    public long blockerMask(final Feature feature, final Membership members) {
        long mask = 0;
        for (int slot = 0; slot < members.memberCount(); slot++) {
            mask |= isBlockedBy(members.memberAt(slot), feature) ? 1L << slot : 0;
        }
        return mask;
    }

    /**
     * Returns the newest command version that all members can apply. These versions belong to the service, so no table lists them.
     *
     * @param awaitsAll if false, a disconnected member counts with its last report, and a member that has never taken part does not count
     */
    public int commonCommandVersion(final int ownVersion, final boolean awaitsAll) {
        final Membership members = raft.membership();
        int newest = !awaitsAll || isAllowed(Feature.COMMAND_VERSIONS) ? ownVersion : 0;
        for (int slot = 0; slot < members.memberCount(); slot++) {
            if (members.memberAt(slot) != nodeId && (awaitsAll || reports.hasTakenPart(members.memberAt(slot)))) {
                newest = Math.min(newest, reports.commandVersionOf(members.memberAt(slot)));
            }
        }
        return newest;
    }

    /** Returns whether a peer is known to lack something that the group already uses. */
    public boolean isTooOld(final int peerId, final int activeCommandVersion) {
        final Membership members = raft.membership();
        return isConnected(peerId)
                && (reports.commandVersionOf(peerId) < activeCommandVersion
                        || (members.witnessMask() != 0 && isBlockedBy(peerId, Feature.WITNESSES))
                        || (members.needsTwoZones() && isBlockedBy(peerId, Feature.ZONES)));
    }
}
