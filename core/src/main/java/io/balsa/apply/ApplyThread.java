package io.balsa.apply;

import io.balsa.apply.call.CallScratch;
import io.balsa.log.segment.ParkUntil;
import org.agrona.concurrent.Agent;

/**
 * The agent of one thread of an {@link ApplyPool}.
 *
 * <p>Errors: an exception ends only its turn. The duty cycle throws it when it takes that replica's state back.
 */
public final class ApplyThread implements Agent {
    private final ApplyPool pool;
    private final ApplyScratch scratch;
    private final ParkUntil idleStrategy;
    private volatile boolean isBusy;

    ApplyThread(final ApplyPool pool, final ApplyScratch scratch) {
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
        final ApplyTurns turn = pool.next();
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
