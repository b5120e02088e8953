package io.balsa.ranges.protocol;

import java.util.Arrays;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/** The keys from {@code from} up to, but without, {@code until}. */
public record Span(Key from, Key until) {
    public static final Span ALL = new Span(Key.FIRST, Key.END);
    public static final Span NONE = new Span(Key.FIRST, Key.FIRST);

    public static Span of(final Key key) {
        return new Span(key, key.next());
    }

    public boolean isEmpty() {
        return !from.isBelow(until);
    }

    /** Returns whether the span has exactly one key. */
    public boolean isPoint() {
        final byte[] first = from.bytes();
        final byte[] end = until.bytes();
        return end.length == first.length + 1
                && end[first.length] == 0
                && Arrays.equals(first, 0, first.length, end, 0, first.length);
    }

    public boolean contains(final Key key) {
        return !key.isBelow(from) && key.isBelow(until);
    }

    public boolean contains(final Span other) {
        return !other.from.isBelow(from) && !until.isBelow(other.until);
    }

    /** Returns the keys that are in both spans. */
    public Span within(final Span other) {
        final Span both = new Span(from.max(other.from), until.min(other.until));
        return both.isEmpty() ? NONE : both;
    }

    /** Returns the smallest span that contains both. */
    public Span hull(final Span other) {
        return isEmpty() ? other : other.isEmpty() ? this : new Span(from.min(other.from), until.max(other.until));
    }

    /** Returns the part that a scan has passed when it has reached a key, with that key. */
    public Span through(final Key key, final boolean isBackward) {
        return isBackward ? new Span(key, until) : new Span(from, key.next());
    }

    /** Returns the part that is left when a scan has passed its first part. */
    public Span after(final Span passed, final boolean isBackward) {
        return isBackward ? new Span(from, passed.from) : new Span(passed.until, until);
    }

    /** Returns a view of the entries in this span. */
    public <V extends @Nullable Object> NavigableMap<Key, V> of(final NavigableMap<Key, V> map) {
        return map.subMap(from, true, until.max(from), false);
    }

    @Override
    public String toString() {
        return "[" + from + ", " + until + ")";
    }
}
