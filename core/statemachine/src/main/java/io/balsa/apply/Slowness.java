package io.balsa.apply;

/**
 * Decides whether a state machine is too slow for the duty cycle. Slow batches run up a debt, and quick calls pay it off.
 *
 * <p>Cold code and a busy machine look like a slow state machine, so the verdict ends when the debt is paid. But each new verdict starts
 * with a far higher debt than the last. So a state machine that is slow in bursts delays the other groups only a few times.
 *
 * <p>Threading: the owner of the state.
 */
final class Slowness {
    /** The unit of the debt is the time of a quick call: this many of them fit into the time limit of a batch. */
    static final int CALLS_PER_LIMIT = 16;

    /** The debt of a typical pause of the JVM or the machine. */
    private static final int PAUSE = 8 * CALLS_PER_LIMIT;

    private static final int TOLERATED = 5 * PAUSE;
    private static final int FIRST_DEBT = 4 * TOLERATED;
    private static final int GROWTH = 16;
    private static final int MOST_DEBT = 1 << 29;

    private int debt;
    /** The debt with which the latest verdict has started; 0 before the first. */
    private int ceiling;

    private boolean isSlow;

    /** Counts a batch of entries or queries that has taken {@code usedNs} of a time limit. */
    void onBatch(final int count, final long usedNs, final long limitNs) {
        final long owed = Math.max(0, debt + (usedNs < limitNs ? -count : costOfOverrun(count, usedNs, limitNs)));
        if (!isSlow && owed > TOLERATED) {
            isSlow = true;
            ceiling = Math.clamp((long) GROWTH * ceiling, FIRST_DEBT, MOST_DEBT);
            debt = ceiling;
        } else {
            debt = (int) Math.min(owed, Math.max(ceiling, TOLERATED));
            isSlow &= debt > 0;
        }
    }

    private long costOfOverrun(final int count, final long usedNs, final long limitNs) {
        final long excess = usedNs * CALLS_PER_LIMIT / limitNs - count;
        if (isSlow) {
            // Only a state machine whose batches nearly never use up their time may return.
            return Math.max(excess, PAUSE);
        }
        // A first verdict needs several batches, because the first calls load classes, and a pause can hit any call.
        return ceiling == 0 ? Math.min(excess, PAUSE) : excess;
    }

    boolean isSlow() {
        return isSlow;
    }
}
