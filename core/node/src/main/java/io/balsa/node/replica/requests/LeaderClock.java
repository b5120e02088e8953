package io.balsa.node.replica.requests;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.OwnedState;
import io.balsa.codec.ClockLag;
import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.codec.sbe.entry.MessageHeaderEncoder;
import io.balsa.codec.sbe.entry.TimeEntryEncoder;
import io.balsa.consensus.Raft;
import io.balsa.log.LogStore;
import io.balsa.node.replica.turn.Part;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import java.util.function.LongSupplier;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Sets the clock of the cluster while this node is the leader. The leader sets the clock by appending a <em>time entry</em> to the log. It
 * appends one when a timer expires, and before it appends commands. It appends at most one per duty cycle. See {@link Timers}.
 *
 * <p>Does nothing if the state machine is not a {@link TimedStateMachine}.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class LeaderClock implements Part {
    /** The state of the clock in this duty cycle. */
    private enum Time {
        UNSET,
        /** A timer has expired, but the log has no room for the time entry. */
        BLOCKED,
        /** The last time entry is reused. It was written for a command that is still waiting for log space. */
        KEPT,
        /** The clock is set for all commands of this duty cycle. */
        SET
    }

    /** Longest sleep before a timer. Timers follow the time of day, which may jump. */
    private static final long LONGEST_SLEEP_MS = 5_000;

    private static final int FRAME_BYTES = EntryFrame.alignedLength(ClockLag.END);

    private final LongSupplier machineTimeMs;
    private final Raft raft;
    private final LogStore log;
    private final ApplyAgent apply;
    private final CommandVersions versions;
    private final boolean isUsed;
    private final int timedSince;
    private final int stepMs;
    /** Replaces {@link #clock} if the state machine needs a steady clock. */
    private final @Nullable SteadyClock steady;

    /** Exists together with {@link #steady}. */
    private final @Nullable CommandWaits waits;
    /** The term of the commands in {@link #waits}. */
    private long waitsTerm;
    /** The lag at the last reading of the clock. */
    private long lagMs;

    private final int tickMs;
    /** Created when this node first needs the time. */
    private @Nullable SlewedClock clock;
    /** Created for the first time entry. */
    private @Nullable TimeEntryEncoder entry;

    private Time time = Time.UNSET;
    /** Whether a command has arrived in this duty cycle after the clock was set. */
    private boolean isFollowed;
    /**
     * Timestamp of the last time entry that this node has appended as leader. The next two fields hold its index and term.
     */
    private long writtenMs;

    private long writtenIndex;
    private long writtenTerm;
    private long writtenLagMs;

    /** @param machineTimeMs clock of this machine, in milliseconds since 1970 */
    public LeaderClock(
            final LongSupplier machineTimeMs,
            final NanoClock monotonic,
            final Raft raft,
            final LogStore log,
            final ApplyAgent apply,
            final CommandVersions versions,
            final StateMachine stateMachine,
            final int tickMs) {
        this.tickMs = tickMs;
        this.machineTimeMs = machineTimeMs;
        this.raft = raft;
        this.log = log;
        this.apply = apply;
        this.versions = versions;
        isUsed = stateMachine instanceof TimedStateMachine;
        timedSince = stateMachine instanceof TimedStateMachine timed ? timed.timedSince() : 0;
        stepMs = stateMachine instanceof TimedStateMachine timed ? timed.timeStepMs() : 1;
        steady = stateMachine instanceof TimedStateMachine timed && timed.needsSteadyClock()
                ? new SteadyClock(machineTimeMs, monotonic)
                : null;
        waits = steady == null ? null : new CommandWaits(monotonic);
    }

    /** Returns the length of a time entry in the log, or 0 if the clock is not used. */
    int entryBytes() {
        return isUsed ? FRAME_BYTES : 0;
    }

    /**
     * Called at the start of a duty cycle. Appends a time entry if a timer has expired. Returns the number of appended entries.
     *
     * @param isHeld whether timers must wait
     */
    public int startCycle(final boolean isHeld) {
        final OwnedState state = isUsed ? apply.tryState() : null;
        if (state == null) {
            // The snapshot thread may return the state within this cycle. A command must not get an old time then.
            time = Time.UNSET;
            return 0;
        }
        // If the log still ends with a time entry that was written for a command, that command is waiting for log
        // space. Reuse this time entry: a new one at each attempt could take the space that the command needs.
        final boolean isKept = isFollowed && writtenTerm == raft.term() && writtenIndex == raft.lastIndex();
        time = isKept ? Time.KEPT : Time.UNSET;
        isFollowed = false;
        if (isKept || isHeld || !raft.isLeader()) {
            return 0;
        }
        final long expiryMs = nextExpiryMs(state);
        // The log may already have a time entry at or after the timer's expiry time. The timer then expires when that
        // entry is applied.
        final boolean isPending = writtenTerm == raft.term() && writtenMs >= expiryMs;
        if (expiryMs != Timers.NOT_SCHEDULED && !isPending) {
            final long nowMs = nowMs(state);
            if (nowMs >= expiryMs && !tryWrite(nowMs) && log.isFull(FRAME_BYTES)) {
                time = Time.BLOCKED;
            }
        } else if (isPending && steady != null && raft.commitIndex() >= writtenIndex) {
            // The cluster works, but this node is still busy with timers. Without further time entries, the state
            // machine would take this period for an outage.
            final long nowMs = nowMs(state);
            if (nowMs >= writtenMs + stepMs) {
                tryWrite(nowMs);
            }
        }
        return time == Time.SET ? 1 : 0;
    }

    /**
     * Called after the requests of a duty cycle; see {@link CommandWaits#onRequests}.
     *
     * @param earlierIndex the end of the log before these requests
     */
    public void onRequests(final long earlierIndex, final boolean hasTaken, final boolean isHolding) {
        final CommandWaits own = waits();
        if (own != null) {
            if (raft.lastIndex() > earlierIndex) {
                own.onAppended(raft.lastIndex());
            }
            own.onRequests(hasTaken, isHolding, apply.appliedIndex());
        }
    }

    @Override
    public int afterApply() {
        final CommandWaits own = waits();
        if (own != null) {
            own.onApplied(apply.appliedIndex());
        }
        return 0;
    }

    /** Returns the waits in this term, or null if this node does not lead, or has no steady clock. */
    private @Nullable CommandWaits waits() {
        if (waits == null || !raft.isLeader()) {
            return null;
        }
        if (waitsTerm != raft.term()) {
            waitsTerm = raft.term();
            waits.reset();
        }
        return waits;
    }

    /** Returns the ticks until this node must append a time entry for a timer. */
    @Override
    public long quietTicks(final long nowNs) {
        final OwnedState state = isUsed && raft.isLeader() ? apply.tryState() : null;
        if (state == null) {
            return IDLE;
        }
        final long expiryMs = nextExpiryMs(state);
        if (expiryMs == Timers.NOT_SCHEDULED) {
            return IDLE;
        }
        final long nowMs = nowMs(state);
        // The current millisecond may be almost over, so it does not count.
        return Math.max(0, Math.min(Math.max(expiryMs, nowMs) - nowMs, LONGEST_SLEEP_MS) - 1) / tickMs;
    }

    /** Returns whether a timer has expired, but the log has no room for the time entry. */
    public boolean isBlocked() {
        return time == Time.BLOCKED;
    }

    /**
     * Sets the clock for a command, unless it was already set in this duty cycle. The log must have room for the command plus
     * {@link #entryBytes}.
     *
     * @return false if the command must wait, because another thread has the state, or the command version may be about to change
     */
    boolean beforeCommand() {
        final OwnedState state = apply.tryState();
        if (state == null || !versions.trySettle(state)) {
            return false;
        }
        if (!isUsed || apply.commandVersion() < timedSince) {
            return true;
        }
        // Only the command that has waited for space uses the time entry of an earlier cycle. The commands after it may
        // have arrived much later, so they get a new time entry.
        if (time == Time.KEPT && writtenIndex == raft.lastIndex()) {
            isFollowed = true;
            return true;
        }
        if (time != Time.SET) {
            final long nowMs = nowMs(state);
            if (writtenTerm == raft.term() && nowMs + lagMs < writtenMs + writtenLagMs + stepMs) {
                time = Time.SET;
            } else {
                tryWrite(nowMs);
            }
        }
        isFollowed = time == Time.SET;
        return true;
    }

    /**
     * Handles the rejection of a request. A rejected command that was waiting for log space already has a time entry. The next command must
     * not reuse that entry.
     */
    void onRefused() {
        if (time == Time.KEPT) {
            time = Time.UNSET;
        }
    }

    /** A restored state needs the time at once, like an expired timer. */
    private long nextExpiryMs(final OwnedState state) {
        if (apply.awaitsRenumbering()) {
            return apply.isRenumberingBlocked() ? Timers.NOT_SCHEDULED : 0;
        }
        return state.nextTimerMs();
    }

    private long nowMs(final OwnedState state) {
        final long reachedMs = Math.max(writtenMs, state.timeMs());
        if (steady != null) {
            final CommandWaits own = waits();
            lagMs = own == null ? 0 : own.lagMs();
            return steady.timeMs(reachedMs, lagMs);
        }
        if (clock == null) {
            clock = new SlewedClock();
        }
        return clock.timeMs(machineTimeMs.getAsLong(), reachedMs);
    }

    private boolean tryWrite(final long timeMs) {
        if (apply.commandVersion() < timedSince || apply.isRenumberingBlocked() || !log.canTake(FRAME_BYTES)) {
            return false;
        }
        final long index = raft.propose(1);
        if (index < 0) {
            return false;
        }
        time = Time.SET;
        writtenMs = timeMs;
        writtenLagMs = lagMs;
        writtenIndex = index;
        writtenTerm = raft.term();
        if (entry == null) {
            entry = new TimeEntryEncoder()
                    .wrapAndApplyHeader(new UnsafeBuffer(new byte[ClockLag.END]), 0, new MessageHeaderEncoder());
        }
        final int length = ClockLag.put(entry.timeMs(timeMs).buffer(), lagMs);
        log.append(index, writtenTerm, EntryType.TIME, entry.buffer(), 0, length);
        return true;
    }
}
