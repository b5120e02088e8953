package io.balsa.node.replica;

import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.membership.Membership;
import io.balsa.node.replica.leadership.LeadershipNotice;
import io.balsa.node.replica.requests.LeaderClock;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether the replica of a {@code RaftNode} has nothing to do, and through how many ticks it can then sleep. A host with many groups
 * uses {@link Routine} instead.
 *
 * <p>The node runs the ticks afterwards. Heartbeats, elections, timers and leadership notices happen at the same tick as without sleep.
 * Other work that counts ticks may be late by the length of one sleep.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class ReplicaRest {
    /** A late tick may start a leadership transfer. Most of its time limit, one election timeout, must be left after the other late ticks. */
    private static final int SLEEPS_PER_ELECTION_TIMEOUT = 4;

    private final ReplicaParts parts;
    private final RaftStatus raft;
    private final LeadershipNotice leadership;
    private final LeaderClock clock;
    private final long tickNs;

    ReplicaRest(final ReplicaParts parts, final LeadershipNotice leadership, final LeaderClock clock) {
        this.parts = parts;
        this.leadership = leadership;
        this.clock = clock;
        raft = parts.raft().status();
        tickNs = LeadershipNotice.tickNs(parts.config());
    }

    /** Returns whether the whole log is durable and applied, the leader stays, and all members are connected. */
    public boolean isSettled(final long nowNs) {
        final long lastIndex = raft.lastIndex();
        return parts.apply().appliedIndex() == lastIndex
                && raft.persistedIndex() == lastIndex
                && parts.apply().isAtHand()
                && !parts.snapshots().isUnderWay()
                && raft.leaderId() != 0
                && raft.transferTargetId() == 0
                && !parts.gracefulStop().isAsked()
                && leadership.isSteadyUntil(nowNs)
                && areAllConnected();
    }

    /** Returns through how many of the next ticks a settled replica can sleep. */
    public long quietTicks(final long nowNs) {
        final long timerTicks = ticksWithin(clock.untilTimerMs());
        final long mostTicks = raft.config().electionTicks() / SLEEPS_PER_ELECTION_TIMEOUT;
        final long ticks = Math.min(raft.quietTicks(), Math.min(timerTicks, mostTicks));
        return leadership.isSteadyUntil(nowNs + ticks * tickNs) ? ticks : 0;
    }

    /** The current millisecond may be almost over, so it does not count. */
    private long ticksWithin(final long timeMs) {
        return TimeUnit.MILLISECONDS.toNanos(Math.max(0, timeMs - 1)) / tickNs;
    }

    private boolean areAllConnected() {
        final Membership members = raft.membership();
        for (int slot = 0; slot < members.memberCount(); slot++) {
            final int nodeId = members.memberAt(slot);
            if (nodeId != raft.config().nodeId() && !parts.features().isConnected(nodeId)) {
                return false;
            }
        }
        return true;
    }
}
