package io.balsa.kv.protocol;

import static io.balsa.kv.protocol.KvRequestLayout.HEADER_LENGTH;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes requests in the format of {@link KvRequestLayout}.
 *
 * <p>The methods do not check the lengths of key and value, because the store rejects invalid requests. Those with a target
 * buffer do not allocate, and return the length of the request in bytes.
 *
 * <p>Threading: stateless. Ownership: the caller keeps the buffers.
 */
public final class KvRequestEncoder {
    private KvRequestEncoder() {}

    /**
     * Encodes any request except a {@link KvRequestLayout#COMPARE_VALUE}.
     *
     * @param operation a constant of {@link KvRequestLayout}, which defines the argument, key and value of each operation
     */
    public static int encode(
            final MutableDirectBuffer target,
            final int targetOffset,
            final int operation,
            final long argument,
            final DirectBuffer key,
            final int keyOffset,
            final int keyLength,
            final DirectBuffer value,
            final int valueOffset,
            final int valueLength) {
        KvRequestLayout.putHeader(target, targetOffset, operation, keyLength, valueLength, argument);
        target.putBytes(targetOffset + HEADER_LENGTH, key, keyOffset, keyLength);
        target.putBytes(targetOffset + HEADER_LENGTH + keyLength, value, valueOffset, valueLength);
        return HEADER_LENGTH + keyLength + valueLength;
    }

    /** Encodes a request into a new array. */
    public static byte[] encode(final int operation, final long argument, final byte[] key, final byte[] value) {
        final byte[] request = new byte[HEADER_LENGTH + key.length + value.length];
        encode(
                new UnsafeBuffer(request),
                0,
                operation,
                argument,
                new UnsafeBuffer(key),
                0,
                key.length,
                new UnsafeBuffer(value),
                0,
                value.length);
        return request;
    }

    /** Encodes a {@link KvRequestLayout#COMPARE_VALUE}. */
    public static int encodeCompareValue(
            final MutableDirectBuffer target,
            final int targetOffset,
            final DirectBuffer key,
            final int keyOffset,
            final int keyLength,
            final DirectBuffer expected,
            final int expectedOffset,
            final int expectedLength,
            final DirectBuffer value,
            final int valueOffset,
            final int valueLength) {
        final int length = encode(
                target,
                targetOffset,
                KvRequestLayout.COMPARE_VALUE,
                expectedLength,
                key,
                keyOffset,
                keyLength,
                value,
                valueOffset,
                valueLength);
        target.putBytes(targetOffset + length, expected, expectedOffset, expectedLength);
        return length + expectedLength;
    }
}
