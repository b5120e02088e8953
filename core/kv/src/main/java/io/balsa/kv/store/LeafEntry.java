package io.balsa.kv.store;

import io.balsa.kv.store.page.PageArena;
import io.balsa.kv.store.page.PageTable;
import io.balsa.kv.store.page.ValueChain;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Byte layout of the payload of a leaf cell, which contains the value of a key.
 *
 * <pre>
 *   0          8          12         16         24         32         40         48         56
 *   +----------+----------+----------+----------+----------+----------+----------+----------+-----------+
 *   | version  | value    | chain    | create   | mod      | change   | lease    | last     | value ... |
 *   |          | length   |          | revision | revision | count    |          | change   |           |
 *   +----------+----------+----------+----------+----------+----------+----------+----------+-----------+
 * </pre>
 *
 * <p>All fields are little endian. {@link EntryHead} describes them. {@code chain} is the first page of a {@link ValueChain}. If
 * {@code chain} is 0, the value itself follows. A value is stored in the leaf if key and value together have at most
 * {@link #MAX_INLINE_LENGTH} bytes.
 *
 * <p>Threading: stateless. Ownership: the caller keeps the buffers.
 */
final class LeafEntry {
    /** Number of bytes before the value. */
    static final int HEADER_LENGTH = 56;
    /**
     * Maximum length of key and value together in a leaf, in bytes. A cell has at most this length plus the header, and three such cells
     * fit into a page. So after the split of a full page, there is always room for another cell.
     */
    static final int MAX_INLINE_LENGTH = BPlusTree.MAX_KEY_LENGTH;

    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    private static final int VERSION_OFFSET = 0;
    private static final int VALUE_LENGTH_OFFSET = 8;
    private static final int CHAIN_OFFSET = 12;
    private static final int CREATE_REVISION_OFFSET = 16;
    private static final int MOD_REVISION_OFFSET = 24;
    private static final int CHANGE_COUNT_OFFSET = 32;
    private static final int LEASE_OFFSET = 40;
    private static final int CHANGE_OFFSET = 48;

    private LeafEntry() {}

    static boolean isInline(final int keyLength, final long valueLength) {
        return keyLength + valueLength <= MAX_INLINE_LENGTH;
    }

    static void put(
            final MutableDirectBuffer page,
            final int payload,
            final EntryHead head,
            final int valueLength,
            final int chain) {
        page.putLong(payload + VERSION_OFFSET, head.version, ORDER);
        page.putInt(payload + VALUE_LENGTH_OFFSET, valueLength, ORDER);
        page.putInt(payload + CHAIN_OFFSET, chain, ORDER);
        page.putLong(payload + CREATE_REVISION_OFFSET, head.createRevision, ORDER);
        page.putLong(payload + MOD_REVISION_OFFSET, head.modRevision, ORDER);
        page.putLong(payload + CHANGE_COUNT_OFFSET, head.changeCount, ORDER);
        page.putLong(payload + LEASE_OFFSET, head.leaseId, ORDER);
        page.putLong(payload + CHANGE_OFFSET, head.change, ORDER);
    }

    static long version(final DirectBuffer page, final int payload) {
        return page.getLong(payload + VERSION_OFFSET, ORDER);
    }

    static int valueLength(final DirectBuffer page, final int payload) {
        return page.getInt(payload + VALUE_LENGTH_OFFSET, ORDER);
    }

    static int chain(final DirectBuffer page, final int payload) {
        return page.getInt(payload + CHAIN_OFFSET, ORDER);
    }

    static void chain(final MutableDirectBuffer page, final int payload, final int chain) {
        page.putInt(payload + CHAIN_OFFSET, chain, ORDER);
    }

    static long createRevision(final DirectBuffer page, final int payload) {
        return page.getLong(payload + CREATE_REVISION_OFFSET, ORDER);
    }

    static long modRevision(final DirectBuffer page, final int payload) {
        return page.getLong(payload + MOD_REVISION_OFFSET, ORDER);
    }

    static long changeCount(final DirectBuffer page, final int payload) {
        return page.getLong(payload + CHANGE_COUNT_OFFSET, ORDER);
    }

    static long leaseId(final DirectBuffer page, final int payload) {
        return page.getLong(payload + LEASE_OFFSET, ORDER);
    }

    static long change(final DirectBuffer page, final int payload) {
        return page.getLong(payload + CHANGE_OFFSET, ORDER);
    }

    static void change(final MutableDirectBuffer page, final int payload, final long change) {
        page.putLong(payload + CHANGE_OFFSET, change, ORDER);
    }

    /** Returns the length of header and value in the page. */
    static int length(final DirectBuffer page, final int payload) {
        return chain(page, payload) == PageArena.NO_PAGE ? HEADER_LENGTH + valueLength(page, payload) : HEADER_LENGTH;
    }

    /** Copies a part of the value. The part must end within the value. */
    static void copyValue(
            final DirectBuffer page,
            final int payload,
            final PageTable valuePages,
            final int from,
            final MutableDirectBuffer target,
            final int targetOffset,
            final int length) {
        final int chain = chain(page, payload);
        if (chain != PageArena.NO_PAGE) {
            ValueChain.copy(valuePages, chain, from, target, targetOffset, length);
        } else {
            target.putBytes(targetOffset, page, payload + HEADER_LENGTH + from, length);
        }
    }
}
