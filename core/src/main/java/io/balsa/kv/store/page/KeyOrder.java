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
        if (length >= HEAD_LENGTH) {
            return buffer.getLong(offset, ByteOrder.BIG_ENDIAN);
        }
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
        final int differing = mismatch(left, leftOffset, right, rightOffset, common);
        if (differing == common) {
            return Integer.compare(leftLength, rightLength);
        }
        return Byte.compareUnsigned(left.getByte(leftOffset + differing), right.getByte(rightOffset + differing));
    }

    /** Returns the position of the first different byte, {@code length} if all are equal. */
    public static int mismatch(
            final DirectBuffer left,
            final int leftOffset,
            final DirectBuffer right,
            final int rightOffset,
            final int length) {
        int i = 0;
        for (; i <= length - Long.BYTES; i += Long.BYTES) {
            final long difference = left.getLong(leftOffset + i, ByteOrder.LITTLE_ENDIAN)
                    ^ right.getLong(rightOffset + i, ByteOrder.LITTLE_ENDIAN);
            if (difference != 0) {
                return i + (Long.numberOfTrailingZeros(difference) >>> 3);
            }
        }
        for (; i < length; i++) {
            if (left.getByte(leftOffset + i) != right.getByte(rightOffset + i)) {
                return i;
            }
        }
        return length;
    }
}
