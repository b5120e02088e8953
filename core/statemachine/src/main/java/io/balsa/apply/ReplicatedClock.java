package io.balsa.apply;

import io.balsa.apply.call.MachineCalls;
import io.balsa.apply.progress.ApplyProgress;
import io.balsa.apply.progress.OpenWork;
import io.balsa.apply.timer.PagedArray;
import io.balsa.apply.timer.TimerQueue;
import io.balsa.apply.timer.TimerSet;
import io.balsa.codec.sbe.entry.TimeEntryDecoder;
import io.balsa.log.LogCursor;
import io.balsa.monitoring.Logs;
import io.balsa.statemachine.Renumbering;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateMemory;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import io.balsa.statemachine.UnknownVersionException;
import org.jspecify.annotations.Nullable;

/**
 * The clock of the cluster and its timers on one replica. Only log entries change the time, so a timer expires at the same position of the
 * log on all replicas.
 *
 * <p>Threading: the apply thread.
 */
final class ReplicatedClock implements Timers {
    private static final System.Logger LOG = Logs.named("io.balsa.statemachine");
    /** Memory that is counted for a timer. This is about twice its usual size. */
    static final int BYTES_PER_TIMER = 64;

    /** Shared by all replicas that have not used their clock. It never changes. */
    private static final TimerSet NO_TIMERS = new TimerSet();

    private final @Nullable TimedStateMachine machine;
    private final MachineCalls calls;
    private final ApplyProgress progress;
    private final long maxTimers;
    private TimerSet timers = NO_TIMERS;
    private Renumbering renumbering = Renumbering.NONE;
    private long expiryTerm;
    private boolean hasWarned;

    /** @param stateMachine gets the clock if it is a {@link TimedStateMachine} */
    ReplicatedClock(final StateMachine stateMachine, final MachineCalls calls) {
        this(
                stateMachine,
                calls,
                Math.max(StateMemory.limitBytes(), Runtime.getRuntime().maxMemory()) / BYTES_PER_TIMER);
    }

    ReplicatedClock(final StateMachine stateMachine, final MachineCalls calls, final long maxTimers) {
        this.maxTimers = maxTimers;
        machine = stateMachine instanceof TimedStateMachine timed ? timed : null;
        this.calls = calls;
        progress = calls.progress();
        if (machine != null) {
            machine.useTimers(this);
        }
    }

    /** Lets a restored state raise its numbers at its first time entry. */
    void beforeTimers(final Renumbering ofState) {
        renumbering = ofState;
    }

    /**
     * Sets the clock to the time in an entry, and handles at most one expired timer. So the node can handle messages between two timers,
     * even if a million timers are due.
     *
     * @return true if the entry is complete; otherwise this method must be called again with the same entry
     */
    boolean onEntry(final LogCursor cursor, final ApplyScratch scratch) {
        PayloadLength.check(cursor, TimeEntryDecoder.BLOCK_LENGTH);
        final TimedStateMachine timed = timed();
        final TimeEntryDecoder entry =
                scratch.timeEntry.wrapAndApplyHeader(cursor.buffer(), cursor.payloadOffset(), scratch.header);
        progress.timeMs(Math.max(timeMs(), entry.timeMs()));
        if (renumbering.isDue() && progress.commandVersion() >= renumbering.sinceVersion()) {
            renumbering.run(cursor.index(), timeMs());
        }
        final TimerQueue.Step step = ownTimers().advance(timeMs());
        if (step != TimerQueue.Step.EXPIRED) {
            return step == TimerQueue.Step.DONE;
        }
        expiryTerm = cursor.term();
        calls.expire(timed, timers.expiredId(), timers.expiredAt());
        expiryTerm = 0;
        return false;
    }

    /**
     * Returns whether there is memory for more timers. If not, the leader must reject all commands, because only the state machine knows
     * which of them start a timer.
     */
    boolean hasRoom() {
        final int count = timers.size();
        if (count < maxTimers) {
            return true;
        }
        if (!hasWarned) {
            hasWarned = true;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the state machine has too many timers, so commands are rejected until some have expired: timers="
                            + count + ", limit=" + maxTimers + "; raise -XX:MaxDirectMemorySize on every node");
        }
        return false;
    }

    /** Removes some timers, and returns the clock of a new group that has them. Returns null as {@link #image} does. */
    @Nullable
    ClockImage handOver(final long[] timerIds) {
        final TimerSet moved = new TimerSet();
        for (final long timerId : timerIds) {
            final long expiryMs = expiryMs(timerId);
            if (cancel(timerId)) {
                moved.put(timerId, expiryMs);
            }
        }
        final ClockImage image = timeMs() == 0 && moved.size() == 0 ? null : new ClockImage(timeMs(), moved);
        moved.clear();
        return image;
    }

    /** Removes the timers, and frees their memory. */
    void close() {
        if (timers != NO_TIMERS) {
            timers.clear();
        }
    }

    /** Returns a copy for a snapshot, or null if the clock was never set and there are no timers. */
    @Nullable
    ClockImage image() {
        return timeMs() == 0 && timers.size() == 0 ? null : new ClockImage(timeMs(), timers);
    }

    /**
     * Sets the time and the timers from a snapshot. If the snapshot contains no clock, the time is 0.
     *
     * @param newTimers the id and the expiry of each timer
     */
    void restore(final long newTimeMs, final PagedArray newTimers, final int count) {
        if (newTimeMs != 0) {
            timed();
        }
        progress.timeMs(newTimeMs);
        if (newTimeMs != 0 || count > 0 || timers != NO_TIMERS) {
            ownTimers().load(newTimeMs, newTimers, count);
        }
    }

    /** Returns a lower bound for the time at which the next timer expires, see {@link TimerQueue#nextExpiry}. */
    long nextExpiryMs() {
        return timers.nextExpiry();
    }

    /** Returns a hash of time and timers, 0 if the clock was never set. */
    long stateHash() {
        return timeMs() + timers.hash();
    }

    @Override
    public long timeMs() {
        return progress.timeMs();
    }

    @Override
    public void schedule(final long timerId, final long expiryMs) {
        calls.checkApplying();
        if (expiryMs == NOT_SCHEDULED) {
            throw new IllegalArgumentException(
                    "the expiry time of a timer is invalid: timerId=" + timerId + ", timeMs=" + expiryMs);
        }
        ownTimers().put(timerId, Math.max(expiryMs, timeMs() + 1));
        calls.onTimerChanged(timerId, expiryMs);
    }

    @Override
    public boolean cancel(final long timerId) {
        calls.checkApplying();
        calls.onTimerChanged(timerId, NOT_SCHEDULED);
        return timers.remove(timerId);
    }

    @Override
    public long expiryMs(final long timerId) {
        return timers.expiryOf(timerId);
    }

    @Override
    public long expiryTerm() {
        return expiryTerm;
    }

    @Override
    public int count() {
        return timers.size();
    }

    @Override
    public long[] ids() {
        return timers.ids();
    }

    private TimerSet ownTimers() {
        if (timers == NO_TIMERS) {
            timers = new TimerSet();
            progress.mark(OpenWork.TIMERS);
        }
        return timers;
    }

    private TimedStateMachine timed() {
        if (machine == null) {
            throw new UnknownVersionException("the log sets a clock, but this state machine does not implement "
                    + TimedStateMachine.class.getSimpleName());
        }
        return machine;
    }
}
