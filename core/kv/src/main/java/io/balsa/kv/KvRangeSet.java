package io.balsa.kv;

import io.balsa.kv.protocol.KvCoverage;
import io.balsa.kv.protocol.KvRequestLayout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A set of keys, as ascending ranges with gaps between them.
 *
 * <p>Immutable.
 */
final class KvRangeSet {
    private static final Comparator<Span> BY_START = Comparator.comparing(Span::from, Arrays::compareUnsigned);

    static final KvRangeSet ALL = of(List.of(KvRange.all()));

    private final List<Span> spans;

    /** @param end first key after the span; empty if there is no upper bound */
    @SuppressWarnings("ArrayRecordComponent")
    private record Span(byte[] from, byte[] end) {
        static Span of(final KvRange range) {
            return new Span(range.from(), KvCoverage.end(range));
        }

        boolean isEmpty() {
            return end.length > 0 && Arrays.compareUnsigned(from, end) >= 0;
        }

        boolean endsBefore(final Span other) {
            return end.length > 0 && (other.end.length == 0 || Arrays.compareUnsigned(end, other.end) < 0);
        }

        Span intersection(final Span other) {
            return new Span(BY_START.compare(this, other) > 0 ? from : other.from, endsBefore(other) ? end : other.end);
        }
    }

    private KvRangeSet(final List<Span> spans) {
        this.spans = spans;
    }

    /** Returns the keys of all ranges. */
    static KvRangeSet of(final Collection<KvRange> ranges) {
        final List<Span> joined = new ArrayList<>();
        ranges.stream()
                .map(Span::of)
                .filter(span -> !span.isEmpty())
                .sorted(BY_START)
                .forEachOrdered(span -> {
                    final Span last = joined.isEmpty() ? null : joined.getLast();
                    if (last == null || (last.end.length > 0 && Arrays.compareUnsigned(last.end, span.from) < 0)) {
                        joined.add(span);
                    } else if (last.endsBefore(span)) {
                        joined.set(joined.size() - 1, new Span(last.from, span.end));
                    }
                });
        return new KvRangeSet(joined);
    }

    /** Returns whether the set has all keys of a range. An empty set contains no range at all. */
    boolean contains(final KvRange range) {
        final Span wanted = Span.of(range);
        final int found = Collections.binarySearch(spans, wanted, BY_START);
        final int index = found >= 0 ? found : -found - 2;
        return wanted.isEmpty()
                ? !spans.isEmpty()
                : index >= 0 && !spans.get(index).endsBefore(wanted);
    }

    /**
     * Fills gaps until at most {@code count} ranges are left. The gaps between keys with the shortest common prefix stay, because the keys
     * of other applications lie there.
     */
    KvRangeSet widenedTo(final int count) {
        if (spans.size() <= count) {
            return this;
        }
        final int[] common = new int[spans.size()];
        Arrays.setAll(common, i -> i == 0 ? -1 : Arrays.mismatch(spans.get(i - 1).from, spans.get(i).from));
        final int[] starts = IntStream.range(0, spans.size())
                .boxed()
                .sorted(Comparator.comparingInt(i -> common[i]))
                .limit(count)
                .mapToInt(i -> i)
                .sorted()
                .toArray();
        return new KvRangeSet(IntStream.range(0, count)
                .mapToObj(i -> new Span(
                        spans.get(starts[i]).from, spans.get((i + 1 < count ? starts[i + 1] : spans.size()) - 1).end))
                .toList());
    }

    /** Returns the keys of this set that {@code limit} has, too. Leaves out each range that has no key of {@code wanted}. */
    KvRangeSet within(final KvRangeSet limit, final KvRangeSet wanted) {
        return new KvRangeSet(spans.stream()
                .flatMap(span -> limit.spans.stream().map(span::intersection))
                .filter(span -> !span.isEmpty() && wanted.overlaps(span))
                .toList());
    }

    private boolean overlaps(final Span span) {
        final int found = Collections.binarySearch(spans, span, BY_START);
        final int next = found >= 0 ? found : -found - 1;
        return spans.subList(Math.max(0, next - 1), Math.min(spans.size(), next + 1)).stream()
                .anyMatch(near -> !near.intersection(span).isEmpty());
    }

    /** Returns the set as ascending ranges that the store accepts. */
    List<KvRange> ranges() {
        final List<KvRange> ranges = new ArrayList<>();
        for (final Span span : spans) {
            if (span.end.length <= KvRequestLayout.MAX_KEY_LENGTH) {
                ranges.add(new KvRange(span.from, span.end, false));
                continue;
            }
            // The span ends with a key of the maximum length, so its end is too long for a request.
            final byte[] last = Arrays.copyOf(span.end, KvRequestLayout.MAX_KEY_LENGTH);
            if (!Arrays.equals(span.from, last)) {
                ranges.add(KvRange.between(span.from, last));
            }
            ranges.add(KvRange.key(last));
        }
        return ranges;
    }
}
