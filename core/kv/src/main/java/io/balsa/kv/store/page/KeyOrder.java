package io.balsa.kv.store.page;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * The order of keys: by unsigned bytes. A key comes before all longer keys that start with it.
 *
 * <p>Threading: stateless. Ownership: buffers are borrowed for the call.
 */
public final class KeyOrder {
    /** Number of key bytes in a head. A head is the start of a key, as stored in a slot of a tree page. */
    static final int HEAD_LENGTH = Long.BYTES;

    private KeyOrder() {}

    /**
     * Returns the first bytes of a key as an unsigned number that sorts like these bytes. A short key is padded with zeros.
     *
     * @param length length of the key in bytes, at least 0; only the first {@link #HEAD_LENGTH} bytes are used
     */
    public static long head(final DirectBuffer buffer, final int offset, final int length) {
        final int used = Math.min(length, HEAD_LENGTH);
        final int from = offset + used - HEAD_LENGTH;
        // Read a short key together with the bytes before it, and shift those out. Java cannot shift by 64 bits.
        final int halfShift = 4 * (HEAD_LENGTH - used);
        return from < 0
                ? headByBytes(buffer, offset, used)
                : buffer.getLong(from, ByteOrder.BIG_ENDIAN) << halfShift << halfShift;
    }

    private static long headByBytes(final DirectBuffer buffer, final int offset, final int length) {
        long head = 0;
        for (int i = 0; i < length; i++) {
            head |= (buffer.getByte(offset + i) & 0xFFL) << (56 - 8 * i);
        }
        return head;
    }

    /**
     * Compares two keys. Returns a negative number, zero or a positive number if the left key is less than, equal to or greater than the
     * right key.
     */
    public static int compare(
            final DirectBuffer left,
            final int leftOffset,
            final int leftLength,
            final DirectBuffer right,
            final int rightOffset,
            final int rightLength) {
        final int common = Math.min(leftLength, rightLength);
        for (int i = 0; i < common; i += HEAD_LENGTH) {
            final long leftHead = head(left, leftOffset + i, common - i);
            final long rightHead = head(right, rightOffset + i, common - i);
            if (leftHead != rightHead) {
                return Long.compareUnsigned(leftHead, rightHead);
            }
        }
        return Integer.compare(leftLength, rightLength);
    }

    /** Returns the position of the first different byte, {@code length} if all are equal. */
    public static int mismatch(
            final DirectBuffer left,
            final int leftOffset,
            final DirectBuffer right,
            final int rightOffset,
            final int length) {
        for (int i = 0; i < length; i += HEAD_LENGTH) {
            final long difference = head(left, leftOffset + i, length - i) ^ head(right, rightOffset + i, length - i);
            if (difference != 0) {
                return i + (Long.numberOfLeadingZeros(difference) >>> 3);
            }
        }
        return length;
    }
}
