package io.balsa.apply.share;

/**
 * What a leader does with a command that cannot enter the log now.
 *
 * <p>Holding a command in the ingress ring costs nothing, but blocks the requests behind it. So the leader holds the ring only briefly.
 * Most waits end within that time, and the next batch corrects an estimate that a single slow command has spoiled.
 */
public enum Decision {
    /** The command stays at the head of the ring. */
    HOLD,
    /** The command goes back to its client, which sends it again later. */
    DEFER,
    /** The command fails as not applied. */
    REFUSE;

    /** After this time, a queue counts as overloaded. */
    public static final long PATIENCE_NS = 100_000_000;

    /**
     * Returns whether a request would miss its deadline. The longer its queue has been standing, the more time it must have to spare.
     * Otherwise an overloaded node would work only on requests that are about to fail.
     *
     * @param leftNs the time until the deadline
     * @param heldNs the time since the queue was last empty
     */
    public static boolean isLate(final long leftNs, final long neededNs, final long heldNs) {
        return leftNs < neededNs + Math.min(heldNs, PATIENCE_NS) / 2;
    }

    /**
     * Decides about a command that does not fit, or that {@link #isLate}.
     *
     * @param isSurplus whether its client has earlier commands without an answer; only such a client knows when to send again
     * @param isContended whether several sessions have reached their limits since the ring was last free; the ring would favour the one
     *     that sends most
     */
    public static Decision of(
            final boolean isLate,
            final boolean isSurplus,
            final boolean isContended,
            final long leftNs,
            final long heldNs) {
        final boolean isOverloaded = isContended || heldNs >= PATIENCE_NS;
        if (isLate) {
            return isOverloaded || heldNs >= leftNs / 2 ? REFUSE : HOLD;
        }
        return isSurplus && isOverloaded ? DEFER : HOLD;
    }
}
