package io.balsa.kv.protocol;

import io.balsa.kv.KvStatus;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Byte layout of the responses to transactions and reads.
 *
 * <pre>
 *   response
 *   0        1        2               4                 8                16
 *   +--------+--------+---------------+-----------------+----------------+------------+
 *   | status | format | is then       | result count    | revision       | result ... |
 *   +--------+--------+---------------+-----------------+----------------+------------+
 *
 *   result of an operation
 *   0            4      5      6      8              12     16         24          32
 *   +------------+------+------+------+--------------+------+----------+-----------+------------+
 *   | length     | kind | flags| zero | record count | zero | count    | revision  | record ... |
 *   +------------+------+------+------+--------------+------+----------+-----------+------------+
 *
 *   record
 *   0          8          16         24         32         36         40         44     48
 *   +----------+----------+----------+----------+----------+----------+----------+------+-----+-----------+
 *   | create   | mod      | change   | lease    | value    | length   | key      | zero | key | value ... |
 *   | revision | revision | count    |          | length   | held     | length   |      |     |           |
 *   +----------+----------+----------+----------+----------+----------+----------+------+-----+-----------+
 * </pre>
 *
 * <p>All fields are little endian:
 *
 * <ul>
 *   <li>{@code revision}: in the response, the newest revision after the transaction. In a result, the newest revision after that
 *       operation.
 *   <li>{@code count}: for a delete, the number of deleted keys. For a read, the number of keys in the range, or 0 if the read continues an
 *       earlier read.
 *   <li>{@code held}: number of value bytes in the response. It is less than {@code value length} if the value does not fit.
 * </ul>
 *
 * <p>The result of a nested transaction has results instead of records. If the status is not OK, the response ends before the first result.
 *
 * <p>Threading: stateless. Ownership: the caller keeps the buffers.
 */
public final class KvResultLayout {
    public static final int HEADER_LENGTH = 16;
    public static final int RESULT_HEADER_LENGTH = 32;
    public static final int RECORD_HEADER_LENGTH = 48;

    /** Records were omitted because of the read's limit. */
    public static final int HAS_MORE = 1;
    /** Records were omitted because they did not fit into the response. */
    public static final int IS_CUT = 2;
    /** All conditions of the nested transaction were fulfilled. */
    public static final int IS_THEN = 4;
    /** The result is a slice. If the read must continue, the first key of the next slice follows the result. */
    public static final int IS_SLICE = 8;
    /** The field {@code lease} of each record contains its version. */
    public static final int HAS_VERSIONS = 16;

    /** The {@code count} of a read that needs too much work for one step. The result is cut before its first record. */
    public static final long DEFERRED = -1;

    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private KvResultLayout() {}

    public static void putHeader(
            final MutableDirectBuffer buffer,
            final KvStatus status,
            final boolean isThen,
            final int resultCount,
            final long revision) {
        buffer.putByte(0, (byte) status.code());
        buffer.putByte(1, (byte) KvResponseLayout.FORMAT);
        buffer.putShort(2, (short) (isThen ? 1 : 0), ORDER);
        buffer.putInt(4, resultCount, ORDER);
        buffer.putLong(8, revision, ORDER);
    }

    public static boolean isThen(final DirectBuffer buffer) {
        return buffer.getShort(2, ORDER) != 0;
    }

    public static int resultCount(final DirectBuffer buffer) {
        return buffer.getInt(4, ORDER);
    }

    public static long revision(final DirectBuffer buffer) {
        return buffer.getLong(8, ORDER);
    }

    public static void putResult(
            final MutableDirectBuffer buffer,
            final int offset,
            final int length,
            final int kind,
            final int flags,
            final int recordCount,
            final long count,
            final long revision) {
        buffer.putLong(offset, length | (long) kind << 32 | (long) flags << 40, ORDER);
        buffer.putLong(offset + 8, recordCount, ORDER);
        buffer.putLong(offset + 16, count, ORDER);
        buffer.putLong(offset + 24, revision, ORDER);
    }

    public static int resultLength(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset, ORDER);
    }

    public static int resultKind(final DirectBuffer buffer, final int offset) {
        return buffer.getByte(offset + 4) & 0xFF;
    }

    public static int resultFlags(final DirectBuffer buffer, final int offset) {
        return buffer.getByte(offset + 5) & 0xFF;
    }

    public static int recordCount(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + 8, ORDER);
    }

    public static long count(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + 16, ORDER);
    }

    public static long resultRevision(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + 24, ORDER);
    }

    public static void putRecord(
            final MutableDirectBuffer buffer,
            final int offset,
            final long createRevision,
            final long modRevision,
            final long changeCount,
            final long leaseId) {
        buffer.putLong(offset, createRevision, ORDER);
        buffer.putLong(offset + 8, modRevision, ORDER);
        buffer.putLong(offset + 16, changeCount, ORDER);
        buffer.putLong(offset + 24, leaseId, ORDER);
    }

    public static void putRecordLengths(
            final MutableDirectBuffer buffer,
            final int offset,
            final int keyLength,
            final int valueLength,
            final int heldLength) {
        buffer.putInt(offset + 32, valueLength, ORDER);
        buffer.putInt(offset + 36, heldLength, ORDER);
        buffer.putInt(offset + 40, keyLength, ORDER);
        buffer.putInt(offset + 44, 0, ORDER);
    }

    public static long createRevision(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset, ORDER);
    }

    public static long modRevision(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + 8, ORDER);
    }

    public static long changeCount(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + 16, ORDER);
    }

    public static long leaseId(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + 24, ORDER);
    }

    public static int valueLength(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + 32, ORDER);
    }

    public static int heldLength(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + 36, ORDER);
    }

    public static int keyLength(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + 40, ORDER);
    }

    public static int recordLength(final DirectBuffer buffer, final int offset) {
        return RECORD_HEADER_LENGTH + keyLength(buffer, offset) + heldLength(buffer, offset);
    }
}
