package io.balsa.bench.election;

import java.util.SplittableRandom;

/**
 * A random duration with a uniform distribution.
 *
 * @param leastMs shortest time, inclusive; 0 or more
 * @param mostMs longest time, inclusive
 */
public record Span(double leastMs, double mostMs) {
    /** Checks the bounds. */
    public Span {
        if (!(leastMs >= 0 && leastMs <= mostMs)) {
            throw new IllegalArgumentException(
                    "the bounds must be 0 or more, in ascending order: leastMs=" + leastMs + ", mostMs=" + mostMs);
        }
    }

    /** Returns a random time in ticks. */
    long draw(final SplittableRandom random) {
        return random.nextLong(VirtualTime.ticks(leastMs), VirtualTime.ticks(mostMs) + 1);
    }
}
