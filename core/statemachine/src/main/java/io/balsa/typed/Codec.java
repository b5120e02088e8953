package io.balsa.typed;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Encodes the objects of a service as bytes, and decodes them.
 *
 * <p>All nodes must get the same results, so:
 *
 * <ul>
 *   <li>Equal objects give equal bytes, on every machine. Do not rely on the iteration order of a {@link java.util.HashMap}: the order
 *       depends on what the map held before.
 *   <li>Equal bytes give equal objects. A field that is missing must not be filled from a clock, a random source, or the time zone.
 *   <li>New builds must be able to read the bytes that old builds wrote, because these bytes stay in the log and in snapshots. So do not
 *       rename or remove a field.
 *   <li>Invalid bytes cause an exception. They must not be decoded as another object.
 * </ul>
 *
 * <p>Threading: several threads may call a codec at the same time. Ownership: the caller must not change an array that it has passed or
 * received.
 */
public interface Codec<T> {
    /** Text, as UTF-8. */
    Codec<String> STRING = new StringCodec();

    /** A number, as eight bytes. */
    Codec<Long> LONG = new LongCodec();

    /** Byte arrays, unchanged. */
    Codec<byte[]> BYTES = new BytesCodec();

    /** Encodes an object as bytes. */
    byte[] encode(T value);

    /**
     * Returns the object that was encoded.
     *
     * @throws RuntimeException if the bytes are not a valid encoding
     */
    T decode(byte[] bytes);

    /**
     * Like {@link #encode}, into a borrowed buffer. Override it to save the array.
     *
     * @return length of the encoding. If it is above {@code maxLength}, nothing is written
     */
    default int encodeInto(final T value, final MutableDirectBuffer buffer, final int offset, final int maxLength) {
        final byte[] bytes = encode(value);
        if (bytes.length <= maxLength) {
            buffer.putBytes(offset, bytes);
        }
        return bytes.length;
    }

    /** Like {@link #decode}, from a borrowed buffer, which the result must not keep. Override it to save the array. */
    default T decodeFrom(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return decode(bytes);
    }
}
