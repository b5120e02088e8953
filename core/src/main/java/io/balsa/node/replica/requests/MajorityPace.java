package io.balsa.node.replica.requests;

import io.balsa.apply.Backlog;
import io.balsa.consensus.Raft;
import io.balsa.consensus.quorum.JointQuorum;
import io.balsa.consensus.quorum.VoteResult;
import io.balsa.node.replica.peers.PeerReports;
import io.balsa.node.replica.turn.Part;
import java.util.concurrent.TimeUnit;

/**
 * Lets a leader accept commands no faster than a majority applies them. Otherwise slower followers would fall behind without a limit. A
 * split or a change of the leader would then stop the group until they have caught up.
 *
 * <p>A follower that is behind reports its <em>pace</em>: the commands that it applies in a minute. If each majority needs such a follower,
 * the leader stays below that pace. A slow minority does not slow the leader down. A member that hangs or is down reports no
 * pace, and counts as fast. So a rolling restart does not tie the group to its slowest member.
 *
 * <p>Threading: the consensus duty cycle. Allocates nothing.
 */
public final class MajorityPace implements Part {
    private static final int NO_REPORT = 0;
    private static final int UNLIMITED = Integer.MAX_VALUE;

    /** The followers catch up with the rest of their time. */
    private static final double SHARE = 0.75;

    /** A report counts until this many later ones are missing. */
    private static final int MISSED_REPORTS = 3;

    private final Raft raft;
    private final PeerReports reports;
    private final Backlog backlog;
    private final int reportTicks;

    /** Number of commands that may still enter the log. */
    private double credit = Double.POSITIVE_INFINITY;

    /** The commands of one report's time. */
    private double mostCredit;

    private long creditedNs;

    public MajorityPace(final Raft raft, final PeerReports reports, final Backlog backlog, final long tickNs) {
        this.raft = raft;
        this.reports = reports;
        this.backlog = backlog;
        reportTicks = MISSED_REPORTS * (int) ((Backlog.LOOK_NS + tickNs - 1) / tickNs);
    }

    /** Returns whether the next command must wait for a later tick. */
    boolean isExceeded() {
        return credit <= 0;
    }

    /** Returns whether a client has sent so much that the reads behind its commands would wait for long. It must then send fewer. */
    boolean isExceededBy(final long outstandingCount) {
        return isExceeded() && outstandingCount > 1 + mostCredit;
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
        if (pace != NO_REPORT) {
            backlog.onFollowersWork(pace != UNLIMITED);
        }
        if (pace == NO_REPORT || pace == UNLIMITED) {
            credit = Double.POSITIVE_INFINITY;
        } else {
            final double perNs = SHARE * pace / TimeUnit.MINUTES.toNanos(1);
            mostCredit = perNs * Backlog.LOOK_NS;
            credit = Math.min(credit + perNs * (nowNs - creditedNs), mostCredit);
        }
        creditedNs = nowNs;
    }

    @Override
    public long quietTicks(final long nowNs) {
        return Double.isFinite(credit) || paceOfMajority() != NO_REPORT ? 0 : IDLE;
    }

    /** Returns the highest pace that a majority keeps, or {@link #NO_REPORT}. */
    private int paceOfMajority() {
        int best = NO_REPORT;
        for (int slot = 0; raft.isLeader() && slot < raft.membership().memberCount(); slot++) {
            final int pace = paceAt(slot);
            best = pace > best && doesMajorityKeep(pace) ? pace : best;
        }
        return best != NO_REPORT && doesMajorityKeep(UNLIMITED) ? UNLIMITED : best;
    }

    private boolean doesMajorityKeep(final int leastPace) {
        long mask = 0;
        for (int slot = 0; slot < raft.membership().memberCount(); slot++) {
            final int pace = paceAt(slot);
            mask |= pace == NO_REPORT || pace >= leastPace ? 1L << slot : 0;
        }
        return JointQuorum.vote(raft.membership(), mask, 0) == VoteResult.WON;
    }

    private int paceAt(final int slot) {
        return reports.paceOf(raft.membership().memberAt(slot), reportTicks);
    }
}
