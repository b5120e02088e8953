package io.balsa.bench.load;

/**
 * The phases of a load: the warm-up, the measured part, and the wait for the last answers. All times are on the monotonic clock, in
 * nanoseconds.
 *
 * @param startNs when the first command may be sent
 * @param measureFromNs the end of the warm-up
 * @param endNs when sending stops
 * @param drainUntilNs when waiting for answers stops; later answers do not count
 */
public record LoadWindow(long startNs, long measureFromNs, long endNs, long drainUntilNs) {
    /**
     * Creates a window.
     *
     * @param startNs start of the load, on the monotonic clock
     */
    public static LoadWindow of(final long startNs, final long warmupNs, final long measuredNs, final long drainNs) {
        final long measureFromNs = startNs + warmupNs;
        final long endNs = measureFromNs + measuredNs;
        return new LoadWindow(startNs, measureFromNs, endNs, endNs + drainNs);
    }

    /** Returns the length of the measured part in ns. */
    public long measuredNs() {
        return endNs - measureFromNs;
    }

    /** Returns this window with an end that is not after the given time. The wait for the last answers keeps its length. */
    LoadWindow endingBy(final long latestNs) {
        return of(
                startNs,
                measureFromNs - startNs,
                Math.max(1, Math.min(endNs, latestNs) - measureFromNs),
                drainUntilNs - endNs);
    }
}
