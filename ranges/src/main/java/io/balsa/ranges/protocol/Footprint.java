package io.balsa.ranges.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What an attempt has read and written.
 *
 * @param reads the end of each span by its start; the spans do not touch
 * @param writes the new values; null deletes a key
 */
public record Footprint(NavigableMap<Key, Key> reads, NavigableMap<Key, byte @Nullable []> writes) {
    public static Footprint empty() {
        return new Footprint(new TreeMap<>(), new TreeMap<>());
    }

    public static Footprint read(final In in) {
        final List<Span> spans = in.list(In::span);
        final Footprint footprint = new Footprint(new TreeMap<>(), in.entries());
        spans.forEach(footprint::addRead);
        return footprint;
    }

    public Out writeTo(final Out out) {
        return out.list(readSpans(), Out::span).entries(writes);
    }

    public void addRead(final Span span) {
        if (span.isEmpty()) {
            return;
        }
        final Map.Entry<Key, Key> before = reads.floorEntry(span.from());
        final Key from = before == null || before.getValue().isBelow(span.from()) ? span.from() : before.getKey();
        final NavigableMap<Key, Key> joined = reads.subMap(from, true, span.until(), true);
        final Key until = joined.isEmpty()
                ? span.until()
                : span.until().max(joined.lastEntry().getValue());
        joined.clear();
        reads.put(from, until);
    }

    public List<Span> readSpans() {
        final List<Span> spans = new ArrayList<>(reads.size());
        reads.forEach((from, until) -> spans.add(new Span(from, until)));
        return spans;
    }

    public boolean hasRead(final Key key) {
        final Map.Entry<Key, Key> span = reads.floorEntry(key);
        return span != null && key.isBelow(span.getValue());
    }

    /** Returns a key that one of the two writes, and the other reads or writes; null if there is none. */
    public @Nullable Key conflictWith(final Footprint other) {
        final Key written = firstWriteUsedBy(other);
        return written != null ? written : other.firstWriteUsedBy(this);
    }

    private @Nullable Key firstWriteUsedBy(final Footprint other) {
        for (final Key key : writes.keySet()) {
            if (other.hasRead(key) || other.writes.containsKey(key)) {
                return key;
            }
        }
        return null;
    }

    /** Returns the lowest key that is read or written, and not below the given one. */
    public Key firstFrom(final Key key) {
        return hasRead(key)
                ? key
                : Objects.requireNonNullElse(reads.ceilingKey(key), Key.END)
                        .min(Objects.requireNonNullElse(writes.ceilingKey(key), Key.END));
    }

    /** Returns the smallest span that contains all its keys. */
    public Span hull() {
        final Span read = reads.isEmpty()
                ? Span.NONE
                : new Span(reads.firstKey(), reads.lastEntry().getValue());
        return writes.isEmpty()
                ? read
                : read.hull(new Span(writes.firstKey(), writes.lastKey().next()));
    }

    public Footprint within(final Span span) {
        final Footprint part = new Footprint(new TreeMap<>(), new TreeMap<>(span.of(writes)));
        new Span(Objects.requireNonNullElse(reads.floorKey(span.from()), span.from()), span.until())
                .of(reads)
                .forEach((from, until) -> part.addRead(new Span(from, until).within(span)));
        return part;
    }

    /** Returns the same keys, as if each write were a delete. */
    public Footprint withoutValues() {
        final NavigableMap<Key, byte @Nullable []> keys = new TreeMap<>(writes);
        keys.replaceAll((key, value) -> null);
        return new Footprint(reads, keys);
    }
}
