package io.balsa.node.replica.requests;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.share.Delay;
import io.balsa.consensus.Raft;
import io.balsa.consensus.membership.Membership;
import io.balsa.node.replica.peers.Features;
import io.balsa.node.replica.peers.PeerReports;
import io.balsa.node.replica.turn.Part;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the distance between a leader and its successors. Otherwise slower followers would fall behind without a limit. A split or a change
 * of the leader would then stop the group until they have caught up.
 *
 * <p>A follower that is behind reports its applied index, and reports when it has caught up. The <em>successors</em> are the best followers
 * that could lead, as many as a majority needs. So a slow minority limits nothing. The allowed distance shrinks with their progress while
 * they are more than half a second behind the leader. It never shrinks at once, because that would stop all writes.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class FollowerLag implements Part {
    private static final long CAUGHT_UP = PeerReports.CAUGHT_UP;
    private static final long CANNOT_LEAD = -1;

    /** A follower reports fewer late entries only if they take long. */
    private static final int REPORTED_ENTRIES = 64;
    /** Equal members drift apart by this many entries, so the distance limits nothing until it takes long. */
    private static final int NEAR_ENTRIES = 1024;

    private static final long FAR_NS = 500_000_000;
    /** A follower that applies nothing for this long may hang, and limits nothing. */
    private static final long REPORT_NS = 1_500_000_000;
    /** The allowed distance changes by this much for each entry that the successors apply. */
    private static final double STEP = 0.25;

    private final Raft raft;
    private final PeerReports reports;
    private final Features features;
    private final ApplyAgent apply;
    private final int reportTicks;

    // On a follower, as of the last tick.
    private long committedIndex;
    private long appliedIndex;
    private boolean hasReported;

    // On the leader.
    private @Nullable Delay lag;
    private long successorIndex = CAUGHT_UP;
    private double mostDistance;
    private boolean wasFar;

    public FollowerLag(
            final Raft raft,
            final PeerReports reports,
            final Features features,
            final ApplyAgent apply,
            final long tickNs) {
        this.raft = raft;
        this.reports = reports;
        this.features = features;
        this.apply = apply;
        reportTicks = (int) (REPORT_NS / tickNs) + 1;
    }

    /** Returns whether the next command must wait for the successors. */
    boolean isExceeded() {
        if (successorIndex == CAUGHT_UP) {
            return false;
        }
        final long distance = raft.lastIndex() - successorIndex;
        if (apply.appliedIndex() - successorIndex <= (wasFar ? 1 : NEAR_ENTRIES)) {
            mostDistance = Math.max(mostDistance, distance + 1.0);
        }
        return distance >= mostDistance;
    }

    @Override
    public void tick(final long nowNs) {
        final long index = apply.appliedIndex();
        final long lateCount = raft.isLeader() ? 0 : committedIndex - index;
        if (lateCount <= 0 && hasReported) {
            hasReported = false;
            reports.tellProgress(CAUGHT_UP);
        } else if (lateCount > 0
                && index > appliedIndex
                && (hasReported
                        || lateCount > REPORTED_ENTRIES
                        || apply.backlog().isOverdue())) {
            hasReported = true;
            reports.tellProgress(index);
        }
        appliedIndex = index;
        committedIndex = raft.commitIndex();
    }

    @Override
    public int beforeDrain(final long nowNs) {
        final long index = raft.isLeader() ? indexOfSuccessors() : CAUGHT_UP;
        if (index == successorIndex) {
            return 0;
        }
        lag = lag != null ? lag : new Delay();
        if (index == CAUGHT_UP || index < successorIndex) {
            lag.reset();
            wasFar = false;
            mostDistance = (double) (raft.lastIndex() - index);
        } else {
            if (lag.endsBy(index)) {
                lag.end(nowNs);
            }
            final boolean isFar = lag.lengthNs(nowNs) > FAR_NS;
            wasFar |= isFar;
            // A distance that the load does not use is not kept for a later burst.
            final long usedDistance = raft.lastIndex() - successorIndex;
            mostDistance = Math.min(mostDistance, (double) ((isFar ? 1 : 2) * usedDistance + REPORTED_ENTRIES))
                    + (isFar ? -STEP : STEP) * (double) (index - successorIndex);
            apply.backlog().onOthersWork();
        }
        lag.follow(apply.appliedIndex(), nowNs);
        successorIndex = index;
        return 1;
    }

    @Override
    public long quietTicks(final long nowNs) {
        return hasReported || successorIndex != CAUGHT_UP ? 0 : IDLE;
    }

    /** Returns the highest index that enough followers have applied. If too few could lead, all of those count. */
    private long indexOfSuccessors() {
        final Membership members = raft.membership();
        long index = CAUGHT_UP;
        int missingCount = Long.bitCount(members.incomingMask()) / 2;
        for (long next = CAUGHT_UP; missingCount > 0 && next != CANNOT_LEAD; ) {
            index = next;
            next = CANNOT_LEAD;
            for (int slot = 0; slot < members.memberCount(); slot++) {
                final long own = members.incoming(slot) ? indexOf(members.memberAt(slot)) : CANNOT_LEAD;
                missingCount -= own == index ? 1 : 0;
                next = own < index ? Math.max(next, own) : next;
            }
        }
        return index;
    }

    private long indexOf(final int peerId) {
        if (peerId == raft.leaderId() || !features.isConnected(peerId) || features.isWitness(peerId)) {
            return CANNOT_LEAD;
        }
        final long index = reports.progressOf(peerId, reportTicks);
        return index == CAUGHT_UP && reports.isLagging(peerId) ? CANNOT_LEAD : index;
    }
}
