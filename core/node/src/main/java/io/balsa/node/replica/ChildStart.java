package io.balsa.node.replica;

import io.balsa.apply.ApplyAgent;
import io.balsa.consensus.Raft;
import io.balsa.consensus.membership.Membership;
import io.balsa.log.directory.LogOrigin;
import io.balsa.node.replica.peers.Descent;
import io.balsa.node.replica.peers.Invitation;
import io.balsa.node.replica.peers.ReplicaLinks;
import io.balsa.node.replica.turn.Part;
import io.balsa.node.snapshot.LocalReplica;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Begins the first election of the child of a split. In any group, it invites the members that lack the state.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class ChildStart implements Part {
    private final Raft raft;
    private final LogOrigin origin;
    private final ApplyAgent apply;
    private final ReplicaLinks links;
    private final Membership firstMembers;
    private final int groupId;

    private int campaignTicks;

    ChildStart(final LocalReplica replica, final GroupSeat seat, final ReplicaLinks links) {
        raft = replica.raft();
        origin = replica.origin();
        apply = replica.apply();
        this.links = links;
        firstMembers = seat.firstMembers();
        groupId = seat.groupId();
        links.inviteWith(this::invitationFor);
        if (raft.lastIndex() == 0 && origin.awaitedNumber() != 0) {
            // Two invited members must not elect each other, and start the group without its state.
            raft.onCommittedElsewhere(1);
        }
    }

    /** Starts a replica that a split has just created. Beside the parent's leader, it asks for votes until the other hosts have the group. */
    void start(final NewGroup split) {
        // In a later term, an empty replica that this one replaces may have confirmed a lease.
        if (!split.mayHaveExisted() && raft.term() == firstTerm()) {
            raft.onFirstStart();
        }
        if (Objects.requireNonNull(split.start()).leads()) {
            campaignTicks = raft.status().config().electionTicks();
        }
    }

    private long firstTerm() {
        return raft.status().termAt(raft.status().baseIndex());
    }

    @Override
    public void tick(final long nowNs) {
        if (campaignTicks > 0 && !apply.isLoading()) {
            campaignTicks = raft.term() > firstTerm() ? 0 : campaignTicks - 1;
            if (campaignTicks > 0) {
                raft.campaign();
            }
        }
    }

    @Override
    public int afterApply() {
        for (int slot = 0; slot < raft.membership().memberCount(); slot++) {
            links.checkMember(raft.membership().memberAt(slot));
        }
        return 0;
    }

    @Override
    public long quietTicks(final long nowNs) {
        return campaignTicks > 0 ? 0 : IDLE;
    }

    private @Nullable Invitation invitationFor(final int peerId) {
        final boolean isNeeded = (raft.isLeader() || raft.leaderId() == 0)
                && raft.membership().contains(peerId)
                && !raft.origins().sharesCommittedOrigin(peerId);
        if (!isNeeded) {
            return null;
        }
        final Descent descent = Descent.of(origin.get());
        if (descent != null) {
            return new Invitation(groupId, origin.get().number(), List.of(descent), firstMembers, raft.isLeader());
        }
        return links.isLinked(peerId)
                ? null
                : new Invitation(groupId, origin.get().number(), List.of(), firstMembers, raft.isLeader());
    }
}
