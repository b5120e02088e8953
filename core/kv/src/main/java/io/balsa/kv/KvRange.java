package io.balsa.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.codec.PrintableText;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A single key, or all keys from {@code from} (inclusive) to {@code to} (exclusive). Keys are compared as unsigned bytes.
 *
 * <p>Ownership: the arrays are not copied and must not change.
 *
 * @param from first key of the range, or its only key
 * @param to first key after the range; empty if there is no upper bound, or if the range is one key
 * @param isOneKey whether the range contains only the key {@code from}
 */
public record KvRange(byte[] from, byte[] to, boolean isOneKey) {
    private static final byte[] NONE = new byte[0];

    /** Returns the range of one key. */
    public static KvRange key(final byte[] key) {
        return new KvRange(key, NONE, true);
    }

    /** Returns the range of one key, given as text. */
    public static KvRange key(final String key) {
        return key(key.getBytes(UTF_8));
    }

    /** Returns all keys from {@code from} up to but excluding {@code to}. */
    public static KvRange between(final byte[] from, final byte[] to) {
        // If `to` is empty, no key is less than it, so the range must contain no keys. But the constructor treats an
        // empty `to` as "no upper bound". So use a range whose start equals its end.
        return to.length == 0 ? new KvRange(new byte[1], new byte[1], false) : new KvRange(from, to, false);
    }

    /** Returns all keys that are equal to or greater than {@code from}. */
    public static KvRange from(final byte[] from) {
        return new KvRange(from, NONE, false);
    }

    /** Returns all keys. */
    public static KvRange all() {
        return from(NONE);
    }

    /** Returns all keys that start with {@code prefix}. */
    public static KvRange prefix(final byte[] prefix) {
        int length = prefix.length;
        while (length > 0 && prefix[length - 1] == (byte) 0xFF) {
            length--;
        }
        final byte[] to = Arrays.copyOf(prefix, length);
        if (length > 0) {
            to[length - 1]++;
        }
        return new KvRange(prefix, to, false);
    }

    /** Returns all keys that start with {@code prefix}, given as text. */
    public static KvRange prefix(final String prefix) {
        return prefix(prefix.getBytes(UTF_8));
    }

    /** Returns whether the range contains a key. */
    public boolean contains(final byte[] key) {
        if (isOneKey) {
            return Arrays.equals(from, key);
        }
        return Arrays.compareUnsigned(from, key) <= 0 && (to.length == 0 || Arrays.compareUnsigned(key, to) < 0);
    }

    /** Returns the key, or the bounds, as quoted text or hexadecimal digits. */
    @Override
    public String toString() {
        final String first = PrintableText.bytes(new UnsafeBuffer(from), 0, from.length);
        if (isOneKey) {
            return first;
        }
        return (from.length == 0 ? "\"\"" : first) + " to "
                + (to.length == 0
                        ? "the last key"
                        : "before " + PrintableText.bytes(new UnsafeBuffer(to), 0, to.length));
    }

    int length() {
        return from.length + to.length;
    }
}
