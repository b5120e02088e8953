package io.balsa.node.host;

import io.balsa.node.events.GroupEvents;
import io.balsa.node.replica.Replica;
import io.balsa.node.replica.Schedule;
import io.balsa.pool.BufferPool;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The place of a replica in the lists of its loop. It exists before the replica, whose parts need their {@link Schedule}.
 *
 * <p>Threading: the loop, except for {@link #wakeUp}.
 */
final class Slot implements Schedule {
    final AtomicBoolean isWoken = new AtomicBoolean();
    private final ReadyList ready;
    private final TickList ticks;
    private final GroupEvents events;
    private int groupId;
    private @Nullable Replica replica;
    private @Nullable RecordQueue requests;

    // Fields of RequestQueues
    long unsyncedFromIndex;
    int unsyncedBytes;
    long waitingSinceTick;
    long sweptTick;

    // Fields of ReadyList
    @Nullable
    Slot nextWoken;

    boolean isReady;
    boolean hasWorked;

    // Fields of TickList
    boolean isAwake;
    boolean isQueued;
    boolean isUrgent;
    boolean isOverdue;
    boolean isInBacklog;

    long earliestVisitTick;

    // Fields of AlarmWheel
    long alarmTick = AlarmWheel.NEVER;
    int alarmNumber;

    Slot(final ReadyList ready, final TickList ticks, final GroupEvents events) {
        this.events = events;
        this.ready = ready;
        this.ticks = ticks;
    }

    int groupId() {
        return groupId;
    }

    boolean isRunning() {
        return replica != null;
    }

    /** Returns the replica, and attributes the following events to its group. */
    Replica replica() {
        events.enter(groupId);
        return Objects.requireNonNull(replica);
    }

    void start(final Replica started) {
        replica = started;
        groupId = started.parts().groupId();
        ticks.wake(this);
        markReady();
    }

    /** Releases the replica. The lists drop this slot when they next reach it. */
    void stop() {
        replica = null;
        if (requests != null) {
            requests.clear();
        }
    }

    /** Returns the requests that wait for this replica. */
    RecordQueue requests(final BufferPool pool) {
        if (requests == null) {
            requests = new RecordQueue(pool);
        }
        return requests;
    }

    boolean hasRequests() {
        return requests != null && !requests.isEmpty();
    }

    @Override
    public void markReady() {
        if (replica != null) {
            replica.onNews();
        }
        markRoutine();
    }

    @Override
    public void markRoutine() {
        events.enter(groupId);
        ready.add(this);
    }

    @Override
    public void wakeUp() {
        ready.wakeUp(this);
    }

    @Override
    public long ticks() {
        return ticks.count();
    }
}
