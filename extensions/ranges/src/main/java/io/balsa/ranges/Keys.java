package io.balsa.ranges;

import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.tuple.TupleReader;
import io.balsa.ranges.tuple.TupleWriter;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes keys from tuples, in the encoding of FoundationDB. Such keys sort as their tuples do, part by part.
 *
 * <pre>{@code
 * tx.put(Keys.of("price", 1250, itemId), new byte[0]);
 * tx.scan(Keys.of("price"), Keys.endOf("price"), 10);      // the ten lowest prices
 * }</pre>
 *
 * <p>A part is null, a {@code byte[]}, a {@code String}, a {@code List} of parts, a whole number, a {@code Float}, a {@code Double}, a
 * {@code Boolean} or a {@code UUID}. Different types sort in this order, so use one type at each position. Whole numbers are {@code Byte},
 * {@code Short}, {@code Integer}, {@code Long} and {@code BigInteger}. Strings sort by their code points, and UUIDs as their text.
 */
public final class Keys {
    private Keys() {}

    /**
     * Returns the key of a tuple. It is also the lowest key of all tuples that begin with these parts.
     *
     * @throws IllegalArgumentException for a part of another type, a string with half a surrogate pair, or a number above 255 bytes
     */
    public static byte[] of(final @Nullable Object... parts) {
        return TupleWriter.encode(Arrays.asList(parts));
    }

    /** Returns the end of the range of all tuples that begin with these parts. */
    public static byte[] endOf(final @Nullable Object... parts) {
        final byte[] key = of(parts);
        final byte[] end = Arrays.copyOf(key, key.length + 1);
        end[key.length] = -1;
        return end;
    }

    /**
     * Returns the parts of a key. A whole number is a {@code Long} if it fits, and otherwise a {@code BigInteger}.
     *
     * @throws IllegalArgumentException if the key is no tuple
     */
    public static List<@Nullable Object> parts(final byte[] key) {
        return TupleReader.decode(key);
    }

    /** Returns the lowest key above the given one, at which a scan continues. */
    public static byte[] after(final byte[] key) {
        return Key.of(key).next().bytes();
    }

    /** Returns the end of the range of all keys that begin with some bytes, or null for no end. For tuples, use {@link #endOf}. */
    public static byte @Nullable [] endOfBytes(final byte[] prefix) {
        for (int length = prefix.length; length > 0; length--) {
            final byte[] end = Arrays.copyOf(prefix, length);
            if (++end[length - 1] != 0) {
                return end;
            }
        }
        return null;
    }
}
