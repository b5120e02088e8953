package io.balsa.typed;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Encodes text as UTF-8. Rejects unpaired surrogates and invalid bytes, which Java would otherwise replace silently. */
final class StringCodec implements Codec<String> {
    @Override
    public byte[] encode(final String value) {
        try {
            final ByteBuffer encoded =
                    StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(Values.present(value)));
            final byte[] bytes = new byte[encoded.remaining()];
            encoded.get(bytes);
            return bytes;
        } catch (final CharacterCodingException e) {
            throw new IllegalArgumentException("the text contains an unpaired surrogate: length=" + value.length(), e);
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
            throw new IllegalArgumentException("the bytes are not valid UTF-8: length=" + bytes.length, e);
        }
    }
}
