package io.balsa.bench.stats;

import org.HdrHistogram.AbstractHistogram;

/**
 * The printed and saved figures of a latency distribution.
 *
 * @param count count of recorded latencies
 * @param meanNs the mean, for information only; no verdict uses it
 */
public record LatencySummary(long count, double meanNs, long p50Ns, long p90Ns, long p99Ns, long p999Ns, long maxNs) {
    /** Returns the summary of a histogram whose values are nanoseconds. */
    public static LatencySummary of(final AbstractHistogram histogram) {
        return new LatencySummary(
                histogram.getTotalCount(),
                Math.rint(histogram.getMean()),
                histogram.getValueAtPercentile(50),
                histogram.getValueAtPercentile(90),
                histogram.getValueAtPercentile(99),
                histogram.getValueAtPercentile(99.9),
                histogram.getMaxValue());
    }
}
