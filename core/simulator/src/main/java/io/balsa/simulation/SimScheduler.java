package io.balsa.simulation;

import java.util.Arrays;

/**
 * Simulated time. Events run in the order of their time; if times are equal, in the order in which they were scheduled. Idle time costs
 * nothing.
 *
 * <p>One event at a time may advance the time while it runs: {@link #pass}.
 *
 * <p>The events are sorted, with the next one at the end. Most new events happen soon, so only few others must be moved.
 *
 * <p>Threading: one thread.
 */
public final class SimScheduler {
    private static final int FIRST_CAPACITY = 1024;
    private static final long HASH_MULTIPLIER = 0x9E37_79B9_7F4A_7C15L;

    private long[] times = new long[FIRST_CAPACITY];
    private Runnable[] actions = new Runnable[FIRST_CAPACITY];
    private int size;
    private long nowNs;
    private long hash;
    private boolean isPassing;

    /** Returns the time since the start of the run. */
    public long nowNs() {
        return nowNs;
    }

    /** Returns a hash of all events; equal runs have equal hashes. */
    public long hash() {
        return hash;
    }

    /** Adds the effect of an event to the hash of the run. */
    public void note(final long value) {
        hash = (Long.rotateLeft(hash, 5) ^ value) * HASH_MULTIPLIER;
    }

    /** Schedules an event after {@code delayNs}, at least 0. */
    public void after(final long delayNs, final Runnable action) {
        at(nowNs + delayNs, action);
    }

    /** Schedules an event at a time, but not before the current one. */
    public void at(final long timeNs, final Runnable action) {
        if (size == times.length) {
            times = Arrays.copyOf(times, 2 * size);
            actions = Arrays.copyOf(actions, 2 * size);
        }
        final long time = Math.max(nowNs, timeNs);
        int place = size;
        while (place > 0 && times[place - 1] <= time) {
            place--;
        }
        if (place < size) {
            System.arraycopy(times, place, times, place + 1, size - place);
            System.arraycopy(actions, place, actions, place + 1, size - place);
        }
        times[place] = time;
        actions[place] = action;
        size++;
    }

    /** Runs all events until {@code untilNs}. */
    public void runUntil(final long untilNs) {
        while (size > 0 && times[size - 1] <= untilNs) {
            size--;
            nowNs = times[size];
            note(nowNs);
            actions[size].run();
        }
        // An event may have advanced the time further.
        nowNs = Math.max(nowNs, untilNs);
    }

    /** Returns whether an event is advancing the time while it runs. */
    public boolean isPassing() {
        return isPassing;
    }

    /**
     * Advances the time within an event: other events run before it continues. None of them may do the same, because it could only continue
     * after this one.
     */
    public void pass(final long ns) {
        if (isPassing) {
            throw new IllegalStateException("another event lets time pass");
        }
        isPassing = true;
        try {
            runUntil(nowNs + ns);
        } finally {
            isPassing = false;
        }
    }
}
