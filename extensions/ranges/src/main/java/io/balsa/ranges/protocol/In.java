package io.balsa.ranges.protocol;

import io.balsa.statemachine.CommandRejectedException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Reads what {@link Out} has written. Other bytes cause a {@link CommandRejectedException}, so read a request whole before any change. */
public final class In {
    /** Begins the rejection of a message that the release or the active command version lacks. */
    public static final String MALFORMED = "not a message of this release of the range store";

    private final byte[] buffer;
    private int position;

    public In(final byte[] bytes) {
        buffer = bytes;
    }

    public static In copyOf(final DirectBuffer source, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        source.getBytes(offset, bytes);
        return new In(bytes);
    }

    public int length() {
        return buffer.length;
    }

    public <E extends Enum<E>> E code(final E[] known) {
        return known[count(known.length - 1)];
    }

    public long number() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE - 1; shift += 7) {
            final byte next = buffer[skip(1)];
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw malformed();
    }

    public int integer() {
        return count(Integer.MAX_VALUE);
    }

    public boolean flag() {
        return count(1) == 1;
    }

    public byte @Nullable [] bytesOrNull() {
        final int length = integer() - 1;
        if (length < 0) {
            return null;
        }
        final int start = skip(length);
        return Arrays.copyOfRange(buffer, start, start + length);
    }

    public byte[] bytes() {
        final byte[] bytes = bytesOrNull();
        require(bytes != null);
        return Objects.requireNonNull(bytes);
    }

    /** Reads a key that is not the end of all keys. The bound of a span may be one byte longer than a stored key. */
    public Key key() {
        final byte[] bytes = bytes();
        require(bytes.length <= Key.MAX_BYTES + 1);
        return Key.of(bytes);
    }

    public Span span() {
        final Key from = key();
        final int shared = count(from.bytes().length);
        final byte[] rest = bytesOrNull();
        if (rest == null) {
            return new Span(from, Key.END);
        }
        require(shared + rest.length <= Key.MAX_BYTES + 1);
        final byte[] end = Arrays.copyOf(from.bytes(), shared + rest.length);
        System.arraycopy(rest, 0, end, shared, rest.length);
        return new Span(from, Key.of(end));
    }

    public long signed() {
        return ByteBuffer.wrap(buffer).getLong(skip(Long.BYTES));
    }

    public Id id() {
        return new Id(number(), signed());
    }

    /** Returns whether the later fields of format 2 follow; see {@link Format}. */
    public boolean hasMore() {
        return position < buffer.length;
    }

    /** Reads a number of format 2, which an older sender leaves out. */
    public long numberOr(final long absent) {
        return hasMore() ? number() : absent;
    }

    public <T> List<T> list(final Function<In, T> reader) {
        final int size = count(buffer.length);
        final List<T> items = new ArrayList<>();
        while (items.size() < size) {
            items.add(reader.apply(this));
        }
        return items;
    }

    public NavigableMap<Key, byte @Nullable []> entries() {
        final NavigableMap<Key, byte @Nullable []> entries = new TreeMap<>();
        for (int left = integer(); left > 0; left--) {
            entries.put(key(), bytesOrNull());
        }
        return entries;
    }

    /** Refuses the bytes unless a condition holds for what was read. */
    public void require(final boolean condition) {
        if (!condition) {
            throw malformed();
        }
    }

    private int count(final int max) {
        final long value = number();
        require(value <= max);
        return (int) value;
    }

    /** Returns the position of the skipped bytes. */
    private int skip(final int length) {
        require(length <= buffer.length - position);
        position += length;
        return position - length;
    }

    private CommandRejectedException malformed() {
        return new CommandRejectedException(MALFORMED + ": offset=" + position + ", length=" + buffer.length
                + "; use RangeStore, and upgrade the hosts before the clients");
    }
}
