package io.balsa.simulation.tcp;

import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.SimViolation;

/**
 * The single thread of a client program, which does its work and then waits in its selector. In simulated time, there is no waiting: the
 * work is repeated when something is ready or the timeout has passed.
 *
 * <p>Threading: one thread.
 */
public final class SimProgram implements SimSelector.Owner {
    private static final String PROPERTY = "a client that has nothing to do waits";

    private static final long MILLI_NS = 1_000_000;
    private static final int MOST_ROUNDS = 1_000;

    private final SimScheduler scheduler;
    private final Runnable work;
    private final Runnable onTime = this::onTime;
    private boolean isRunning;
    private boolean waits;
    private boolean isPaused;
    private boolean hasEnded;
    private long waitsUntilNs;
    /** Time of the next event that checks the timeout. */
    private long nextLookNs = Long.MAX_VALUE;

    /** Creates a program that has not started yet; {@code work} ends by waiting in the selector, unless there is more to do. */
    public SimProgram(final SimScheduler scheduler, final Runnable work) {
        this.scheduler = scheduler;
        this.work = work;
    }

    /** Works until there is nothing to do, unless it is paused or has ended. */
    public void run() {
        if (isPaused || hasEnded) {
            return;
        }
        isRunning = true;
        waits = false;
        for (int round = 0; !waits; round++) {
            if (round == MOST_ROUNDS) {
                throw new SimViolation(PROPERTY, "it goes on and on: rounds=" + round);
            }
            work.run();
        }
        isRunning = false;
        lookLater();
    }

    /** Pauses or resumes the program. */
    public void pause(final boolean on) {
        isPaused = on;
        run();
    }

    public boolean isPaused() {
        return isPaused;
    }

    /** Ends the program. */
    public void end() {
        hasEnded = true;
        waits = true;
        waitsUntilNs = Long.MAX_VALUE;
    }

    @Override
    public void onReady() {
        if (!isRunning) {
            run();
        }
    }

    @Override
    public void onWait(final long timeoutMs) {
        waits = true;
        waitsUntilNs = scheduler.nowNs() + timeoutMs * MILLI_NS;
    }

    /** An event that is too early schedules the next one: most timeouts are extended before they are reached. */
    private void lookLater() {
        if (waitsUntilNs < nextLookNs) {
            nextLookNs = waitsUntilNs;
            scheduler.at(waitsUntilNs, onTime);
        }
    }

    private void onTime() {
        if (scheduler.nowNs() != nextLookNs) {
            return;
        }
        nextLookNs = Long.MAX_VALUE;
        if (scheduler.nowNs() >= waitsUntilNs) {
            run();
        } else {
            lookLater();
        }
    }
}
