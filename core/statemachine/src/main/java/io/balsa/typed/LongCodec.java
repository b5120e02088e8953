package io.balsa.typed;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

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
    public int encodeInto(final Long value, final MutableDirectBuffer buffer, final int offset, final int maxLength) {
        final long number = Values.present(value);
        if (Long.BYTES <= maxLength) {
            buffer.putLong(offset, number, ByteOrder.LITTLE_ENDIAN);
        }
        return Long.BYTES;
    }

    @Override
    public Long decode(final byte[] bytes) {
        checkLength(bytes.length);
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getLong();
    }

    @Override
    public Long decodeFrom(final DirectBuffer buffer, final int offset, final int length) {
        checkLength(length);
        return buffer.getLong(offset, ByteOrder.LITTLE_ENDIAN);
    }

    private static void checkLength(final int length) {
        if (length != Long.BYTES) {
            throw new IllegalArgumentException("a number needs exactly eight bytes: length=" + length);
        }
    }
}
