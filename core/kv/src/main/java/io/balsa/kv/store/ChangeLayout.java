package io.balsa.kv.store;

import java.nio.ByteOrder;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Byte layout of a change in the {@link ChangeLog}.
 *
 * <pre>
 *   0          8          16         24         28       30      31      32
 *   +----------+----------+----------+----------+--------+-------+-------+---------+---------------------+
 *   | revision | previous | jump     | span     | key    | flags | zero  | key ... | entry before it ... |
 *   |          | change   |          |          | length |       |       |         |                     |
 *   +----------+----------+----------+----------+--------+-------+-------+---------+---------------------+
 * </pre>
 *
 * <p>All fields are little endian. {@code previous} is the place (the position in the log of changes) of the key's previous change.
 * {@code jump} is the place of an earlier change of the same key. {@code span} is the distance of that jump, counted in changes of this
 * key. If the change replaced a {@link LeafEntry}, that entry follows the key.
 *
 * <p>The jumps are skip pointers that speed up the search for a change. To choose the jump of a change, the store starts at the key's
 * previous change and follows two jumps. If these two jumps have the same span, the new jump points to the target of the second one.
 * Otherwise, the new jump points to the previous change. In the newest page of the log, all jumps point to the previous change. With these
 * jumps, a search among n changes of a key needs about log n steps.
 *
 * <p>Threading: stateless. Ownership: the caller owns the buffers.
 */
final class ChangeLayout {
    static final int HEADER_LENGTH = 32;
    /** The key existed before the change. */
    static final int HAS_BEFORE = 1;
    /** The change has deleted the key. */
    static final int DELETES = 2;
    /** The key's old value is a prefix of its new value. Both use the same chain of pages, which the new value owns. */
    static final int SHARES_VALUE = 4;

    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private ChangeLayout() {}

    /** Returns the length of a change, a multiple of eight. */
    static int length(final int keyLength, final int entryLength) {
        return BitUtil.align(HEADER_LENGTH + keyLength + entryLength, Long.BYTES);
    }

    /** Returns the length of a change in a page, a multiple of eight. */
    static int length(final DirectBuffer page, final int offset) {
        final int entryLength = has(page, offset, HAS_BEFORE) ? LeafEntry.length(page, before(page, offset)) : 0;
        return length(keyLength(page, offset), entryLength);
    }

    /**
     * Writes the header of a change, which is everything before the key. The field {@code jump} initially points to the previous change of
     * the key.
     */
    static void put(
            final MutableDirectBuffer page,
            final int offset,
            final long revision,
            final long previous,
            final int keyLength,
            final int flags) {
        page.putLong(offset, revision, ORDER);
        page.putLong(offset + 8, previous, ORDER);
        page.putLong(offset + 16, previous, ORDER);
        page.putLong(offset + 24, 1 | (long) keyLength << 32 | (long) flags << 48, ORDER);
    }

    static void jump(final MutableDirectBuffer page, final int offset, final long jump, final int span) {
        page.putLong(offset + 16, jump, ORDER);
        page.putInt(offset + 24, span, ORDER);
    }

    static long revision(final DirectBuffer page, final int offset) {
        return page.getLong(offset, ORDER);
    }

    static long previous(final DirectBuffer page, final int offset) {
        return page.getLong(offset + 8, ORDER);
    }

    static long jump(final DirectBuffer page, final int offset) {
        return page.getLong(offset + 16, ORDER);
    }

    static int span(final DirectBuffer page, final int offset) {
        return page.getInt(offset + 24, ORDER);
    }

    static int keyLength(final DirectBuffer page, final int offset) {
        return page.getShort(offset + 28, ORDER) & 0xFFFF;
    }

    static int flags(final DirectBuffer page, final int offset) {
        return page.getShort(offset + 30, ORDER);
    }

    static boolean has(final DirectBuffer page, final int offset, final int flag) {
        return (flags(page, offset) & flag) != 0;
    }

    /** Returns the offset of the {@link LeafEntry} that this change has replaced. */
    static int before(final DirectBuffer page, final int offset) {
        return offset + HEADER_LENGTH + keyLength(page, offset);
    }
}
