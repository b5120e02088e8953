package io.balsa.typed;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** UTF-8. Half a surrogate pair and damaged bytes are errors, because Java would replace them silently. */
final class StringCodec implements Codec<String> {
    @Override
    public byte[] encode(final String value) {
        try {
            final ByteBuffer encoded = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(value));
            final byte[] bytes = new byte[encoded.remaining()];
            encoded.get(bytes);
            return bytes;
        } catch (final CharacterCodingException e) {
            throw new IllegalArgumentException("half a surrogate pair in a text: length=" + value.length(), e);
        }
    }

    @Override
    public String decode(final byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (final CharacterCodingException e) {
            throw new IllegalArgumentException("bytes are no UTF-8 text: length=" + bytes.length, e);
        }
    }
}
