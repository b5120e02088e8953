package io.balsa.apply;

import io.balsa.apply.call.CallScratch;
import io.balsa.log.segment.ParkUntil;
import org.agrona.concurrent.Agent;
import org.jspecify.annotations.Nullable;

/**
 * The agent of one thread of an {@link ApplyPool}.
 *
 * <p>Errors: an exception ends only its turn. The duty cycle throws it when it takes that replica's state back.
 */
public final class ApplyThread implements Agent {
    /** The work of one replica. */
    interface Turn {
        void run(ApplyScratch scratch);
    }

    /** The turns that wait for a thread. */
    interface Turns {
        boolean hasTurn();

        /** Returns the oldest waiting turn, or null. The calling thread must count as busy, because the turn may block it. */
        @Nullable
        Turn next();
    }

    private final Turns pool;
    private final ApplyScratch scratch;
    private final ParkUntil idleStrategy;
    private volatile boolean isBusy;

    ApplyThread(final Turns pool, final ApplyScratch scratch) {
        this.pool = pool;
        this.scratch = scratch;
        idleStrategy = new ParkUntil(pool::hasTurn, () -> ParkUntil.USUAL_NS);
    }

    @Override
    public String roleName() {
        return "apply";
    }

    /** Returns whether {@link #doWork} would find a turn. */
    public boolean hasTurn() {
        return pool.hasTurn();
    }

    /** Returns false if the thread is in a turn. */
    boolean tryWake() {
        if (isBusy) {
            return false;
        }
        idleStrategy.wake();
        return true;
    }

    @Override
    public int doWork() {
        if (!hasTurn()) {
            return 0;
        }
        isBusy = true;
        final Turn turn = pool.next();
        if (turn != null) {
            turn.run(scratch);
        }
        isBusy = false;
        return 1;
    }

    /** Returns the strategy that parks the thread until the next turn. */
    public ParkUntil idleStrategy() {
        return idleStrategy;
    }

    /** Returns the scratch for calls on this thread. */
    public CallScratch scratch() {
        return scratch.calls;
    }
}
