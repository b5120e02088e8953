package io.balsa.node.replica;

import io.balsa.apply.ApplyAgent;
import io.balsa.consensus.Failover;
import io.balsa.consensus.Raft;
import io.balsa.consensus.Role;
import io.balsa.consensus.membership.Membership;
import io.balsa.node.replica.peers.Features;
import io.balsa.node.replica.peers.Peers;
import io.balsa.node.replica.peers.VoteRequests;
import io.balsa.node.replica.turn.Part;
import io.balsa.node.replica.turn.Schedule;
import org.jspecify.annotations.Nullable;

/**
 * Lets one <em>chosen</em> member campaign when a group starts, or when its leader's host is gone. With random timeouts alone, thousands of
 * groups would wait longer, and split their votes.
 *
 * <p>The host {@linkplain Peers#chosenCandidate chooses} among the present voters. That voter campaigns as soon as no lease binds it, and in a
 * new group as soon as all voters are connected. The others hold their own requests back for the longest election timeout. If the chosen
 * voter's log is too short, the next voter is chosen. In a contest of the core's {@link Failover}, no voter holds back, and the choice only
 * breaks a tie.
 *
 * <p>Safety does not depend on this class: to the core, it is a campaign, a full queue or a late message. Threading: the loop.
 */
final class Election implements VoteRequests {
    private static final long NONE = -1;

    private final Raft raft;
    private final Peers peers;
    private final Schedule schedule;
    private final Features features;
    private final ApplyAgent apply;

    /** The term in which this replica has started or last followed a leader. In a later term, an election is already under way. */
    private long calmTerm;

    private long leaderlessSinceTick;
    private long presentMask = NONE;
    /** The chosen voter, 0 if timeouts decide. */
    private int chosenId;

    private long chosenAtTick;
    private boolean isCampaignOwed;
    /** The request of the chosen voter, while a lease still binds this one. The core would ignore it. */
    private @Nullable PreVote early;

    Election(final Raft raft, final GroupSeat seat, final Features features, final ApplyAgent apply) {
        this.raft = raft;
        this.features = features;
        this.apply = apply;
        peers = seat.peers();
        schedule = seat.schedule();
        calmTerm = raft.term();
        leaderlessSinceTick = schedule.ticks();
    }

    /** Chooses no candidate until the group has had a leader. */
    void leaveToCaller() {
        calmTerm = NONE;
    }

    void onNews(final long newPresentMask) {
        final boolean isChanged = newPresentMask != presentMask;
        presentMask = newPresentMask;
        if (raft.rest().isLed(presentMask)) {
            calmTerm = raft.isLeader() ? NONE : raft.term();
            leaderlessSinceTick = NONE;
            choose(0);
            return;
        }
        leaderlessSinceTick = leaderlessSinceTick == NONE ? schedule.ticks() : leaderlessSinceTick;
        if (raft.term() != calmTerm) {
            choose(0);
        } else if (isChanged) {
            choose(peers.chosenCandidate(raft.membership(), ownId()));
        }
    }

    void onLeaderDown() {
        reportBacklog();
        final boolean isFirstChoice = peers.chosenCandidate(raft.membership(), ownId()) == ownId();
        raft.failover().onPeerDown(raft.leaderId(), isFirstChoice);
    }

    @Override
    public void reportBacklog() {
        raft.failover().onBacklog(raft.lastIndex() - apply.appliedIndex());
    }

    private void choose(final int memberId) {
        chosenId = memberId;
        chosenAtTick = schedule.ticks();
        isCampaignOwed = memberId == ownId();
        early = null;
    }

    @Override
    public boolean isChosen(final int memberId) {
        return memberId == chosenId;
    }

    @Override
    public void onRequestOfChosen(final PreVote request) {
        if (raft.status().isBound()) {
            early = request;
            return;
        }
        request.deliverTo(raft);
        if (request.isBehind(raft.status())) {
            choose(nextVoterAfter(chosenId));
        }
    }

    /** An outgoing voter counts too. It may have the longest log, and each new choice would hold it back again. */
    private int nextVoterAfter(final int memberId) {
        final Membership members = raft.membership();
        // The given member may have been removed since it was chosen, so it may have no slot.
        int firstSlot = 0;
        while (firstSlot < members.memberCount() && members.memberAt(firstSlot) <= memberId) {
            firstSlot++;
        }
        for (int i = 0; i < members.memberCount(); i++) {
            final int slot = (firstSlot + i) % members.memberCount();
            if (members.memberAt(slot) != memberId
                    && members.isVoter(members.memberAt(slot))
                    && ((presentMask >>> slot & 1) != 0 || members.memberAt(slot) == ownId())) {
                return members.memberAt(slot);
            }
        }
        return 0;
    }

    /** Called before each drain of a replica without a leader. */
    void beforeDrain() {
        if (chosenId == 0 || raft.term() != calmTerm || raft.status().isBound()) {
            return;
        }
        final PreVote request = early;
        if (request != null) {
            early = null;
            onRequestOfChosen(request);
        }
        if (isCampaignOwed && (untilFreeTicks() <= 0 || areAllVotersConnected())) {
            isCampaignOwed = false;
            raft.campaign();
        }
    }

    /** A voter that is not connected yet may know that this one has lost its disk. */
    private boolean areAllVotersConnected() {
        final Membership members = raft.membership();
        for (int slot = 0; slot < members.memberCount(); slot++) {
            final int memberId = members.memberAt(slot);
            if (memberId != ownId() && members.isVoter(memberId) && !features.isConnected(memberId)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether this replica may ask for pre-votes. */
    boolean mayAsk() {
        return untilAskTicks() <= 0 || raft.failover().isContestOpen();
    }

    /** Returns through how many ticks a replica without a leader can sleep. */
    long quietTicks() {
        if (early != null || isCampaignOwed) {
            return Math.max(0, Math.min(untilFreeTicks() - 1, raft.rest().quietTicks()));
        }
        if (raft.role() != Role.PRE_CANDIDATE) {
            return raft.rest().quietTicks();
        }
        // The host wakes a candidate when a link opens, or when its election may begin.
        return peers.holdsElectionBack() ? Part.IDLE : mayAsk() ? raft.rest().quietTicks() : untilAskTicks() - 1;
    }

    /** Returns the ticks until the last leader's lease, or the quiet time after the start, has surely ended. */
    private long untilFreeTicks() {
        return leaderlessSinceTick + raft.status().config().electionTicks() - schedule.ticks();
    }

    private long untilAskTicks() {
        return chosenId == 0 || chosenId == ownId()
                ? 0
                : chosenAtTick + raft.status().config().maxElectionTicks() - schedule.ticks();
    }

    private int ownId() {
        return raft.status().config().nodeId();
    }
}
