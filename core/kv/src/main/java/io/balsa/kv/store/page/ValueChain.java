package io.balsa.kv.store.page;

import static io.balsa.kv.store.page.PageArena.NO_PAGE;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Stores values that are too large for a leaf, in chains of pages. The number of the first page identifies a chain.
 *
 * <pre>
 *   0               4               8
 *   +---------------+---------------+-------------------------------------+
 *   | next page     | last page     | {@link #DATA_LENGTH} bytes of the value ...     |
 *   +---------------+---------------+-------------------------------------+
 * </pre>
 *
 * <p>All fields are little endian. {@code next} is 0 in the last page. {@code last} is valid only in the first page, and lets an append
 * find the end of the chain without a search. Every page except the last is full. The length of the value is stored in the leaf.
 *
 * <p>Threading: one thread. Ownership: buffers are borrowed for the call.
 */
public final class ValueChain {
    /** Length of a page in bytes. Pages are small, because the last page of a value is half empty on average. */
    public static final int PAGE_LENGTH = FramePool.SMALL;
    /** Number of value bytes in a page, a multiple of eight. */
    public static final int DATA_LENGTH = PAGE_LENGTH - 8;

    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    private static final int NEXT_OFFSET = 0;
    private static final int LAST_OFFSET = 4;
    private static final int DATA_OFFSET = 8;

    private final PageArena arena;

    ValueChain(final PageArena arena) {
        this.arena = arena;
    }

    /** Creates an empty chain. */
    public int create() {
        final int first = newPage();
        arena.page(first).putInt(LAST_OFFSET, first, ORDER);
        return first;
    }

    /**
     * Appends bytes to a value.
     *
     * @param valueLength current length of the value in bytes
     */
    public void append(
            final int first, final int valueLength, final DirectBuffer source, final int offset, final int length) {
        int last = arena.page(first).getInt(LAST_OFFSET, ORDER);
        int used = valueLength == 0 ? 0 : (valueLength - 1) % DATA_LENGTH + 1;
        int done = 0;
        while (done < length) {
            if (used == DATA_LENGTH) {
                final int added = newPage();
                arena.writable(last).putInt(NEXT_OFFSET, added, ORDER);
                last = added;
                used = 0;
            }
            final int part = Math.min(DATA_LENGTH - used, length - done);
            arena.writable(last).putBytes(DATA_OFFSET + used, source, offset + done, part);
            used += part;
            done += part;
        }
        arena.writable(first).putInt(LAST_OFFSET, last, ORDER);
    }

    /** Copies a part of a value. The part must end within the value. Reads the pages from the given table. */
    public static void copy(
            final PageTable table,
            final int first,
            final int from,
            final MutableDirectBuffer target,
            final int targetOffset,
            final int length) {
        int page = pageAt(table, first, from);
        int at = from % DATA_LENGTH;
        int done = 0;
        while (done < length) {
            final UnsafeBuffer bytes = table.page(page);
            final int part = Math.min(DATA_LENGTH - at, length - done);
            target.putBytes(targetOffset + done, bytes, DATA_OFFSET + at, part);
            done += part;
            at = 0;
            page = bytes.getInt(NEXT_OFFSET, ORDER);
        }
    }

    /** Returns whether a value starts with the given bytes. The value must be at least as long as these bytes. */
    public boolean startsWith(final int first, final DirectBuffer other, final int offset, final int length) {
        int page = first;
        int done = 0;
        while (done < length) {
            final UnsafeBuffer bytes = arena.page(page);
            final int part = Math.min(DATA_LENGTH, length - done);
            if (KeyOrder.mismatch(bytes, DATA_OFFSET, other, offset + done, part) < part) {
                return false;
            }
            done += part;
            page = bytes.getInt(NEXT_OFFSET, ORDER);
        }
        return true;
    }

    /**
     * Compares a value with other bytes. Returns a negative number, zero or a positive number if the value is less than, equal to or
     * greater than these bytes.
     */
    public static int compare(
            final PageTable table,
            final int first,
            final int valueLength,
            final DirectBuffer other,
            final int offset,
            final int length) {
        int page = first;
        int done = 0;
        while (done < Math.min(valueLength, length)) {
            final int part = Math.min(DATA_LENGTH, valueLength - done);
            final int otherPart = Math.min(DATA_LENGTH, length - done);
            final UnsafeBuffer bytes = table.page(page);
            final int order = KeyOrder.compare(bytes, DATA_OFFSET, part, other, offset + done, otherPart);
            if (order != 0) {
                return order;
            }
            done += part;
            page = bytes.getInt(NEXT_OFFSET, ORDER);
        }
        return Integer.compare(valueLength, length);
    }

    /** Frees all pages of a chain. */
    public void free(final int first) {
        int page = first;
        while (page != NO_PAGE) {
            final int next = arena.page(page).getInt(NEXT_OFFSET, ORDER);
            arena.free(page);
            page = next;
        }
    }

    private int newPage() {
        final int id = arena.allocate();
        arena.page(id).putInt(NEXT_OFFSET, NO_PAGE, ORDER);
        return id;
    }

    private static int pageAt(final PageTable table, final int first, final int from) {
        int page = first;
        for (int skipped = from / DATA_LENGTH; skipped > 0; skipped--) {
            page = table.page(page).getInt(NEXT_OFFSET, ORDER);
        }
        return page;
    }
}
