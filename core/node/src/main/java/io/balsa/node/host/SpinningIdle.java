package io.balsa.node.host;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;

/**
 * Lets a thread check for work repeatedly for a limited time before it sleeps. Work that arrives during this time needs no wake-up by the
 * operating system. A wake-up usually costs more than the work itself.
 *
 * <p>The spinning time starts when the last work has ended. If the thread wakes up and finds no work, it sleeps again immediately. So an
 * idle thread does not spin. Threading: one thread.
 */
final class SpinningIdle implements IdleStrategy {
    private final NanoClock clock;
    private final long spinNs;
    private final IdleStrategy sleep;
    private boolean idle;
    private long idleSinceNs;

    /**
     * Creates the strategy. The thread is assumed to be busy at first.
     *
     * @param spinNs how long the thread checks for work, in nanoseconds; 0 to sleep immediately
     * @param sleep strategy to use after this time
     */
    SpinningIdle(final NanoClock clock, final long spinNs, final IdleStrategy sleep) {
        this.clock = clock;
        this.spinNs = spinNs;
        this.sleep = sleep;
    }

    @Override
    public void idle(final int workCount) {
        if (workCount > 0) {
            reset();
        } else {
            idle();
        }
    }

    @Override
    public void idle() {
        if (spins()) {
            Thread.onSpinWait();
        } else {
            sleep.idle();
        }
    }

    private boolean spins() {
        if (spinNs == 0) {
            return false;
        }
        final long nowNs = clock.nanoTime();
        if (!idle) {
            idle = true;
            idleSinceNs = nowNs;
        }
        return nowNs - idleSinceNs < spinNs;
    }

    @Override
    public void reset() {
        idle = false;
        sleep.reset();
    }

    @Override
    public String alias() {
        return "spin-then-" + sleep.alias();
    }
}
