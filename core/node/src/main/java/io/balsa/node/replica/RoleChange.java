package io.balsa.node.replica;

import io.balsa.apply.ApplyAgent;
import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.Role;
import io.balsa.consensus.TransferResult;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.replica.members.AdminRequests;
import io.balsa.node.replica.requests.WaitingReads;
import io.balsa.node.status.NodeCounters;
import io.balsa.node.status.StageRecorder;

/**
 * Informs the parts of a node that the node's role or leader has changed.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class RoleChange {
    private final RaftStatus raft;
    private final WaitingReads reads;
    private final StageRecorder stageTimes;
    private final ApplyAgent apply;
    private final EgressRing egress;
    private final AdminRequests adminRequests;
    private final NodeCounters counters;

    RoleChange(
            final RaftStatus raft,
            final WaitingReads reads,
            final StageRecorder stageTimes,
            final ApplyAgent apply,
            final EgressRing egress,
            final AdminRequests adminRequests,
            final NodeCounters counters) {
        this.raft = raft;
        this.reads = reads;
        this.stageTimes = stageTimes;
        this.apply = apply;
        this.egress = egress;
        this.adminRequests = adminRequests;
        this.counters = counters;
    }

    /**
     * Handles a change.
     *
     * @param leaderId id of the leader, 0 if not known
     * @param commitIndex highest index known to be committed
     */
    void onRoleChange(final Role role, final long term, final int leaderId, final long commitIndex) {
        final boolean leading = role == Role.LEADER;
        if (leaderId == 0) {
            reads.refuseBeyond(commitIndex);
        }
        stageTimes.abandon();
        apply.respond(leading);
        egress.leaderChanged(leaderId, leading);
        adminRequests.onRoleChange();
        counters.onRoleChange(leading);
        if (role == Role.CANDIDATE && raft.campaignedByTransfer()) {
            NodeEvents.askedToLead(counters.nodeId(), term);
        }
        NodeEvents.roleChanged(counters.nodeId(), role, term, leaderId);
    }

    /** Handles the end of a transfer of leadership that this node started. */
    void onTransferEnded(final int targetId, final TransferResult result) {
        adminRequests.onTransferEnded(targetId, result);
        if (targetId != counters.nodeId()) {
            NodeEvents.transferEnded(counters.nodeId(), targetId, result);
        }
    }
}
