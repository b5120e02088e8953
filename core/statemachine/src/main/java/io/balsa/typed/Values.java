package io.balsa.typed;

import java.util.Objects;

/** Helps to encode values. */
final class Values {
    private Values() {}

    /** Returns a new array with some free bytes, followed by the encoded value. */
    static <T> byte[] encodeAfter(final int freeBytes, final Codec<T> codec, final T value) {
        if (codec instanceof SbeCodec<T> sbe && sbe.messageOf(value) instanceof SbeFlyweights<T, ?, ?> message) {
            return message.encodeAfter(freeBytes, value);
        }
        final byte[] encoded = codec.encode(value);
        final byte[] bytes = new byte[freeBytes + encoded.length];
        System.arraycopy(encoded, 0, bytes, freeBytes, encoded.length);
        return bytes;
    }

    static <T> T present(final T value) {
        return Objects.requireNonNull(
                value,
                "this codec cannot encode null; for a missing result, return an empty value or reject the request");
    }
}
