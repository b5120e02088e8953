package io.balsa.ranges.protocol;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What an attempt has read and changed. The clears take effect first.
 *
 * @param writes the new values; null deletes a key
 * @param adds what is added to the stored values. These keys are neither written nor cleared
 */
public record Footprint(
        Spans reads, NavigableMap<Key, byte @Nullable []> writes, NavigableMap<Key, Long> adds, Spans clears) {
    public static Footprint empty() {
        return new Footprint(new Spans(), new TreeMap<>(), new TreeMap<>(), new Spans());
    }

    /** Reads the fields of format 1. */
    public static Footprint read(final In in) {
        final Spans reads = new Spans();
        in.list(In::span).forEach(reads::add);
        return new Footprint(reads, in.entries(), new TreeMap<>(), new Spans());
    }

    public Out writeTo(final Out out) {
        return out.list(reads.list(), Out::span).entries(writes);
    }

    /** Reads the fields of format 2 into this object. */
    public void readMore(final In in) {
        in.list(In::span).forEach(clears::add);
        for (int left = in.integer(); left > 0; left--) {
            add(in.key(), in.signed());
        }
    }

    public Out writeMoreTo(final Out out) {
        return out.list(clears.list(), Out::span)
                .list(adds.entrySet(), (to, add) -> to.key(add.getKey()).signed(add.getValue()));
    }

    public boolean needsFormatTwo() {
        return !adds.isEmpty() || !clears.isEmpty();
    }

    public boolean hasChanges() {
        return !writes.isEmpty() || needsFormatTwo();
    }

    /** Returns the value of the write that it replaces, or null. */
    public byte @Nullable [] put(final Key key, final byte @Nullable [] value) {
        adds.remove(key);
        return writes.put(key, value);
    }

    public void add(final Key key, final long delta) {
        if (writes.containsKey(key) || clears.contains(key)) {
            writes.put(key, sum(writes.get(key), delta));
        } else {
            adds.merge(key, delta, Long::sum);
        }
    }

    public void clear(final Span span) {
        span.of(writes).clear();
        span.of(adds).clear();
        clears.add(span);
    }

    /** Adds an attempt that follows this one, and that has read none of its changes. */
    public void append(final Footprint later) {
        later.reads.list().forEach(reads::add);
        later.clears.list().forEach(this::clear);
        if (!adds.isEmpty()) {
            later.writes.keySet().forEach(adds::remove);
        }
        // An empty map copies a sorted one without comparing keys.
        writes.putAll(later.writes);
        later.adds.forEach(this::add);
    }

    /** Returns the first eight bytes of a value as a little-endian number. Missing bytes count as 0. */
    public static long numberOf(final byte @Nullable [] value) {
        return value == null
                ? 0
                : ByteBuffer.wrap(Arrays.copyOf(value, Long.BYTES))
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .getLong();
    }

    public static byte[] sum(final byte @Nullable [] value, final long delta) {
        return ByteBuffer.allocate(Long.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(numberOf(value) + delta)
                .array();
    }

    /** Makes the changes in a span to its entries. A deleted key may stay, with a null value. */
    public void applyTo(final NavigableMap<Key, byte @Nullable []> entries, final Span span) {
        clears.within(span).list().forEach(cleared -> cleared.of(entries).clear());
        entries.putAll(span.of(writes));
        span.of(adds).forEach((key, delta) -> entries.put(key, sum(entries.get(key), delta)));
    }

    /** Returns the lowest changed key that is not below the given one, or {@link Key#END}. */
    public Key firstChangeFrom(final Key key) {
        return Objects.requireNonNullElse(writes.ceilingKey(key), Key.END)
                .min(Objects.requireNonNullElse(adds.ceilingKey(key), Key.END))
                .min(clears.firstFrom(key));
    }

    /** Like {@link #firstChangeFrom}, for the keys that are read or changed. */
    public Key firstFrom(final Key key) {
        return reads.firstFrom(key).min(firstChangeFrom(key));
    }

    /** Returns a key that this footprint changes and the other reads, or null. */
    public @Nullable Key changeReadBy(final Footprint other) {
        return firstCommon(other.reads::firstFrom, this::firstChangeFrom);
    }

    /** Returns a key that both change, or null. */
    public @Nullable Key changeSharedWith(final Footprint other) {
        return firstCommon(other::firstChangeFrom, this::firstChangeFrom);
    }

    /**
     * Returns a key that one of the two changes, and the other reads; null if there is none.
     *
     * @param sharesChanges whether both may change a key that neither has read
     */
    public @Nullable Key conflictWith(final Footprint other, final boolean sharesChanges) {
        final Key changed = sharesChanges ? changeReadBy(other) : firstCommon(other::firstFrom, this::firstChangeFrom);
        return changed != null ? changed : other.changeReadBy(this);
    }

    /** Each function returns the first key of its set from a given one on. The steps do not grow with the larger set. */
    private static @Nullable Key firstCommon(final UnaryOperator<Key> one, final UnaryOperator<Key> other) {
        Key key = one.apply(Key.FIRST);
        while (!key.isEnd()) {
            final Key next = other.apply(key);
            if (next.equals(key)) {
                return key;
            }
            key = one.apply(next);
        }
        return null;
    }

    /** Returns the smallest span that contains all its keys. */
    public Span hull() {
        return reads.hull().hull(clears.hull()).hull(hullOf(writes)).hull(hullOf(adds));
    }

    private static Span hullOf(final NavigableMap<Key, ?> keys) {
        return keys.isEmpty()
                ? Span.NONE
                : new Span(keys.firstKey(), keys.lastKey().next());
    }

    public Footprint within(final Span span) {
        return new Footprint(
                reads.within(span), new TreeMap<>(span.of(writes)), new TreeMap<>(span.of(adds)), clears.within(span));
    }

    /** Returns the same keys, as if each write were a delete. */
    public Footprint withoutValues() {
        final NavigableMap<Key, byte @Nullable []> keys = new TreeMap<>(writes);
        keys.replaceAll((key, value) -> null);
        return new Footprint(reads.within(Span.ALL), keys, adds, clears);
    }
}
