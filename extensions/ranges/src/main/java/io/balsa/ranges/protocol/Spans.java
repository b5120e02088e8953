package io.balsa.ranges.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** A set of keys, as spans that do not touch. */
public final class Spans {
    /** The end of each span by its start. */
    private final NavigableMap<Key, Key> ends = new TreeMap<>();

    public boolean isEmpty() {
        return ends.isEmpty();
    }

    public int size() {
        return ends.size();
    }

    public void add(final Span span) {
        if (span.isEmpty()) {
            return;
        }
        final Map.Entry<Key, Key> last = ends.floorEntry(span.until());
        if (last == null || last.getValue().isBelow(span.from())) {
            ends.put(span.from(), span.until());
            return;
        }
        final Map.Entry<Key, Key> before = ends.floorEntry(span.from());
        final Key from = before == null || before.getValue().isBelow(span.from()) ? span.from() : before.getKey();
        ends.subMap(from, true, span.until(), true).clear();
        ends.put(from, span.until().max(last.getValue()));
    }

    public List<Span> list() {
        final List<Span> spans = new ArrayList<>(ends.size());
        ends.forEach((from, until) -> spans.add(new Span(from, until)));
        return spans;
    }

    public boolean contains(final Key key) {
        final Map.Entry<Key, Key> span = ends.floorEntry(key);
        return span != null && key.isBelow(span.getValue());
    }

    /** Returns the lowest key of the set that is not below the given one, or {@link Key#END}. */
    public Key firstFrom(final Key key) {
        return contains(key) ? key : Objects.requireNonNullElse(ends.ceilingKey(key), Key.END);
    }

    public Span hull() {
        return ends.isEmpty()
                ? Span.NONE
                : new Span(ends.firstKey(), ends.lastEntry().getValue());
    }

    public Spans within(final Span span) {
        final Spans part = new Spans();
        if (!ends.isEmpty()) {
            new Span(Objects.requireNonNullElse(ends.floorKey(span.from()), span.from()), span.until())
                    .of(ends)
                    .forEach((from, until) -> part.add(new Span(from, until).within(span)));
        }
        return part;
    }

    /** Returns the parts of a span that are not in this set, in ascending order. */
    public List<Span> outside(final Span span) {
        if (ends.isEmpty()) {
            return span.isEmpty() ? List.of() : List.of(span);
        }
        final List<Span> parts = new ArrayList<>();
        Key from = span.from();
        for (final Span inside : within(span).list()) {
            parts.add(new Span(from, inside.from()));
            from = inside.until();
        }
        parts.add(new Span(from, span.until()));
        parts.removeIf(Span::isEmpty);
        return parts;
    }
}
