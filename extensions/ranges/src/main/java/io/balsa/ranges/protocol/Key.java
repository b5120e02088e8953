package io.balsa.ranges.protocol;

import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** A key, or the {@link #END} of all keys. Keys are sorted as unsigned bytes. Ownership: the array never changes. */
public final class Key implements Comparable<Key> {
    public static final int MAX_BYTES = 4096;
    public static final Key FIRST = new Key(new byte[0], false);

    /** Sorts after every key. It has no bytes. */
    public static final Key END = new Key(new byte[0], true);

    private static final int SHOWN_BYTES = 64;

    private final byte[] bytes;
    private final boolean isEnd;

    private Key(final byte[] bytes, final boolean isEnd) {
        this.bytes = bytes;
        this.isEnd = isEnd;
    }

    public static Key of(final byte[] bytes) {
        return new Key(bytes, false);
    }

    public byte[] bytes() {
        return bytes;
    }

    public boolean isEnd() {
        return isEnd;
    }

    /** Returns the lowest key above this one. */
    public Key next() {
        return of(Arrays.copyOf(bytes, bytes.length + 1));
    }

    public boolean isBelow(final Key other) {
        return compareTo(other) < 0;
    }

    public Key min(final Key other) {
        return isBelow(other) ? this : other;
    }

    public Key max(final Key other) {
        return isBelow(other) ? other : this;
    }

    @Override
    public int compareTo(final Key other) {
        return isEnd || other.isEnd ? Boolean.compare(isEnd, other.isEnd) : Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(final @Nullable Object other) {
        return other instanceof Key key && compareTo(key) == 0;
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /** Returns the first bytes for a message: in quotes, and with an escape for each byte that is not plain ASCII. */
    @Override
    public String toString() {
        if (isEnd) {
            return "end";
        }
        final StringBuilder text = new StringBuilder("\"");
        for (int i = 0; i < Math.min(bytes.length, SHOWN_BYTES); i++) {
            final byte value = bytes[i];
            if (value >= ' ' && value <= '~' && value != '"' && value != '\\') {
                text.append((char) value);
            } else {
                text.append("\\x").append(HexFormat.of().toHexDigits(value));
            }
        }
        return text.append(bytes.length > SHOWN_BYTES ? "\"..." : "\"").toString();
    }
}
