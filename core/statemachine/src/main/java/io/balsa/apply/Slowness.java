package io.balsa.apply;

/**
 * Decides whether a state machine is too slow for the duty cycle. Slow batches run up a debt, and quick calls pay it off.
 *
 * <p>Cold code and a busy machine look like a slow state machine, so the verdict ends when the debt is paid. But each new verdict starts
 * with twice the debt of the last. So a state machine that is slow in bursts delays the other groups only a few times.
 *
 * <p>Threading: the owner of the state.
 */
final class Slowness {
    /** The unit of the debt is the time of a quick call: this many of them fit into the time limit of a batch. */
    static final int CALLS_PER_LIMIT = 16;

    /** A slow batch counts with its length, but at most with this. */
    private static final int MOST_PER_BATCH = 8 * CALLS_PER_LIMIT;
    /** Several batches must be slow, because the first calls load classes, and a pause can hit any call. */
    private static final int TOLERATED = 5 * MOST_PER_BATCH;

    private static final int FIRST_DEBT = 4 * TOLERATED;
    private static final int MOST_DEBT = 1 << 29;

    private int debt;
    /** The debt with which the latest verdict has started. */
    private int ceiling = FIRST_DEBT / 2;

    private boolean isSlow;

    /** Counts a batch of entries or queries that has taken {@code usedNs} of a time limit. */
    void onBatch(final int count, final long usedNs, final long limitNs) {
        if (usedNs < limitNs || count > CALLS_PER_LIMIT) {
            debt = Math.max(0, debt - count);
            isSlow &= debt > 0;
            return;
        }
        debt = Math.min(ceiling, debt + (int) Math.min(MOST_PER_BATCH, usedNs * CALLS_PER_LIMIT / limitNs));
        if (!isSlow && debt > TOLERATED) {
            isSlow = true;
            ceiling = Math.min(MOST_DEBT, 2 * ceiling);
            debt = ceiling;
        }
    }

    boolean isSlow() {
        return isSlow;
    }
}
