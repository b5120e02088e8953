package io.balsa.simulation.service;

import io.balsa.simulation.SimClock;
import io.balsa.simulation.SimScheduler;

/**
 * Troubles of the state machine on one node: a command that blocks, and a lack of memory. The other nodes apply the same command without them.
 *
 * <p>Threading: one thread.
 */
public final class CommandTrouble {
    private final SimScheduler scheduler;
    private final SimClock clock;
    private long blockedUntilNs;
    private boolean isMemoryExhausted;

    /** The error of a state machine, which is an excuse for a node to stop. */
    public static final class NoMemory extends OutOfMemoryError {
        private static final long serialVersionUID = 1L;

        private NoMemory() {
            super("the state machine has no memory for a command");
        }
    }

    public CommandTrouble(final SimScheduler scheduler, final SimClock clock) {
        this.scheduler = scheduler;
        this.clock = clock;
    }

    /** The next command returns at this simulated time at the earliest. */
    public void blockUntil(final long untilNs) {
        blockedUntilNs = untilNs;
    }

    public long blockedUntilNs() {
        return blockedUntilNs;
    }

    /** The next command throws {@link NoMemory}. */
    public void exhaustMemory() {
        isMemoryExhausted = true;
    }

    /** No later command has trouble. */
    public void heal() {
        blockedUntilNs = 0;
        isMemoryExhausted = false;
    }

    /** The state machine starts to apply a command. */
    public void beforeCommand() {
        if (isMemoryExhausted) {
            isMemoryExhausted = false;
            throw new NoMemory();
        }
        clock.spend(Math.max(0, blockedUntilNs - scheduler.nowNs()));
        blockedUntilNs = 0;
    }
}
