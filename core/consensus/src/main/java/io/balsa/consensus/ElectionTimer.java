package io.balsa.consensus;

/**
 * Counts the ticks since the last message from a leader. After a random timeout, the node starts an election. Each restart of the timer
 * draws a random timeout between a minimum and an exclusive maximum, so two nodes rarely start an election at the same time (paper, 5.2).
 *
 * <p>The random numbers come from a seed, so a run can be repeated exactly. Threading: the owner of the {@link Raft}.
 */
final class ElectionTimer {
    private final TickClock clock;
    private int leastTicks;
    private int mostTicks;
    private long randomState;
    private long startedAtTick;
    private int timeoutTicks;
    private int extraTicks;

    ElectionTimer(final TickClock clock, final int leastTicks, final int mostTicks, final long seed) {
        this.clock = clock;
        this.randomState = seed == 0 ? 0x9E3779B97F4A7C15L : seed;
        configure(leastTicks, mostTicks);
    }

    /**
     * Changes the minimum and maximum of the timeout, and picks a new random timeout. The old timeout must not stay in use: it may be
     * below the new minimum, and a lease relies on that minimum. Messages from a leader reset only the elapsed time, not the timeout.
     */
    void configure(final int least, final int most) {
        leastTicks = least;
        mostTicks = most;
        draw();
    }

    /** Returns the number of ticks so far. */
    long now() {
        return clock.now();
    }

    /** Replaces the current election timeout. */
    void timeoutAfter(final int ticks) {
        timeoutTicks = ticks;
        clock.wake();
    }

    /** Starts a new period with a new random timeout. */
    void restart() {
        startedAtTick = clock.now();
        draw();
    }

    /** Extends the current election timeout. Replaces an earlier extension. */
    void prolong(final int ticks) {
        timeoutTicks += ticks - extraTicks;
        extraTicks = ticks;
        clock.wake();
    }

    /** Returns whether the time since the timer's start is still shorter than the extension set by {@link #prolong}. */
    boolean isInExtraTime() {
        return elapsedTicks() < extraTicks;
    }

    /** Returns the number of ticks since the current period started. */
    long elapsedTicks() {
        return clock.now() - startedAtTick;
    }

    /** Restarts the timer with the same timeout. Called after this node has heard from a leader or has voted for a candidate. */
    void onHeard() {
        startedAtTick = clock.now();
    }

    /** Returns whether the node should start an election. */
    boolean hasTimedOut() {
        return clock.now() >= dueAtTick();
    }

    /** Returns the tick at which the timeout ends, if no leader sends a message. */
    long dueAtTick() {
        return startedAtTick + timeoutTicks;
    }

    /** Returns whether the node has heard from a leader within the minimum timeout. The node should then not vote (dissertation, 4.2.3). */
    boolean isWithinLeastTimeout() {
        return clock.now() - startedAtTick < leastTicks;
    }

    private void draw() {
        clock.wake();
        extraTicks = 0;
        timeoutTicks = leastTicks + (int) Long.remainderUnsigned(nextRandom(), mostTicks - leastTicks);
    }

    /**
     * Returns the next number of the xorshift64* generator (Marsaglia, Vigna). It is small and fast, and good enough to give nodes
     * different timeouts.
     */
    private long nextRandom() {
        long x = randomState;
        x ^= x >>> 12;
        x ^= x << 25;
        x ^= x >>> 27;
        randomState = x;
        return (x * 0x2545F4914F6CDD1DL) >>> 16;
    }
}
