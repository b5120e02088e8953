package io.balsa.kv.protocol;

import io.balsa.kv.KvStatus;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Byte layout of the store's responses.
 *
 * <pre>
 *   to a command: status, and the versions of the key after and before the command
 *   0        1        2        4                 8                16               24
 *   +--------+--------+--------+-----------------+----------------+----------------+
 *   | status | format | zero   | value length    | version        | version before |
 *   +--------+--------+--------+-----------------+----------------+----------------+
 *
 *   to a GET: the value from the requested offset on, as many bytes as fit
 *   0        1        2        4                 8                16
 *   +--------+--------+--------+-----------------+----------------+-----------+
 *   | status | format | zero   | value length    | version        | bytes ... |
 *   +--------+--------+--------+-----------------+----------------+-----------+
 *
 *   to a SCAN: entries in key order
 *   0        1        2        4                 8                16
 *   +--------+--------+--------+-----------------+----------------+-------+-------+---
 *   | status | format | more   | count           | zero           | entry | entry | ...
 *   +--------+--------+--------+-----------------+----------------+-------+-------+---
 *
 *   entry
 *   0                 8                 12       14       16
 *   +-----------------+-----------------+--------+--------+-----+-------+
 *   | version         | value length    | key    | value  | key | value |
 *   |                 |                 | length | held   |     |       |
 *   +-----------------+-----------------+--------+--------+-----+-------+
 * </pre>
 *
 * <p>All fields are little endian:
 *
 * <ul>
 *   <li>{@code version}: a log index (int64); 0 means "no such key".
 *   <li>{@code value length}: length of the complete value in bytes. After a command, it is the length of the new value.
 *   <li>{@code more}: 1 if there are further entries. To get them, send another scan that starts after the last returned key.
 *   <li>{@code value held}: 0 if the entry has no value here. Either only keys were requested, or the entry is too large for a
 *       response. In the second case, use GET to read the value.
 * </ul>
 *
 * <p>If the status is not OK, a response to a query has only its header.
 *
 * <p>Threading: stateless. Ownership: the caller keeps the buffers.
 */
public final class KvResponseLayout {
    /** Version of this layout. */
    public static final int FORMAT = 1;
    /** Length of a command's response in bytes. */
    public static final int COMMAND_LENGTH = 24;
    /** Number of bytes before the value in the response to a GET, and before the entries in the response to a SCAN. */
    public static final int HEADER_LENGTH = 16;
    /** Number of bytes before the key in an entry. */
    public static final int ENTRY_HEADER_LENGTH = 16;
    /** Minimum capacity for responses. It is enough for an entry with the longest key and no value. */
    public static final int MIN_CAPACITY = HEADER_LENGTH + ENTRY_HEADER_LENGTH + KvRequestLayout.MAX_KEY_LENGTH;

    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    private static final int STATUS_OFFSET = 0;
    private static final int FORMAT_OFFSET = 1;
    private static final int MORE_OFFSET = 2;
    private static final int COUNT_OFFSET = 4;
    private static final int VERSION_OFFSET = 8;
    private static final int PREVIOUS_VERSION_OFFSET = 16;
    private static final int ENTRY_VERSION_OFFSET = 0;
    private static final int ENTRY_VALUE_LENGTH_OFFSET = 8;
    private static final int ENTRY_KEY_LENGTH_OFFSET = 12;
    private static final int ENTRY_VALUE_HELD_OFFSET = 14;

    private KvResponseLayout() {}

    /** Writes the first {@link #HEADER_LENGTH} bytes of a response, at offset 0. */
    public static void putHeader(
            final MutableDirectBuffer buffer, final KvStatus status, final int valueLength, final long version) {
        putHeader(buffer, status, false, valueLength, version);
    }

    /** Writes the header of a SCAN's response, at offset 0. */
    public static void putScanHeader(final MutableDirectBuffer buffer, final boolean more, final int count) {
        putHeader(buffer, KvStatus.OK, more, count, 0);
    }

    private static void putHeader(
            final MutableDirectBuffer buffer,
            final KvStatus status,
            final boolean more,
            final int lengthOrCount,
            final long version) {
        buffer.putByte(STATUS_OFFSET, (byte) status.code());
        buffer.putByte(FORMAT_OFFSET, (byte) FORMAT);
        buffer.putShort(MORE_OFFSET, (short) (more ? 1 : 0), ORDER);
        buffer.putInt(COUNT_OFFSET, lengthOrCount, ORDER);
        buffer.putLong(VERSION_OFFSET, version, ORDER);
    }

    /** Writes the key's previous version into a command's response. The response starts at offset 0. */
    public static void putPreviousVersion(final MutableDirectBuffer buffer, final long version) {
        buffer.putLong(PREVIOUS_VERSION_OFFSET, version, ORDER);
    }

    /** Writes the header of an entry, which is everything before its key. */
    public static void putEntryHeader(
            final MutableDirectBuffer buffer,
            final int offset,
            final long version,
            final int keyLength,
            final int valueLength,
            final boolean valueHeld) {
        buffer.putLong(offset + ENTRY_VERSION_OFFSET, version, ORDER);
        buffer.putInt(offset + ENTRY_VALUE_LENGTH_OFFSET, valueLength, ORDER);
        buffer.putShort(offset + ENTRY_KEY_LENGTH_OFFSET, (short) keyLength, ORDER);
        buffer.putShort(offset + ENTRY_VALUE_HELD_OFFSET, (short) (valueHeld ? 1 : 0), ORDER);
    }

    /** Returns the status, a code of {@link KvStatus}. */
    public static int status(final DirectBuffer buffer, final int offset) {
        return buffer.getByte(offset + STATUS_OFFSET) & 0xFF;
    }

    /** Returns the version number of the response format. */
    public static int format(final DirectBuffer buffer, final int offset) {
        return buffer.getByte(offset + FORMAT_OFFSET) & 0xFF;
    }

    /** Returns the length in bytes of the complete value. */
    public static int valueLength(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + COUNT_OFFSET, ORDER);
    }

    /** Returns the version of the key, 0 if it does not exist. */
    public static long version(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + VERSION_OFFSET, ORDER);
    }

    /** Returns the version of the key before the command, 0 if it did not exist. */
    public static long previousVersion(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + PREVIOUS_VERSION_OFFSET, ORDER);
    }

    /** Returns the number of entries in the response to a SCAN. */
    public static int count(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + COUNT_OFFSET, ORDER);
    }

    /** Returns whether more entries exist after the last one in the response to a SCAN. */
    public static boolean hasMore(final DirectBuffer buffer, final int offset) {
        return buffer.getShort(offset + MORE_OFFSET, ORDER) != 0;
    }

    /** Returns the version of an entry. */
    public static long entryVersion(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + ENTRY_VERSION_OFFSET, ORDER);
    }

    /** Returns the length in bytes of the complete value of an entry. */
    public static int entryValueLength(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + ENTRY_VALUE_LENGTH_OFFSET, ORDER);
    }

    /** Returns the length in bytes of an entry's key. */
    public static int entryKeyLength(final DirectBuffer buffer, final int offset) {
        return buffer.getShort(offset + ENTRY_KEY_LENGTH_OFFSET, ORDER) & 0xFFFF;
    }

    /** Returns whether an entry includes its value, after its key. */
    public static boolean entryHoldsValue(final DirectBuffer buffer, final int offset) {
        return buffer.getShort(offset + ENTRY_VALUE_HELD_OFFSET, ORDER) != 0;
    }
}
