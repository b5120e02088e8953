package io.balsa.typed;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Encodes a number as eight bytes, little endian. */
final class LongCodec implements Codec<Long> {
    @Override
    public byte[] encode(final Long value) {
        return ByteBuffer.allocate(Long.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(Values.present(value))
                .array();
    }

    @Override
    public Long decode(final byte[] bytes) {
        if (bytes.length != Long.BYTES) {
            throw new IllegalArgumentException("a number needs exactly eight bytes: length=" + bytes.length);
        }
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getLong();
    }
}
