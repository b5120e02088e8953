package io.balsa.node.replica;

import io.balsa.apply.ApplyAgent;
import io.balsa.consensus.Raft;
import io.balsa.consensus.Rest;
import io.balsa.consensus.Role;
import io.balsa.consensus.membership.Membership;
import io.balsa.node.replica.leadership.LeadershipNotice;
import io.balsa.node.replica.peers.ReplicaLinks;
import io.balsa.node.replica.requests.LeaderClock;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Decides how much attention a replica needs on a host with many groups. There, a replica is rarely in the processor's cache, so a turn
 * costs as much as the number of objects that it looks at.
 *
 * <p>A replica is in its <em>routine</em> while it only replicates and applies entries under a steady leader. Its turns then skip all other
 * parts. It gets a tick per heartbeat interval; while its core {@linkplain Rest rests}, only for a timer or a report. Any other input is
 * <em>news</em>, and ends the routine. The routine begins again when each part has seen the news in a tick, and has no work left.
 *
 * <p>A replica without a leader sleeps until its election timeout.
 *
 * <p>Threading: the loop.
 */
public final class Routine {
    /** Longest sleep before a timer. Timers follow the time of day, which may jump. */
    private static final long LONGEST_TIMER_WAIT_MS = 5_000;

    private static final long NEVER = Long.MAX_VALUE;

    private final ReplicaParts parts;
    private final Raft raft;
    private final Rest rest;
    private final ReplicaLinks links;
    private final LeadershipNotice leadership;
    private final LeaderClock clock;
    private final AvailabilityCheck availability;
    private final long tickNs;
    private final int heartbeatTicks;

    private boolean isOn;
    private boolean hasNews = true;
    private boolean isResting;
    private boolean isKeptAwake;
    private long presentMask;
    private long restBeganTick;
    /** The commit index at which the parts were last found idle. */
    private long idleIndex;

    // What the last tick has seen.
    private long tickAtNs;
    private long term;
    private int leaderId;
    private long appliedTerm;
    private Membership members = Membership.NONE;

    // Ticks from the last tick until the next report and the next timer.
    private long reportTicks;
    private long timerTicks;

    Routine(
            final ReplicaParts parts,
            final LeadershipNotice leadership,
            final LeaderClock clock,
            final AvailabilityCheck availability,
            final long nowNs) {
        this.parts = parts;
        this.leadership = leadership;
        this.clock = clock;
        this.availability = availability;
        raft = parts.raft();
        rest = raft.rest();
        links = Objects.requireNonNull(parts.links());
        tickNs = LeadershipNotice.tickNs(parts.config());
        heartbeatTicks = raft.status().config().heartbeatTicks();
        tickAtNs = nowNs;
    }

    public boolean isOn() {
        return isOn;
    }

    public void onNews() {
        hasNews = true;
        isOn = false;
    }

    /** Runs all steps until the next {@link #endTurn}. */
    public void interrupt() {
        isOn = false;
    }

    /** Sets whether a part that this class does not know needs every tick. */
    void keepAwake(final boolean needsTicks) {
        isKeptAwake = needsTicks;
    }

    void tick(final long nowNs) {
        final long elapsed = (nowNs - tickAtNs) / tickNs;
        tickAtNs += elapsed * tickNs;
        parts.reports().tickOnLinks(elapsed, links.router().reportTicks());
        isOn = false;
        hasNews = parts.apply().isLent();
        term = raft.term();
        leaderId = raft.leaderId();
        appliedTerm = parts.apply().appliedTerm();
        members = raft.membership();
    }

    /** Drains the core. Once per heartbeat interval, a leader rests as soon as it can, so a lone command needs no tick. */
    boolean drain(final Rest.Output output, final long nowNs) {
        if (!isOn || raft.isLeader()) {
            // The last tick may be long ago. A read round that began then would renew no lease.
            raft.onClock(nowNs);
        }
        if (!isOn) {
            presentMask = links.presentMask(raft.membership());
        }
        final boolean mayRest = raft.isLeader() && links.areAllHosts();
        final boolean hasOutput = rest.drain(output, presentMask, mayRest);
        final long tick = Math.floorDiv(nowNs, tickNs);
        final boolean hasBegun =
                mayRest && Math.abs(tick - restBeganTick) >= heartbeatTicks && rest.beginEarly(output, presentMask);
        restBeganTick = hasBegun ? tick : restBeganTick;
        return hasOutput || hasBegun;
    }

