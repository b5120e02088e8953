package io.balsa.monitoring;

import java.math.BigDecimal;
import java.util.Arrays;

/**
 * An immutable histogram of durations. The limits of the buckets are 10, 20, 50, 100 µs and so on, up to 10 s. The last bucket has no upper
 * limit.
 *
 * <p>Threading: immutable.
 */
public final class TimeDistribution {
    private static final long[] LIMITS_NS = {
        10_000L,
        20_000L,
        50_000L,
        100_000L,
        200_000L,
        500_000L,
        1_000_000L,
        2_000_000L,
        5_000_000L,
        10_000_000L,
        20_000_000L,
        50_000_000L,
        100_000_000L,
        200_000_000L,
        500_000_000L,
        1_000_000_000L,
        2_000_000_000L,
        5_000_000_000L,
        10_000_000_000L
    };

    /** Number of buckets, including the last one, which has no limit. */
    public static final int BUCKETS = LIMITS_NS.length + 1;

    /** The empty distribution. */
    public static final TimeDistribution EMPTY = new TimeDistribution(new long[BUCKETS], 0);

    private final long[] counts;
    private final long sumNs;

    /**
     * Creates a distribution.
     *
     * @param counts number of samples per bucket; the array must not be changed later
     * @param sumNs sum of all durations in nanoseconds
     */
    TimeDistribution(final long[] counts, final long sumNs) {
        this.counts = counts;
        this.sumNs = sumNs;
    }

    /** Creates a distribution from the number of samples in each bucket. {@link #sumNs} is then 0, because it is not known. */
    public static TimeDistribution ofCounts(final long[] counts) {
        return new TimeDistribution(Arrays.copyOf(counts, BUCKETS), 0);
    }

    /** Returns the bucket for a duration. */
    static int bucketOf(final long timeNs) {
        int bucket = 0;
        while (bucket < LIMITS_NS.length && timeNs > LIMITS_NS[bucket]) {
            bucket++;
        }
        return bucket;
    }

    /**
     * Returns the inclusive upper limit of a bucket in seconds, in the format of Prometheus, such as {@code 0.005}. The limit of the last bucket
     * is {@code +Inf}.
     */
    public static String limitSeconds(final int bucket) {
        return bucket < LIMITS_NS.length
                ? BigDecimal.valueOf(LIMITS_NS[bucket], 9).stripTrailingZeros().toPlainString()
                : "+Inf";
    }

    /** Returns the number of samples in a bucket. */
    public long count(final int bucket) {
        return counts[bucket];
    }

    /** Returns the number of samples in the given bucket and in all lower buckets. */
    public long countUpTo(final int bucket) {
        return Arrays.stream(counts, 0, bucket + 1).sum();
    }

    /** Returns the total number of samples. */
    public long count() {
        return countUpTo(BUCKETS - 1);
    }

    /** Returns the sum of all durations in nanoseconds. */
    public long sumNs() {
        return sumNs;
    }

    /** Returns the samples that were added after {@code earlier} was read from the same histogram. */
    public TimeDistribution since(final TimeDistribution earlier) {
        final long[] added = new long[BUCKETS];
        Arrays.setAll(added, bucket -> counts[bucket] - earlier.counts[bucket]);
        return new TimeDistribution(added, sumNs - earlier.sumNs);
    }

    /**
     * Estimates a percentile. Assumes that the samples in each bucket are evenly distributed.
     *
     * @param part the percentile as a fraction, 0 to 1, for example 0.99
     * @return the percentile in nanoseconds, or 0 if there are no samples. A percentile above the highest bucket limit (10 s) is returned
     *     as that limit
     */
    public long quantileNs(final double part) {
        final double rank = part * count();
        long below = 0;
        for (int bucket = 0; bucket < LIMITS_NS.length; bucket++) {
            final long count = counts[bucket];
            if (count > 0 && below + count >= rank) {
                final long fromNs = bucket == 0 ? 0 : LIMITS_NS[bucket - 1];
                return fromNs + (long) ((LIMITS_NS[bucket] - fromNs) * (rank - below) / count);
            }
            below += count;
        }
        return count() == 0 ? 0 : LIMITS_NS[LIMITS_NS.length - 1];
    }
}
