package io.balsa.node.replica.requests;

import io.balsa.apply.Backlog;
import io.balsa.consensus.Raft;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.quorum.JointQuorum;
import io.balsa.consensus.quorum.VoteResult;
import io.balsa.node.replica.peers.Features;
import io.balsa.node.replica.peers.PeerReports;
import io.balsa.node.replica.turn.Part;

/**
 * Lets a leader accept commands no faster than a majority applies them. Otherwise slower followers would fall behind without a limit. A
 * split or a change of the leader would then stop the group until they have caught up.
 *
 * <p>A follower that is behind reports its <em>pace</em>: the commands that it applies in a second. If each majority needs such a follower,
 * the leader stays below that pace. A slow minority does not slow the leader down. Nor do followers that hang, because they report no pace.
 *
 * <p>Threading: the consensus duty cycle. Allocates nothing.
 */
public final class MajorityPace implements Part {
    private static final int UNLIMITED = Integer.MAX_VALUE;

    /** The followers catch up with the rest of their time. */
    private static final double SHARE = 0.75;

    /** A report counts until this many later ones are missing. */
    private static final int MISSED_REPORTS = 3;

    private final Raft raft;
    private final PeerReports reports;
    private final Features features;
    private final Backlog backlog;
    private final int reportTicks;

    /** Number of commands that may still enter the log. */
    private double credit = Double.POSITIVE_INFINITY;

    private long creditedNs;

    public MajorityPace(
            final Raft raft,
            final PeerReports reports,
            final Features features,
            final Backlog backlog,
            final long tickNs) {
        this.raft = raft;
        this.reports = reports;
        this.features = features;
        this.backlog = backlog;
        reportTicks = MISSED_REPORTS * (int) ((Backlog.LOOK_NS + tickNs - 1) / tickNs);
    }

    /** Returns whether the next command must wait for a later tick. */
    boolean isExceeded() {
        return credit <= 0;
    }

    void onCommand() {
        credit--;
    }

    @Override
    public void tick(final long nowNs) {
        final int ownPace = backlog.takePace();
        if (ownPace > 0 && !raft.isLeader()) {
            reports.tellPace(ownPace);
        }
        final int pace = paceOfMajority();
        if (pace == UNLIMITED) {
            credit = Double.POSITIVE_INFINITY;
        } else {
            final double perNs = SHARE * pace / 1e9;
            credit = Math.min(credit + perNs * (nowNs - creditedNs), perNs * Backlog.LOOK_NS);
            backlog.onFollowersWork();
        }
        creditedNs = nowNs;
    }

    @Override
    public long quietTicks(final long nowNs) {
        return Double.isFinite(credit) || paceOfMajority() != UNLIMITED ? 0 : IDLE;
    }

    /** Returns the highest pace that a majority keeps. */
    private int paceOfMajority() {
        final Membership members = raft.membership();
        int best = 0;
        for (int slot = 0; raft.isLeader() && slot < members.memberCount(); slot++) {
            final int pace = reports.paceOf(members.memberAt(slot), reportTicks);
            best = pace > best && doesMajorityKeep(pace) ? pace : best;
        }
        return best == 0 || doesMajorityKeep(UNLIMITED) ? UNLIMITED : best;
    }

    private boolean doesMajorityKeep(final int leastPace) {
        final Membership members = raft.membership();
        long mask = 0;
        for (int slot = 0; slot < members.memberCount(); slot++) {
            final int memberId = members.memberAt(slot);
            final int pace = reports.paceOf(memberId, reportTicks);
            if (memberId == raft.leaderId() || (pace == 0 ? features.isFit(memberId) : pace >= leastPace)) {
                mask |= 1L << slot;
            }
        }
        return JointQuorum.vote(members, mask, 0) == VoteResult.WON;
    }
}
