package io.balsa.compare.history;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.Metric;
import io.balsa.compare.verdict.Quantity;

/** The heap bytes that an operation allocates. They are compared as {@code log(1 + bytes)}, see {@link Figure#log}. */
final class AllocatedBytes implements Quantity {
    /** The smallest change in bytes per operation that a comparison reports. */
    private static final double LEAST_BYTES = 0.5;

    /** The most that JMH allocates itself: a megabyte in an iteration of 100 ms. */
    private static final double HARNESS_BYTES_PER_NS = 0.01;

    /** The share by which the bytes of JMH differ between forks. */
    private static final double JITTER = 0.25;

    /** Returns whether two points differ by more than the bytes of JMH explain. Slower operations are fewer, so each gets more of those bytes. */
    static boolean differ(final Point one, final Point other) {
        final boolean isHigher = other.figure().value() > one.figure().value();
        final Point less = isHigher ? one : other;
        final Point more = isHigher ? other : one;
        final double harness = Math.min(less.figure().value(), HARNESS_BYTES_PER_NS * timeNs(less));
        final double explained = harness > 0 ? harness * Math.max(0, timeNs(more) / timeNs(less) - 1) : 0;
        return more.figure().value() - less.figure().value() - explained > Math.max(LEAST_BYTES, JITTER * explained);
    }

    private static double timeNs(final Point point) {
        final String metric = point.figure().metric();
        final String time = metric.substring(0, metric.lastIndexOf('.') + 1) + Metric.WALL_TIME.figure();
        return point.record().figures().stream()
                .filter(figure -> figure.metric().equals(time))
                .mapToDouble(Figure::value)
                .findFirst()
                .orElse(0);
    }

    @Override
    public String figure() {
        return "allocated";
    }

    @Override
    public double logOf(final ForkRecord fork) {
        return Math.log1p(bytes(fork));
    }

    static double bytes(final ForkRecord fork) {
        return Parts.median(fork.iterations().stream()
                .mapToDouble(ForkRecord.Iteration::allocatedBytes)
                .toArray());
    }
}
