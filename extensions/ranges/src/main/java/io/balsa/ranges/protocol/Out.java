package io.balsa.ranges.protocol;

import io.balsa.statemachine.ResponseWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Writes a message or a stored record; {@link In} reads it.
 *
 * <pre>
 *   number   7 bits per byte, lowest first; the high bit says that a byte follows
 *   bytes    number (length + 1, or 0 for null), bytes
 *   key      bytes; null for the end of all keys
 *   span     key, number (bytes that its end shares with that key), bytes (the rest of the end)
 *   signed   8 bytes, highest first
 *   id       number, signed
 *   list     number, items
 * </pre>
 */
public final class Out {
    private byte[] buffer = new byte[64];
    private int length;

    /** Starts with an operation or a status. */
    public static Out of(final Enum<?> code) {
        return new Out().number(code.ordinal());
    }

    public Out number(final long value) {
        reserve(10);
        long rest = value;
        for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
            buffer[length++] = (byte) (rest | 0x80);
        }
        buffer[length++] = (byte) rest;
        return this;
    }

    public Out integer(final int value) {
        return number(value);
    }

    public Out flag(final boolean value) {
        return number(value ? 1 : 0);
    }

    public Out bytes(final byte @Nullable [] value) {
        return value == null ? number(0) : tail(value, 0);
    }

    private Out tail(final byte[] value, final int offset) {
        final int count = value.length - offset;
        number(count + 1L);
        reserve(count);
        System.arraycopy(value, offset, buffer, length, count);
        length += count;
        return this;
    }

    /** Appends another message. */
    public Out append(final Out other) {
        reserve(other.length);
        System.arraycopy(other.buffer, 0, buffer, length, other.length);
        length += other.length;
        return this;
    }

    public Out key(final Key key) {
        return bytes(key.isEnd() ? null : key.bytes());
    }

    public Out span(final Span span) {
        final byte[] end = span.until().bytes();
        final int mismatch = Arrays.mismatch(span.from().bytes(), end);
        final int shared = mismatch < 0 ? end.length : mismatch;
        key(span.from()).number(shared);
        return span.until().isEnd() ? bytes(null) : tail(end, shared);
    }

    public Out signed(final long value) {
        reserve(Long.BYTES);
        ByteBuffer.wrap(buffer).putLong(length, value);
        length += Long.BYTES;
        return this;
    }

    public Out id(final Id id) {
        return number(id.version()).signed(id.nonce());
    }

    public <T> Out list(final Collection<T> items, final BiFunction<Out, T, Out> writer) {
        Out out = number(items.size());
        for (final T item : items) {
            out = writer.apply(out, item);
        }
        return out;
    }

    /** Writes keys with their values, which may be null. */
    public Out entries(final Map<Key, byte @Nullable []> entries) {
        return list(entries.entrySet(), (out, entry) -> out.key(entry.getKey()).bytes(entry.getValue()));
    }

    public int length() {
        return length;
    }

    public byte[] toBytes() {
        return Arrays.copyOf(buffer, length);
    }

    public void copyTo(final ResponseWriter response) {
        if (length <= response.capacity()) {
            response.buffer().putBytes(0, buffer, 0, length);
        }
        response.length(length);
    }

    private void reserve(final int count) {
        if (buffer.length - length < count) {
            buffer = Arrays.copyOf(buffer, Math.max(2 * buffer.length, length + count));
        }
    }
}