    /**
     * Ends a turn. Returns through how many ticks the replica can sleep, {@link Long#MAX_VALUE} until its next input.
     *
     * @param hasRequests whether requests still wait for the replica
     */
    public long endTurn(final long nowNs, final boolean hasRequests) {
        final boolean isHeldUp = links.takeRefusal() || hasRequests;
        hasNews |= raft.term() != term
                || raft.leaderId() != leaderId
                || !raft.membership().equals(members);
        isOn = !hasNews && !isHeldUp && rest.isSteady(presentMask) && arePartsSteady(nowNs);
        final boolean wasResting = isResting;
        isResting = isOn && rest.isResting();
        if (isResting != wasResting) {
            parts.status().rest(isResting ? links.router().watchedAtNs() : null);
        }
        if (!isOn) {
            return isHeldUp ? 0 : leaderlessTicks();
        }
        final long dueTicks = Math.min(reportTicks, timerTicks);
        final long ticks = dueTicks == NEVER ? NEVER : Math.max(0, dueTicks - (nowNs - tickAtNs) / tickNs);
        return isResting ? ticks : Math.min(ticks, Math.min(rest.quietTicks(), heartbeatTicks - 1));
    }

    /** Returns whether the sleep replaces all earlier ones. Otherwise a busy replica must not put its next tick off. */
    public boolean isResting() {
        return isResting;
    }

    /** Returns whether the sleep ends by the clock. An election timeout counts only the ticks that the loop runs. */
    public boolean wakesByClock() {
        return isResting || raft.isLeader();
    }

    private boolean arePartsSteady(final long nowNs) {
        if (isOn && raft.commitIndex() == idleIndex) {
            return true;
        }
        hasNews = parts.apply().appliedTerm() != appliedTerm;
        if (hasNews || !isStateIdle() || !(isOn || (isOtherwiseIdle() && !leadership.needsTurns()))) {
            return false;
        }
        idleIndex = raft.commitIndex();
        reportTicks = isOn ? Math.min(reportTicks, parts.reports().untilDueTicks()) : quietTicks();
        final long timerMs = clock.untilTimerMs();
        // The current millisecond may be almost over, so it does not count.
        final long timerNs = TimeUnit.MILLISECONDS.toNanos(Math.min(timerMs, LONGEST_TIMER_WAIT_MS) - 1);
        timerTicks = timerMs == NEVER ? NEVER : (nowNs - tickAtNs) / tickNs + timerNs / tickNs;
        return timerMs > 0;
    }

    private long leaderlessTicks() {
        if (rest.isLed(presentMask) || !isStateIdle() || !isOtherwiseIdle()) {
            return 0;
        }
        // The router wakes a candidate when a link opens, or when its election may begin.
        return raft.role() == Role.PRE_CANDIDATE && links.holdsElectionBack()
                ? availability.quietTicks()
                : Math.min(rest.quietTicks(), quietTicks());
    }

    /** Returns the ticks until the next report of any kind. */
    private long quietTicks() {
        return Math.min(
                parts.snapshots().quietTicks(), Math.min(parts.reports().quietTicks(), availability.quietTicks()));
    }

    /** Returns whether the applied entries have left no work. */
    private boolean isStateIdle() {
        final ApplyAgent apply = parts.apply();
        return apply.isAtHand()
                && apply.appliedIndex() == raft.commitIndex()
                && !apply.isBackPressured()
                && !apply.needsTicks()
                && !apply.exceptions().isInDoubt();
    }

    private boolean isOtherwiseIdle() {
        return !isKeptAwake
                // Only a tick publishes that the disk has room again.
                && !parts.status().rejectsWrites()
                && !parts.snapshots().isUnderWay()
                && !parts.snapshots().isPending()
                && !parts.states().exceptions().owesAnswer()
                && !availability.needsTicks();
    }
}
