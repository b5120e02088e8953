package io.balsa.node.replica.peers;

import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.membership.Membership;
import io.balsa.network.Transport;

/**
 * Tells what the other members of a group can do, from their connections and their reports.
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
        return transport.isConnected(peerId) && reports.hasHeardFrom(peerId);
    }

    /** Returns whether a peer is connected, and does not report that it is impaired. */
    public boolean isFit(final int peerId) {
        return isConnected(peerId) && !reports.isLagging(peerId);
    }

    /** See {@link PeerReports#askApplied}. */
    public CatchUp askApplied(final int peerId) {
        return reports.askApplied(peerId);
    }

    /** Returns whether a connected peer runs as a witness. */
    public boolean isWitness(final int peerId) {
        return reports.isWitness(peerId);
    }

    /** Returns the newest command version that this node can apply. */
    public int ownCommandVersion() {
        return reports.ownCommandVersion();
    }

    /**
     * Returns the newest command version that all members can apply.
     *
     * @param awaitsAll if false, a disconnected member counts with its last report, and a member that has never taken part does not count
     */
    public int commonCommandVersion(final int ownVersion, final boolean awaitsAll) {
        final Membership members = raft.membership();
        int newest = ownVersion;
        for (int slot = 0; slot < members.memberCount(); slot++) {
            final int memberId = members.memberAt(slot);
            if (memberId != nodeId && (awaitsAll || reports.hasTakenPart(memberId))) {
                final boolean isUnknown = awaitsAll && !transport.isConnected(memberId);
                newest = Math.min(newest, isUnknown ? 0 : reports.commandVersionOf(memberId));
            }
        }
        return newest;
    }

    /** Returns whether all members are connected with at least this version of the protocol, and no change of members is under way. */
    public boolean allSpeak(final int protocolVersion) {
        final Membership members = raft.membership();
        for (int slot = 0; slot < members.memberCount(); slot++) {
            final int memberId = members.memberAt(slot);
            if (memberId != nodeId && transport.version(memberId) < protocolVersion) {
                return false;
            }
        }
        return raft.unappliedMembershipIndex() == 0;
    }

    /** Returns whether a peer is known to lack the active command version. */
    public boolean isTooOld(final int peerId, final int activeCommandVersion) {
        return isConnected(peerId) && reports.commandVersionOf(peerId) < activeCommandVersion;
    }
}
