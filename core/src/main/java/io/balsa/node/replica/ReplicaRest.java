package io.balsa.node.replica;

import io.balsa.apply.ApplyAgent;
import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.Role;
import io.balsa.consensus.membership.Membership;
import io.balsa.node.replica.leadership.LeadershipNotice;
import io.balsa.node.replica.peers.ReplicaLinks;
import io.balsa.node.replica.requests.LeaderClock;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether a replica has nothing to do, and through how many ticks it can then sleep.
 *
 * <p>On a host with many groups, a replica gets no ticks at all while its core {@linkplain Rest rests} and no other part waits for time.
 * Such a sleep begins only after a tick, so each part has seen the last input. A replica without a leader sleeps until its election timeout.
 *
 * <p>The sole replica of a {@code RaftNode} runs the ticks afterwards.
 * Heartbeats, elections, timers and leadership notices happen at the same tick as without sleep. Other work that counts ticks may be late
 * by the length of one sleep.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class ReplicaRest {
    /** A late tick may start a leadership transfer. Most of its time limit, one election timeout, must be left after the other late ticks. */
    private static final int SLEEPS_PER_ELECTION_TIMEOUT = 4;

    /** Longest sleep before a timer. Timers follow the time of day, which may jump. */
    private static final long LONGEST_TIMER_WAIT_MS = 5_000;

    private final ReplicaParts parts;
    private final RaftStatus raft;
    private final LeadershipNotice leadership;
    private final LeaderClock clock;
    private final AvailabilityCheck availability;
    private final long tickNs;

    private long tickAtNs;
    private boolean hasTicked;

    ReplicaRest(
            final ReplicaParts parts,
            final LeadershipNotice leadership,
            final LeaderClock clock,
            final AvailabilityCheck availability,
            final long nowNs) {
        this.availability = availability;
        tickAtNs = nowNs;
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

    /** Returns through how many ticks the replica rests: 0 if it is awake, {@link Long#MAX_VALUE} until its next input. */
    public long restTicks(final long nowNs) {
        final ReplicaLinks links = Objects.requireNonNull(parts.links());
        final boolean isResting = parts.raft().rest().isResting();
        final boolean isHeldUp = links.takeRefusal();
        long ticks = 0;
        if (hasTicked && isResting && isIdle() && leadership.isSteadyUntil(nowNs)) {
            final long timerMs = clock.untilTimerMs();
            ticks = Math.min(
                    parts.reports().quietTicks(),
                    timerMs == Long.MAX_VALUE ? timerMs : ticksWithin(Math.min(timerMs, LONGEST_TIMER_WAIT_MS)));
        } else if (!isResting && !isHeldUp) {
            final long leaderless = parts.raft().rest().leaderlessTicks(links.presentMask(raft.membership()));
            if (leaderless > 0 && isIdle()) {
                // No election can succeed before a link opens.
                ticks = links.isAlone() && raft.role() == Role.PRE_CANDIDATE
                        ? Long.MAX_VALUE
                        : Math.min(leaderless, parts.reports().quietTicks());
            }
        }
        hasTicked = false;
        parts.status().rest(isResting && ticks > 0 ? links.router().watchedAtNs() : null);
        return ticks;
    }

    /** Returns the ticks since the last call, including those of a sleep. */
    long onTick(final long nowNs) {
        final long elapsed = (nowNs - tickAtNs) / tickNs;
        tickAtNs += elapsed * tickNs;
        hasTicked = true;
        return elapsed;
    }

    /** Returns whether no part outside the core needs ticks or turns. */
    private boolean isIdle() {
        final ApplyAgent apply = parts.apply();
        return apply.isAtHand()
                && apply.appliedIndex() == raft.commitIndex()
                && !apply.isBackPressured()
                && !apply.needsTicks()
                && apply.splits().unsettled() == null
                && !apply.exceptions().isInDoubt()
                && !parts.snapshots().isUnderWay()
                && !availability.needsTicks();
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
