package io.balsa.compare.fork;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;

/**
 * Creates the histograms for latencies in nanoseconds. All histograms have the same range, up to two minutes. Values of 1 µs or more have
 * three significant digits. Smaller values are exact to 1 ns.
 */
public final class LatencyHistogram {
    /** The largest latency in ns; longer ones count as this value. */
    public static final long HIGHEST_NS = 120_000_000_000L;

    /** The unit of the histograms in ns. A larger unit would make short latencies less precise. */
    private static final long LOWEST_NS = 1;

    private static final int SIGNIFICANT_DIGITS = 3;

    private LatencyHistogram() {}

    /** Returns an empty histogram. Recording a value allocates no memory. */
    public static Histogram create() {
        return new Histogram(LOWEST_NS, HIGHEST_NS, SIGNIFICANT_DIGITS);
    }

    /** Returns a histogram, compressed and in Base64. */
    public static String encode(final Histogram histogram) {
        final ByteBuffer buffer = ByteBuffer.allocate(histogram.getNeededByteBufferCapacity());
        final int length = histogram.encodeIntoCompressedByteBuffer(buffer);
        return Base64.getEncoder().encodeToString(Arrays.copyOf(buffer.array(), length));
    }

    /**
     * Reverses {@link #encode}.
     *
     * @throws IllegalArgumentException if the text is damaged
     */
    public static Histogram decode(final String text) {
        try {
            return Histogram.decodeFromCompressedByteBuffer(
                    ByteBuffer.wrap(Base64.getDecoder().decode(text)), 0);
        } catch (final DataFormatException e) {
            throw new IllegalArgumentException("not a histogram: cause=" + e.getMessage(), e);
        }
    }

    /** Records a latency in ns. A value outside the range counts as the nearest valid one. */
    public static void record(final Histogram histogram, final long latencyNs) {
        histogram.recordValue(Math.max(0, Math.min(HIGHEST_NS, latencyNs)));
    }
}
