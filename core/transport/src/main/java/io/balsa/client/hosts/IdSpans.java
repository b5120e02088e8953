package io.balsa.client.hosts;

import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * A set of group ids, as sorted spans. A span has its first id in the upper half, and twice its length in the lower half. So an earlier
 * release takes it for a row of the {@link Inventory} that is not set.
 */
final class IdSpans {
    private IdSpans() {}

    static long of(final int groupId) {
        return (long) groupId << Integer.SIZE | 2;
    }

    private static long firstOf(final long span) {
        return span >> Integer.SIZE;
    }

    private static long endOf(final long span) {
        return firstOf(span) + ((int) span >>> 1);
    }

    static LongStream idsOf(final long span) {
        return LongStream.range(firstOf(span), endOf(span));
    }

    static boolean overlaps(final long span, final int firstId, final int lastId) {
        return firstOf(span) <= lastId && endOf(span) > firstId;
    }

    static boolean covers(final long[] spans, final long span) {
        final int after = -Arrays.binarySearch(spans, span | 0xFFFF_FFFFL) - 1;
        return after > 0 && endOf(spans[after - 1]) >= endOf(span);
    }

    /** Joins the spans that touch each other. */
    static long[] union(final long[] one, final long[] other) {
        final long[] all = LongStream.concat(LongStream.of(one), LongStream.of(other))
                .sorted()
                .toArray();
        int count = 0;
        for (final long span : all) {
            if (count > 0 && firstOf(span) <= endOf(all[count - 1])) {
                all[count - 1] += 2 * Math.max(0, endOf(span) - endOf(all[count - 1]));
            } else {
                all[count++] = span;
            }
        }
        return Arrays.copyOf(all, count);
    }
}
