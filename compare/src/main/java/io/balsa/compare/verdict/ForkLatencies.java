package io.balsa.compare.verdict;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.LatencyHistogram;
import io.balsa.compare.fork.Role;
import org.HdrHistogram.Histogram;

/** Decodes the latencies of a fork. */
public final class ForkLatencies {
    private ForkLatencies() {}

    /**
     * Returns the latencies of a fork.
     *
     * @throws IllegalArgumentException if the fork has no latencies, or if they are damaged
     */
    public static Histogram histogram(final ForkRecord fork) {
        final String encoded = fork.histogram();
        if (encoded == null) {
            throw new IllegalArgumentException("this fork has no latencies: benchmark=" + fork.key() + ", build="
                    + Role.of(fork.arm()) + ", pair=" + fork.block());
        }
        try {
            return LatencyHistogram.decode(encoded);
        } catch (final IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "not a histogram: benchmark=" + fork.key() + ", build=" + Role.of(fork.arm()) + ", pair="
                            + fork.block(),
                    e);
        }
    }
}
