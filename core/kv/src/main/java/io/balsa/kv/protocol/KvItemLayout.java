package io.balsa.kv.protocol;

import io.balsa.kv.KvRange;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Byte layout of a transaction, of its conditions and operations, and of a read.
 *
 * <pre>
 *   transaction
 *   0               2               4               6               8
 *   +---------------+---------------+---------------+---------------+----------------+----------+----------+
 *   | conditions    | operations    | otherwise     | flags         | conditions ... | then ... | else ... |
 *   +---------------+---------------+---------------+---------------+----------------+----------+----------+
 *
 *   condition or operation
 *   0         4      5      6      7      8       10      12        16        24
 *   +---------+------+------+------+------+-------+-------+---------+---------+-----+-----+-------+
 *   | length  | kind | flags| scope| order| key   | end   | value   | number  | key | end | value |
 *   |         |      |      |      |      | length| length| length  |         |     |     |       |
 *   +---------+------+------+------+------+-------+-------+---------+---------+-----+-----+-------+
 *
 *   kind          order        number           value
 *   condition     relation     expected number  expected value, if the condition is about the value
 *   PUT           -            lease            new value
 *   DELETE        -            -                -
 *   READ          sort order   revision         {@link #READ_OPTIONS_LENGTH} bytes of options, then the key to start after
 *   TRANSACTION   -            -                a transaction
 *   CHANGES       -            first revision   number of changes of this revision to skip (eight bytes)
 * </pre>
 *
 * <p>All fields are little endian. {@code length} is the sum of all parts. If {@code scope} is 0, the item is about one key. Otherwise, it is
 * about all keys from {@code key} up to but excluding {@code end}. An empty {@code end} means that there is no upper bound.
 *
 * <p>Threading: stateless. Ownership: the caller keeps the buffers.
 */
public final class KvItemLayout {
    public static final int BLOCK_HEADER_LENGTH = 8;
    public static final int HEADER_LENGTH = 24;

    public static final int PUT = 1;
    public static final int DELETE = 2;
    public static final int READ = 3;
    public static final int TRANSACTION = 4;
    static final int CHANGES = 5;

    /** The result contains the records as they were before the operation. */
    public static final int WITH_PREVIOUS = 1;
    /** A put keeps the current value of the key. */
    public static final int KEEP_VALUE = 2;
    /** A query of one read returns the version of each record in place of its lease. Older nodes ignore this. */
    public static final int WITH_VERSIONS = 2;
    /** A put keeps the current lease of the key. */
    public static final int KEEP_LEASE = 4;
    /** A read returns only the keys, without their values. */
    public static final int KEYS_ONLY = 8;
    /** A read returns only the number of keys, and no records. */
    public static final int COUNT_ONLY = 16;
    /** The result also contains compacted changes, if the node still has them. */
    public static final int WITH_COMPACTED = 32;
    /** The client can continue in slices, so the node may defer a long read. Also a flag of the outermost transaction, for all its reads. */
    public static final int MAY_DEFER = 64;
    /** The query is a slice of a deferred read, see {@code KvSlices}. The key of the request, if any, is the first key to visit. */
    public static final int SLICE = 128;

    /** Bit in the field {@code order} of a read that selects descending order. The other bits are a {@link io.balsa.kv.KvSort}. */
    public static final int DESCENDING = 0x80;

    /**
     * Total length of a read's options. Each option has eight bytes. The options are the record limit, four revision bounds, and the offset
     * at which to start reading a value. Only a read of a single key uses this offset.
     */
    public static final int READ_OPTIONS_LENGTH = 48;

    /** Indexes of the options in an encoded read. */
    public static final int LIMIT = 0;

    public static final int MIN_MOD_REVISION = 1;
    public static final int MAX_MOD_REVISION = 2;
    public static final int MIN_CREATE_REVISION = 3;
    public static final int MAX_CREATE_REVISION = 4;
    public static final int VALUE_OFFSET = 5;

    /** Maximum number of keys in ranges that one transaction compares one by one. */
    public static final int MAX_COMPARED_KEYS = 50_000;

    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private KvItemLayout() {}

    public static void putBlock(
            final MutableDirectBuffer buffer,
            final int offset,
            final int conditions,
            final int operations,
            final int otherwise) {
        buffer.putShort(offset, (short) conditions, ORDER);
        buffer.putShort(offset + 2, (short) operations, ORDER);
        buffer.putShort(offset + 4, (short) otherwise, ORDER);
        blockFlags(buffer, offset, 0);
    }

    public static void blockFlags(final MutableDirectBuffer buffer, final int offset, final int flags) {
        buffer.putShort(offset + 6, (short) flags, ORDER);
    }

    public static int blockFlags(final DirectBuffer buffer, final int offset) {
        return unsigned(buffer, offset + 6);
    }

    /** Returns the number of conditions. */
    public static int conditions(final DirectBuffer buffer, final int offset) {
        return unsigned(buffer, offset);
    }

    /** Returns the number of operations to execute if all conditions hold. */
    public static int operations(final DirectBuffer buffer, final int offset) {
        return unsigned(buffer, offset + 2);
    }

    /** Returns the number of operations to execute if a condition does not hold. */
    public static int otherwise(final DirectBuffer buffer, final int offset) {
        return unsigned(buffer, offset + 4);
    }

    /** Writes the header of an item, and the start and end key of its range. Returns the offset of the item's value. */
    public static int putItem(
            final MutableDirectBuffer buffer,
            final int offset,
            final int kind,
            final int flags,
            final int order,
            final KvRange range,
            final int valueLength,
            final long number) {
        final byte[] key = range.from();
        final byte[] end = range.to();
        buffer.putInt(offset, HEADER_LENGTH + key.length + end.length + valueLength, ORDER);
        buffer.putByte(offset + 4, (byte) kind);
        buffer.putByte(offset + 5, (byte) flags);
        buffer.putByte(offset + 6, (byte) (range.isOneKey() ? 0 : 1));
        buffer.putByte(offset + 7, (byte) order);
        buffer.putShort(offset + 8, (short) key.length, ORDER);
        buffer.putShort(offset + 10, (short) end.length, ORDER);
        buffer.putInt(offset + 12, valueLength, ORDER);
        buffer.putLong(offset + 16, number, ORDER);
        buffer.putBytes(offset + HEADER_LENGTH, key);
        buffer.putBytes(offset + HEADER_LENGTH + key.length, end);
        return offset + HEADER_LENGTH + key.length + end.length;
    }

    /** Reads the fields from {@code length} to {@code order} with one access. */
    static long head(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset, ORDER);
    }

    static int length(final long head) {
        return (int) head;
    }

    static int kind(final long head) {
        return (int) (head >>> 32) & 0xFF;
    }

    static int flags(final long head) {
        return (int) (head >>> 40) & 0xFF;
    }

    static int scope(final long head) {
        return (int) (head >>> 48) & 0xFF;
    }

    static int order(final long head) {
        return (int) (head >>> 56);
    }

    /** Reads the lengths of key, end and value with one access. */
    static long lengths(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + 8, ORDER);
    }

    static int keyLength(final long lengths) {
        return (int) lengths & 0xFFFF;
    }

    static int endLength(final long lengths) {
        return (int) lengths >>> 16;
    }

    static int valueLength(final long lengths) {
        return (int) (lengths >>> 32);
    }

    static long number(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + 16, ORDER);
    }

    /** Returns an option of a read operation. The options are in the item's value field, which starts at the offset {@code value}. */
    static long option(final DirectBuffer buffer, final int value, final int index) {
        return buffer.getLong(value + index * Long.BYTES, ORDER);
    }

    public static void putOption(
            final MutableDirectBuffer buffer, final int value, final int index, final long option) {
        buffer.putLong(value + index * Long.BYTES, option, ORDER);
    }

    private static int unsigned(final DirectBuffer buffer, final int offset) {
        return buffer.getShort(offset, ORDER) & 0xFFFF;
    }
}
