package io.balsa.node.groups;

import io.balsa.node.host.PartSettings;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Decides which replicas a tick of the host visits. A sleeping replica costs nothing until its alarm or its next input.
 *
 * <p>If many replicas are awake, each tick visits only a share of them. Each core catches up with {@link #count} by itself.
 *
 * <p>Threading: the loop.
 */
final class TickList {
    /** Up to this number of awake replicas, each tick visits all of them. */
    private static final int LEAST_VISITS = 128;

    /**
     * Alarms per tick. Without a limit, each late tick would wake more replicas, and make the next one later. The alarms of awake leaders do
     * not count, because their followers would time out.
     */
    private static final int MOST_ALARMS = 512;

    private final ArrayDeque<Slot> awake = new ArrayDeque<>();
    private final ArrayDeque<Slot> backlog = new ArrayDeque<>();
    private final AlarmWheel alarms = new AlarmWheel();
    private final int longestGapTicks;
    /** Number of ticks that the host has run. */
    private long tick;
    /** Like {@link #tick}, with the missed ticks. */
    private long elapsedTicks;

    private int visitsPerTick;
    private int visitsLeft;

    TickList(final int electionTicks) {
        longestGapTicks = PartSettings.longestGapTicks(electionTicks);
    }

    long count() {
        return tick;
    }

    /** Like {@link #count}, with the missed ticks. */
    long elapsedCount() {
        return elapsedTicks;
    }

    /**
     * Plans the next visit of a replica.
     *
     * @param sleepTicks through how many ticks it sleeps, {@link AlarmWheel#NEVER} until its next input
     * @param byClock whether missed ticks count. The core counts none, so visits for its timeouts would come too early, again and again
     * @param mayPostpone whether to drop an earlier visit
     */
    void schedule(final Slot slot, final long sleepTicks, final boolean byClock, final boolean mayPostpone) {
        final long alarmTick = sleepTicks == AlarmWheel.NEVER ? sleepTicks : elapsedTicks + sleepTicks + 1;
        slot.isUrgent = byClock && !mayPostpone;
        slot.isOverdue &= !mayPostpone;
        if (sleepTicks == 0) {
            wake(slot);
        } else if (mayPostpone || (!slot.isAwake && alarmTick < slot.alarmTick)) {
            slot.isAwake = false;
            slot.earliestVisitTick = byClock ? 0 : tick + sleepTicks;
            alarms.set(slot, alarmTick);
        }
    }

    void remove(final Slot slot) {
        slot.isAwake = false;
        slot.isOverdue = false;
        alarms.remove(slot);
    }

    void wake(final Slot slot) {
        alarms.set(slot, AlarmWheel.NEVER);
        slot.isOverdue = false;
        slot.isAwake = true;
        if (!slot.isQueued) {
            slot.isQueued = true;
            awake.add(slot);
        }
    }

    /** Begins a tick of the host. The caller then visits each slot of {@link #nextDue}, and plans its next visit. */
    void beginTick(final long missedTicks) {
        elapsedTicks += 1 + missedTicks;
        ringAlarms();
        tick++;
        // The share falls only slowly. Otherwise the end of the queue would wait longer while the replicas before it
        // begin to rest.
        visitsPerTick = Math.max(awake.size() / longestGapTicks + 1, visitsPerTick - 1 - visitsPerTick / LEAST_VISITS);
        // A late tick makes up for the missed visits, because the followers on other hosts have kept counting.
        visitsLeft = (int) Math.min(awake.size(), Math.max(LEAST_VISITS, visitsPerTick * (1 + missedTicks)));
    }

    private void ringAlarms() {
        for (Slot slot = alarms.poll(elapsedTicks); slot != null; slot = alarms.poll(elapsedTicks)) {
            if (tick < slot.earliestVisitTick) {
                alarms.set(slot, elapsedTicks + slot.earliestVisitTick - tick);
            } else if (slot.isUrgent) {
                wake(slot);
            } else {
                slot.isOverdue = true;
                slot.isInBacklog = slot.isInBacklog || backlog.add(slot);
            }
        }
        for (int left = MOST_ALARMS; left > 0 && !backlog.isEmpty(); ) {
            final Slot slot = backlog.remove();
            slot.isInBacklog = false;
            if (slot.isOverdue) {
                wake(slot);
                left--;
            }
        }
    }

    @Nullable
    Slot nextDue() {
        while (visitsLeft > 0) {
            visitsLeft--;
            final Slot slot = awake.remove();
            slot.isQueued = false;
            if (slot.isAwake) {
                slot.isAwake = false;
                return slot;
            }
        }
        return null;
    }

    int awakeCount() {
        return awake.size();
    }

    /** Returns a number of next ticks that visit no replica. */
    long quietTicks() {
        return awake.isEmpty() && backlog.isEmpty()
                ? Math.max(0, alarms.quietUntil(elapsedTicks + 1 + longestGapTicks) - elapsedTicks - 1)
                : 0;
    }
}
