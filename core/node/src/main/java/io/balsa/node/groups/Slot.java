package io.balsa.node.groups;

import io.balsa.node.replica.Replica;
import io.balsa.node.replica.turn.Schedule;
import io.balsa.pool.BufferPool;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import org.jspecify.annotations.Nullable;

/**
 * The place of a replica in the lists of its loop. It exists before the replica, whose parts need their {@link Schedule}.
 *
 * <p>Threading: the loop, except for {@link #wakeUp}.
 */
final class Slot implements Schedule {
    static final AtomicIntegerFieldUpdater<Slot> WOKEN = AtomicIntegerFieldUpdater.newUpdater(Slot.class, "woken");

    private final GroupReplicas loop;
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
    /** Whether work has come since the turn of this cycle began. */
    boolean staysReady;

    volatile int woken;

    // Fields of GroupReplicas
    boolean hasOpenCommands;
    /** Whether the core was drained after the last input, so that the next turn only applies. */
    boolean isDrained;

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

    Slot(final GroupReplicas loop) {
        this.loop = loop;
    }

    boolean isRunning() {
        return replica != null;
    }

    /** Returns the replica, and attributes the following events to its group. */
    Replica replica() {
        loop.events().enter(groupId);
        return Objects.requireNonNull(replica);
    }

    void start(final Replica started) {
        replica = started;
        groupId = started.groupId();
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

    /** Gives the replica a turn that visits all its parts. */
    void onWoken() {
        if (replica != null) {
            replica.onNews();
        }
        markReady();
    }

    @Override
    public void markReady() {
        loop.events().enter(groupId);
        isDrained = false;
        loop.ready().add(this);
    }

    @Override
    public void onInput() {
        loop.onInput(this);
    }

    @Override
    public void wakeUp() {
        loop.ready().wakeUp(this);
    }

    @Override
    public boolean isWoken() {
        return woken != 0;
    }

    @Override
    public boolean isAlone() {
        return loop.isAlone(this);
    }

    @Override
    public long ticks() {
        return loop.ticks().count();
    }

    @Override
    public long elapsedTicks() {
        return loop.ticks().elapsedCount();
    }
}
