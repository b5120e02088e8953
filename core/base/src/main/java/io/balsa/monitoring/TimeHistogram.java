package io.balsa.monitoring;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Counts durations in buckets. The counts cover the whole time since the node started.
 *
 * <p>Threading: one thread at a time records, and any thread may read. Allocates nothing after construction, except for {@link #read}.
 */
public final class TimeHistogram {
    private final AtomicLongArray counts = new AtomicLongArray(TimeDistribution.BUCKETS);
    private final AtomicLong sumNs = new AtomicLong();
    private final TimeHistogram[] parts;

    /** Creates an empty histogram. */
    public TimeHistogram() {
        this(new TimeHistogram[0]);
    }

    private TimeHistogram(final TimeHistogram[] parts) {
        this.parts = parts;
    }

    /**
     * Returns a view of the sum of several histograms, each with its own writer.
     *
     * @hidden only the host uses it
     */
    public static TimeHistogram sumOf(final List<TimeHistogram> parts) {
        return new TimeHistogram(parts.toArray(TimeHistogram[]::new));
    }

    /** Records one duration, in nanoseconds. */
    public void record(final long timeNs) {
        record(timeNs, 1);
    }

    /**
     * Records the same duration several times.
     *
     * @param timeNs the duration in nanoseconds
     * @param count how often it is recorded, at least 1
     */
    public void record(final long timeNs, final long count) {
        final int bucket = TimeDistribution.bucketOf(timeNs);
        // There is only one writer, so no atomic addition is needed. The release store lets readers see the value.
        counts.setRelease(bucket, counts.getPlain(bucket) + count);
        sumNs.setRelease(sumNs.getPlain() + timeNs * count);
    }

    /** Returns the number of samples in a bucket. */
    public long count(final int bucket) {
        long count = counts.getAcquire(bucket);
        for (final TimeHistogram part : parts) {
            count += part.count(bucket);
        }
        return count;
    }

    /** Returns a copy of the current counts. */
    public TimeDistribution read() {
        final long[] copy = new long[TimeDistribution.BUCKETS];
        for (int bucket = 0; bucket < copy.length; bucket++) {
            copy[bucket] = count(bucket);
        }
        return new TimeDistribution(
                copy,
                sumNs.getAcquire()
                        + Arrays.stream(parts)
                                .mapToLong(part -> part.sumNs.getAcquire())
                                .sum());
    }
}
