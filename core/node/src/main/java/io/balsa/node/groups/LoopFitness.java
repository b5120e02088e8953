package io.balsa.node.groups;

import io.balsa.client.Impairment;
import io.balsa.node.host.BlockedCalls;
import io.balsa.node.host.DiskStall;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * What keeps all replicas of a loop from serving: a full or stalled disk, or a call that blocks the loop. They get no tick in which they
 * could notice it.
 *
 * <p>Threading: the loop ticks, and any thread may read.
 */
final class LoopFitness implements Supplier<@Nullable Impairment> {
    private final NanoClock clock;
    private final BlockedCalls calls;
    private final DiskStall stall;
    private final long limitNs;

    private volatile boolean isFull;
    private volatile long fullSinceNs;

    /** @param limitNs time for which a call may block the loop */
    LoopFitness(final NanoClock clock, final BlockedCalls calls, final DiskStall stall, final long limitNs) {
        this.stall = stall;
        this.clock = clock;
        this.calls = calls;
        this.limitNs = limitNs;
    }

    void tick(final long nowNs, final boolean hasRoom) {
        if (isFull == hasRoom) {
            fullSinceNs = nowNs;
            isFull = !hasRoom;
        }
    }

    boolean isFull() {
        return isFull;
    }

    boolean isBlocked() {
        return calls.blockedNs() > limitNs;
    }

    /** Returns whether a task for this loop, or a write to its log, may never end. */
    boolean hangs() {
        return isBlocked() || stall.get() != null;
    }

    @Override
    public @Nullable Impairment get() {
        if (isBlocked()) {
            return new Impairment(
                    Impairment.Cause.SLOW_STATE_MACHINE, TimeUnit.NANOSECONDS.toMillis(calls.blockedNs()));
        }
        return isFull
                ? new Impairment(
                        Impairment.Cause.FULL_DISK, TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - fullSinceNs))
                : stall.get();
    }
}
