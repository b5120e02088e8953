package io.balsa.consensus;

/**
 * Counts ticks and stores the next tick at which there may be work. Each tick before that costs only an increment and a comparison. This
 * matters because a process may have many thousands of idle groups.
 *
 * <p>A class that waits for a time stores the start tick in a field whose name ends with {@code AtTick}. If its deadline may become
 * earlier, the class calls {@link #wake}. If the deadline becomes later, no call is needed, because an early check of the deadline has no
 * effect.
 *
 * <p>Threading: the owner of the {@link Raft}.
 */
final class TickClock {
    private long nowTick;
    private long dueAtTick;

    /** @return whether there may be work at this tick */
    boolean tick() {
        return ++nowTick >= dueAtTick;
    }

    /** Returns the number of ticks so far. */
    long now() {
        return nowTick;
    }

    /** Sets the next tick at which there may be work. */
    void sleepUntil(final long tick) {
        dueAtTick = tick;
    }

    /** Makes sure that the next tick is not skipped. Call this when a deadline may have changed. */
    void wake() {
        dueAtTick = 0;
    }
}
