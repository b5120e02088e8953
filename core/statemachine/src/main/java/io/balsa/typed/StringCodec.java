package io.balsa.typed;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Encodes text as UTF-8. Rejects unpaired surrogates and invalid bytes, which Java would otherwise replace silently. */
final class StringCodec implements Codec<String> {
    private static final char REPLACEMENT = 0xFFFD;

    @Override
    public byte[] encode(final String value) {
        final int length = Values.present(value).length();
        int offset = 0;
        while (offset < length) {
            final int codePoint = value.codePointAt(offset);
            if (codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE) {
                throw new IllegalArgumentException("the text contains an unpaired surrogate: length=" + length);
            }
            offset += Character.charCount(codePoint);
        }
        return value.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public String decode(final byte[] bytes) {
        final String text = new String(bytes, StandardCharsets.UTF_8);
        // Valid bytes can contain the replacement character, too.
        if (text.indexOf(REPLACEMENT) >= 0 && !Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes)) {
            throw new IllegalArgumentException("the bytes are not valid UTF-8: length=" + bytes.length);
        }
        return text;
    }
}
