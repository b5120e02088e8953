package io.balsa.bench.load;

import io.balsa.bench.stats.LatencyTrack;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/** Sends load to a cluster until the end of a given time window. */
public interface LoadGenerator {
    /**
     * Sends commands, receives answers and measures. Returns after all answers have arrived, or when the time limit for the last answers
     * has passed.
     */
    LoadResult run();

    /** Returns the number of commands answered so far, including the warm-up. Threading: any thread. */
    long completed();

    /** Ends the measured part now, unless it has ended. The wait for the last answers follows. Threading: any thread. */
    void finish();

    /**
     * Returns a closed loop, or an open loop with its {@link Pacer}.
     *
     * @param outstanding for an open loop, its bound, or 0 for none
     * @param arrivals null for a closed loop
     * @param service null if the latencies from the actual time of sending are not needed
     */
    static LoadGenerator of(
            final CommandPort port,
            final int outstanding,
            final @Nullable Arrivals arrivals,
            final LoadWindow window,
            final LatencyTrack response,
            final @Nullable LatencyTrack service) {
        if (arrivals == null) {
            return new ClosedLoop(port, outstanding, SystemNanoClock.INSTANCE, window, response);
        }
        final LatencyTrack fromSending = service == null ? LatencyTrack.unread() : service;
        return new OpenLoop(port, outstanding, arrivals, SystemNanoClock.INSTANCE, window, response, fromSending) {
            private final Pacer pacer = new Pacer(port, window.startNs(), arrivals);

            @Override
            public LoadResult run() {
                try (pacer) {
                    pacer.start();
                    return super.run();
                }
            }

            @Override
            void await(final long maxWaitNs) {
                pacer.await(this, maxWaitNs);
            }
        };
    }
}
