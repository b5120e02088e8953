package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Span;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Spans in which scans have found only deleted keys. Later scans skip them, so the head of a queue is as near after a million items as after
 * the first. They are no replicated state, so no command may depend on them.
 *
 * <p>Threading: the state machine.
 */
final class Gaps {
    private static final int MAX_COUNT = 4096;

    /**
     * @param version the span has had no key since this version
     * @param rows about how many rows a scan saves
     */
    record Gap(Span span, long version, long rows) {}

    private final NavigableMap<Key, Gap> gaps = new TreeMap<>();

    /** Passing fewer rows costs less than skipping them. */
    final int leastRows;

    Gaps(final int leastRows) {
        this.leastRows = leastRows;
    }

    /** Returns the gaps that overlap a span, in the direction of a scan. */
    Iterable<Gap> in(final Span span, final boolean isBackward) {
        final NavigableMap<Key, Gap> found = overlapping(span);
        return (isBackward ? found.descendingMap() : found).values();
    }

    private NavigableMap<Key, Gap> overlapping(final Span span) {
        final Gap first = at(span.from());
        return new Span(first == null ? span.from() : first.span.from(), span.until()).of(gaps);
    }

    private @Nullable Gap at(final Key key) {
        final Map.Entry<Key, Gap> floor = gaps.floorEntry(key);
        return floor != null && floor.getValue().span.contains(key) ? floor.getValue() : null;
    }

    /** Adds a span that a clear has left without keys. */
    void onCleared(final Gap gap) {
        overlapping(gap.span).clear();
        put(gap);
    }

    /**
     * Adds what a scan has found. A gap is of use only from its version on, so it is not joined with a new neighbour at once. Two gaps become
     * one when more rows than theirs have followed. Their number thus grows with the logarithm of the rows.
     */
    void onFound(final Gap gap, final boolean isBackward) {
        if (!overlapping(gap.span).isEmpty()) {
            return;
        }
        put(gap);
        long newerRows = gap.rows;
        Gap near = neighbour(gap, isBackward);
        while (near != null) {
            final Gap far = neighbour(near, isBackward);
            if (far != null && near.rows + far.rows <= newerRows) {
                gaps.remove(near.span.from().max(far.span.from()));
                near = new Gap(near.span.hull(far.span), Math.max(near.version, far.version), near.rows + far.rows);
                put(near);
            } else {
                newerRows += near.rows;
                near = far;
            }
        }
    }

    /** Returns the gap that a scan passes directly before the given one. */
    private @Nullable Gap neighbour(final Gap gap, final boolean isBackward) {
        if (isBackward) {
            return gaps.get(gap.span.until());
        }
        final Map.Entry<Key, Gap> lower = gaps.lowerEntry(gap.span.from());
        return lower != null && lower.getValue().span.until().equals(gap.span.from()) ? lower.getValue() : null;
    }

    /** Cuts a key out of its gap, because it gets a value. */
    void onWritten(final Key key) {
        final Gap gap = at(key);
        if (gap != null) {
            gaps.remove(gap.span.from());
            put(new Gap(new Span(gap.span.from(), key), gap.version, gap.rows / 2));
            put(new Gap(new Span(key.next(), gap.span.until()), gap.version, gap.rows / 2));
        }
    }

    private void put(final Gap gap) {
        if (gap.rows >= leastRows && !gap.span.isEmpty()) {
            gaps.put(gap.span.from(), gap);
        }
        if (gaps.size() > MAX_COUNT) {
            final Gap least = Collections.min(gaps.values(), Comparator.comparingLong(Gap::rows));
            gaps.remove(Objects.requireNonNull(least).span.from());
        }
    }

    /** Forgets all other keys. A merge may bring them back with values. */
    void keepWithin(final Span span) {
        final List<Gap> kept = List.copyOf(overlapping(span).values());
        gaps.clear();
        kept.forEach(gap -> put(new Gap(gap.span.within(span), gap.version, gap.rows)));
    }
}
