package io.balsa.network.tcp;

import java.util.SplittableRandom;

/**
 * Calculates the pause before the next attempt to connect. The pause doubles up to a limit, and is randomly shortened by up to half. So
 * nodes that lost their connections at the same time do not all try again at the same time.
 *
 * <p>Threading: one thread.
 */
final class ReconnectBackoff {
    private final long minNs;
    private final long maxNs;
    private final SplittableRandom random;
    private long pauseNs;

    ReconnectBackoff(final long minNs, final long maxNs, final long seed) {
        this.minNs = minNs;
        this.maxNs = maxNs;
        this.random = new SplittableRandom(seed);
        this.pauseNs = minNs;
    }

    /** Returns the next pause in nanoseconds: a random 50% to 100% of {@code pauseNs}. Then doubles {@code pauseNs}, up to its limit. */
    long nextPauseNs() {
        final long current = pauseNs;
        pauseNs = current > maxNs / 2 ? maxNs : current * 2;
        final long half = current / 2;
        return half + random.nextLong(current - half + 1);
    }

    /** Resets the pause to its minimum. */
    void reset() {
        pauseNs = minNs;
    }
}
