package io.balsa.bench.load;

/**
 * The times at which to wake a load generator, so that it sends on time. The generator is woken for each command that is due, but two
 * wake-ups are at least {@code minPeriodNs} apart. Commands that become due between two wake-ups are sent together at the second one.
 *
 * <p>Threading: one thread.
 */
final class WakeTimes {
    private final ArrivalTimes arrivals;
    private final long minPeriodNs;
    private long dueNs;
    private long wakeNs;

    WakeTimes(final ArrivalTimes arrivals, final long minPeriodNs) {
        this.arrivals = arrivals;
        this.minPeriodNs = minPeriodNs;
        dueNs = arrivals.nextNs();
        wakeNs = dueNs;
    }

    /** Returns the next time to wake the generator, in nanoseconds on the monotonic clock. */
    long nextNs() {
        return wakeNs;
    }

    /** Records that the generator was woken. The generator then sends every command that is due. */
    void onWoken(final long nowNs) {
        while (dueNs <= nowNs) {
            dueNs = arrivals.nextNs();
        }
        wakeNs = Math.max(dueNs, wakeNs + minPeriodNs);
    }
}
