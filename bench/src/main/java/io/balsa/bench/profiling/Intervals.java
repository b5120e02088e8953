package io.balsa.bench.profiling;

import java.util.Arrays;

/**
 * A set of time intervals. Intervals that overlap or touch are merged. Times are values of {@link System#nanoTime}, and both ends are
 * inclusive.
 */
public final class Intervals {
    private final long[] fromNs;
    private final long[] toNs;

    private Intervals(final long[] fromNs, final long[] toNs) {
        this.fromNs = fromNs;
        this.toNs = toNs;
    }

    /**
     * Creates the set.
     *
     * @param fromNs start times, in any order
     * @param toNs end time of each interval, not before its start
     */
    public static Intervals union(final long[] fromNs, final long[] toNs) {
        final long[][] stretches = new long[fromNs.length][];
        for (int i = 0; i < fromNs.length; i++) {
            if (toNs[i] < fromNs[i]) {
                throw new IllegalArgumentException("an interval ends before it begins: interval=" + i + ", fromNs="
                        + fromNs[i] + ", toNs=" + toNs[i]);
            }
            stretches[i] = new long[] {fromNs[i], toNs[i]};
        }
        Arrays.sort(stretches, (one, other) -> Long.compare(one[0], other[0]));
        final long[] from = new long[stretches.length];
        final long[] to = new long[stretches.length];
        int count = 0;
        for (final long[] stretch : stretches) {
            if (count > 0 && stretch[0] <= to[count - 1]) {
                to[count - 1] = Math.max(to[count - 1], stretch[1]);
            } else {
                from[count] = stretch[0];
                to[count++] = stretch[1];
            }
        }
        return new Intervals(Arrays.copyOf(from, count), Arrays.copyOf(to, count));
    }

    /** Returns whether a time is in one of the intervals. */
    public boolean contains(final long timeNs) {
        final int found = Arrays.binarySearch(fromNs, timeNs);
        final int last = found >= 0 ? found : -found - 2;
        return last >= 0 && timeNs <= toNs[last];
    }

    /** Returns the number of intervals after merging. */
    public int count() {
        return fromNs.length;
    }

    /** Returns the total length of the intervals in nanoseconds. */
    public long lengthNs() {
        long sum = 0;
        for (int i = 0; i < fromNs.length; i++) {
            sum += toNs[i] - fromNs[i];
        }
        return sum;
    }
}
