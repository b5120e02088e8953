package io.balsa.kv.store.page;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Byte layout of a page of the tree. Slots are in key order, and are added from the start of the page. Cells are in any order, and are
 * added from the end of the page.
 *
 * <pre>
 *   0       1       2        4        6        8        10       12              16
 *   +-------+-------+--------+--------+--------+--------+--------+---------------+
 *   | level | zero  | count  | prefix | heap   | garbage| zero   | leftmost      |
 *   +-------+-------+--------+--------+--------+--------+--------+---------------+
 *   | slot 0 | slot 1 | ...  | slot count-1 |      free      | cell | ... | cell |
 *   +--------+--------+------+--------------+----------------+------+-----+------+
 *                                                            heap                PAGE_LENGTH
 *
 *   slot    0                8        10       12       14       16
 *           +----------------+--------+--------+--------+--------+
 *           | head           | cell   | key    | payload| zero   |
 *           |                | offset | length | length |        |
 *           +----------------+--------+--------+--------+--------+
 *
 *   cell    | key ... | payload ... |
 * </pre>
 *
 * <p>All fields are little endian and unsigned:
 *
 * <ul>
 *   <li>{@code level}: 0 in a leaf.
 *   <li>{@code prefix}: length of the prefix that all keys of the page share.
 *   <li>{@code heap}: offset of the first cell.
 *   <li>{@code garbage}: number of bytes after {@code heap} that no cell uses any more.
 *   <li>{@code leftmost}: in an inner page, the child that contains the keys below the key of slot 0. In a leaf, this field is 0.
 *   <li>{@code head}: the eight key bytes after the shared prefix ({@link KeyOrder#head}).
 * </ul>
 *
 * <p>{@code LeafEntry} defines the payload in a leaf. In an inner page, the payload is the number (int32) of a child page. This child
 * contains the keys from the slot's key up to the next slot's key.
 *
 * <p>Threading: stateless. Ownership: the caller keeps the buffers.
 */
public final class PageLayout {
    /** Length of a page in bytes. */
    public static final int PAGE_LENGTH = 16 * 1024;
    /** Number of bytes before the slots. */
    static final int HEADER_LENGTH = 16;
    /** Length of a slot in bytes. */
    public static final int SLOT_LENGTH = 16;
    /** Number of bytes for slots and cells in a page. */
    public static final int CAPACITY = PAGE_LENGTH - HEADER_LENGTH;
    /** Length of an inner page's payload in bytes. */
    public static final int CHILD_LENGTH = Integer.BYTES;

    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    private static final int LEVEL_OFFSET = 0;
    private static final int COUNT_OFFSET = 2;
    private static final int PREFIX_OFFSET = 4;
    private static final int HEAP_OFFSET = 6;
    private static final int GARBAGE_OFFSET = 8;
    private static final int LEFTMOST_OFFSET = 12;
    private static final int SLOT_HEAD_OFFSET = 0;
    private static final int SLOT_CELL_OFFSET = 8;

    private PageLayout() {}

    /** Initializes an empty page. */
    public static void init(final MutableDirectBuffer page, final int level) {
        page.setMemory(0, HEADER_LENGTH, (byte) 0);
        page.putByte(LEVEL_OFFSET, (byte) level);
        heap(page, PAGE_LENGTH);
    }

    public static int level(final DirectBuffer page) {
        return page.getByte(LEVEL_OFFSET);
    }

    public static int count(final DirectBuffer page) {
        return unsigned(page, COUNT_OFFSET);
    }

    static void count(final MutableDirectBuffer page, final int count) {
        page.putShort(COUNT_OFFSET, (short) count, ORDER);
    }

    public static int prefixLength(final DirectBuffer page) {
        return unsigned(page, PREFIX_OFFSET);
    }

    static void prefixLength(final MutableDirectBuffer page, final int length) {
        page.putShort(PREFIX_OFFSET, (short) length, ORDER);
    }

    public static int heap(final DirectBuffer page) {
        return unsigned(page, HEAP_OFFSET);
    }

    static void heap(final MutableDirectBuffer page, final int offset) {
        page.putShort(HEAP_OFFSET, (short) offset, ORDER);
    }

    public static int garbage(final DirectBuffer page) {
        return unsigned(page, GARBAGE_OFFSET);
    }

    static void garbage(final MutableDirectBuffer page, final int length) {
        page.putShort(GARBAGE_OFFSET, (short) length, ORDER);
    }

    /** Returns the number of bytes that slots and cells use. */
    static int usedLength(final DirectBuffer page) {
        final long fields = page.getLong(COUNT_OFFSET, ORDER);
        return field(fields, 0) * SLOT_LENGTH
                + PAGE_LENGTH
                - field(fields, HEAP_OFFSET - COUNT_OFFSET)
                - field(fields, GARBAGE_OFFSET - COUNT_OFFSET);
    }

    /** Returns the child that contains the keys below the key of slot 0. */
    public static int leftmost(final DirectBuffer page) {
        return page.getInt(LEFTMOST_OFFSET, ORDER);
    }

    public static void leftmost(final MutableDirectBuffer page, final int child) {
        page.putInt(LEFTMOST_OFFSET, child, ORDER);
    }

    public static int slotOffset(final int slot) {
        return HEADER_LENGTH + slot * SLOT_LENGTH;
    }

    public static long head(final DirectBuffer page, final int slot) {
        return page.getLong(slotOffset(slot) + SLOT_HEAD_OFFSET, ORDER);
    }

    static void head(final MutableDirectBuffer page, final int slot, final long head) {
        page.putLong(slotOffset(slot) + SLOT_HEAD_OFFSET, head, ORDER);
    }

    /** Writes all fields of a slot except {@code head}, the copy of eight key bytes. */
    static void slot(
            final MutableDirectBuffer page,
            final int slot,
            final int cellOffset,
            final int keyLength,
            final int payloadLength) {
        page.putLong(
                slotOffset(slot) + SLOT_CELL_OFFSET,
                cellOffset | (long) keyLength << 16 | (long) payloadLength << 32,
                ORDER);
    }

    /** Reads the offset and the lengths of a cell with one access. */
    public static long cell(final DirectBuffer page, final int slot) {
        return page.getLong(slotOffset(slot) + SLOT_CELL_OFFSET, ORDER);
    }

    /** Returns the offset of the cell, which starts with the key. */
    public static int keyOffset(final DirectBuffer page, final int slot) {
        return keyOffset(cell(page, slot));
    }

    /** @param cell a result of {@link #cell} */
    public static int keyOffset(final long cell) {
        return field(cell, 0);
    }

    public static int keyLength(final DirectBuffer page, final int slot) {
        return keyLength(cell(page, slot));
    }

    /** @param cell a result of {@link #cell} */
    public static int keyLength(final long cell) {
        return field(cell, 2);
    }

    public static int payloadOffset(final DirectBuffer page, final int slot) {
        final long cell = cell(page, slot);
        return keyOffset(cell) + keyLength(cell);
    }

    public static int payloadLength(final DirectBuffer page, final int slot) {
        return field(cell(page, slot), 4);
    }

    public static int cellLength(final DirectBuffer page, final int slot) {
        final long cell = cell(page, slot);
        return keyLength(cell) + field(cell, 4);
    }

    /** Returns a child of an inner page by position: 0 for the leftmost child, 1 for the child of slot 0, and so on. */
    public static int child(final DirectBuffer page, final int position) {
        return position == 0 ? leftmost(page) : page.getInt(payloadOffset(page, position - 1), ORDER);
    }

    /** Writes the payload of a cell in an inner page. */
    public static void putChild(final MutableDirectBuffer page, final int payloadOffset, final int child) {
        page.putInt(payloadOffset, child, ORDER);
    }

    /** Returns the field of two bytes at an offset within eight bytes. */
    private static int field(final long fields, final int offset) {
        return (int) (fields >>> (offset * Byte.SIZE)) & 0xFFFF;
    }

    private static int unsigned(final DirectBuffer page, final int offset) {
        return page.getShort(offset, ORDER) & 0xFFFF;
    }
}
