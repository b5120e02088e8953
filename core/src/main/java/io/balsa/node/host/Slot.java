package io.balsa.node.host;

import io.balsa.node.replica.Replica;
import io.balsa.node.replica.Schedule;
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
    private @Nullable Replica replica;

    // Fields of ReadyList
    @Nullable
    Slot nextWoken;

    boolean isReady;
    boolean hasWorked;

    // Fields of TickList
    boolean isAwake;
    boolean isQueued;
    long visitTick;
    long inputTick;
    long alarmTick = TickList.NEVER;

    Slot(final ReadyList ready, final TickList ticks) {
        this.ready = ready;
        this.ticks = ticks;
    }

    boolean isRunning() {
        return replica != null;
    }

    Replica replica() {
        return Objects.requireNonNull(replica);
    }

    void start(final Replica started) {
        replica = started;
        ticks.schedule(this, 0);
        markReady();
    }

    /** Releases the replica. The lists drop this slot when they next reach it. */
    void stop() {
        replica = null;
    }

    @Override
    public void markReady() {
        ticks.onInput(this);
        ready.add(this);
    }

    @Override
    public void wakeUp() {
        ready.wakeUp(this);
    }
}
