package io.balsa.node.host;

import io.balsa.node.replica.leadership.LeadershipNotice;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Decides which replicas a tick of the host visits. A resting replica costs nothing until its alarm or its next input.
 *
 * <p>If many replicas are awake, each tick visits only a share of them. Each core catches up with {@link #count} by itself.
 *
 * <p>Threading: the loop.
 */
final class TickList {
    static final long NEVER = Long.MAX_VALUE;
    /** Up to this number of awake replicas, each tick visits all of them. */
    private static final int LEAST_VISITS = 128;

    /** Alarms per tick. Without a limit, each late tick would wake more replicas, and make the next one later. */
    private static final int MOST_ALARMS = 512;

    private final ArrayDeque<Slot> awake = new ArrayDeque<>();
    private final PriorityQueue<Slot> alarms = new PriorityQueue<>(Comparator.comparingLong(slot -> slot.alarmTick));
    private final int longestGapTicks;
    /** Number of ticks that the host has run. */
    private long tick;
    /** Like {@link #tick}, with the missed ticks. */
    private long elapsedTicks;

    private int visitsPerTick;
    private int visitsLeft;

    TickList(final int electionTicks) {
        longestGapTicks = LeadershipNotice.longestGapTicks(electionTicks);
    }

    long count() {
        return tick;
    }

    /** @param restTicks through how many ticks the replica rests: 0 if it is awake, {@link #NEVER} until its next input */
    void schedule(final Slot slot, final long restTicks) {
        if (restTicks == 0) {
            wake(slot);
            return;
        }
        slot.isAwake = false;
        slot.earliestVisitTick = 0;
        // An earlier alarm stays. It costs one needless visit, which is cheaper than a search in the heap.
        if (restTicks < slot.alarmTick - elapsedTicks - 1) {
            cancelAlarm(slot);
            slot.alarmTick = elapsedTicks + restTicks + 1;
            alarms.add(slot);
        }
    }

    /**
     * Like {@link #schedule}, for a replica that waits for a timeout of its core. The core counts no missed ticks, so on an overloaded
     * loop the visits by the clock would come too early, again and again.
     */
    void scheduleTimeout(final Slot slot, final long restTicks) {
        schedule(slot, restTicks);
        slot.earliestVisitTick = restTicks == NEVER ? 0 : tick + restTicks;
    }

    void remove(final Slot slot) {
        slot.isAwake = false;
        cancelAlarm(slot);
    }

    private void cancelAlarm(final Slot slot) {
        if (slot.alarmTick != NEVER) {
            alarms.remove(slot);
            slot.alarmTick = NEVER;
        }
    }

    private void wake(final Slot slot) {
        slot.isAwake = true;
        if (!slot.isQueued) {
            slot.isQueued = true;
            awake.add(slot);
        }
    }

    /** Begins a tick of the host. The caller then visits each slot of {@link #nextDue}. */
    void beginTick(final long missedTicks) {
        elapsedTicks += 1 + missedTicks;
        int left = MOST_ALARMS;
        while (left > 0 && !alarms.isEmpty() && alarms.element().alarmTick <= elapsedTicks) {
            final Slot slot = alarms.remove();
            if (tick < slot.earliestVisitTick) {
                slot.alarmTick = elapsedTicks + slot.earliestVisitTick - tick;
                alarms.add(slot);
            } else {
                slot.alarmTick = NEVER;
                wake(slot);
                left--;
            }
        }
        tick++;
        // The share falls only slowly. Otherwise the end of the queue would wait longer while the replicas before it
        // begin to rest.
        visitsPerTick = Math.max(awake.size() / longestGapTicks + 1, visitsPerTick - 1 - visitsPerTick / LEAST_VISITS);
        // A late tick makes up for the missed visits, because the followers on other hosts have kept counting.
        visitsLeft = (int) Math.min(awake.size(), Math.max(LEAST_VISITS, visitsPerTick) * (1 + missedTicks));
    }

    @Nullable
    Slot nextDue() {
        while (visitsLeft > 0) {
            visitsLeft--;
            final Slot slot = awake.remove();
            slot.isQueued = slot.isAwake;
            if (slot.isQueued) {
                awake.add(slot);
                return slot;
            }
        }
        return null;
    }

    int awakeCount() {
        return awake.size();
    }

    /** Returns how many of the next ticks visit no replica. */
    long quietTicks() {
        if (!awake.isEmpty()) {
            return 0;
        }
        return alarms.isEmpty() ? NEVER : Math.max(0, alarms.element().alarmTick - elapsedTicks - 1);
    }
}
