package io.balsa.consensus;

/**
 * Counts ticks, and stores the earliest tick at which a timeout may expire. Until then, a tick costs only an increment and a comparison.
 * This matters because a process may have many thousands of idle groups.
 *
 * <p>A class with a timeout stores the tick at which the timeout started, in a field whose name ends with {@code AtTick}. The class must
 * call {@link #wake} whenever its deadline may have moved to an earlier tick. Postponing a deadline needs no call, because checking a
 * deadline too early is harmless.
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
