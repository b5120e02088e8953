package io.balsa.kv.store;

import io.balsa.kv.store.page.KeyOrder;
import io.balsa.kv.store.page.PageArena;
import io.balsa.kv.store.page.PageTable;
import io.balsa.kv.store.page.ValueChain;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A view of a key and its value at some revision. The value is in a leaf of the tree, or in the history.
 *
 * <p>Threading: one thread. Ownership: valid until the cursor that returned this view moves, or the store changes.
 */
public final class RecordView {
    private final PageTable valuePages;
    private DirectBuffer keyBuffer = new UnsafeBuffer(0, 0);
    private int keyOffset;
    private int keyLength;
    private DirectBuffer page = keyBuffer;
    private int payload;

    RecordView(final PageTable valuePages) {
        this.valuePages = valuePages;
    }

    void key(final DirectBuffer buffer, final int offset, final int length) {
        keyBuffer = buffer;
        keyOffset = offset;
        keyLength = length;
    }

    /** Makes this view show the {@link LeafEntry} at an offset in a page. */
    void entry(final DirectBuffer entryPage, final int entryPayload) {
        page = entryPage;
        payload = entryPayload;
    }

    /** Returns the buffer that contains the key. */
    public DirectBuffer keyBuffer() {
        return keyBuffer;
    }

    /** Returns the offset of the key in {@link #keyBuffer}. */
    public int keyOffset() {
        return keyOffset;
    }

    /** Returns the length of the key in bytes. */
    public int keyLength() {
        return keyLength;
    }

    /** Returns the version of the last change. */
    public long version() {
        return LeafEntry.version(page, payload);
    }

    /** Returns the revision that created the key. */
    public long createRevision() {
        return LeafEntry.createRevision(page, payload);
    }

    /** Returns the revision of the last change. */
    public long modRevision() {
        return LeafEntry.modRevision(page, payload);
    }

    /** Returns the number of changes since the key was created. */
    public long changeCount() {
        return LeafEntry.changeCount(page, payload);
    }

    /** Returns the lease that the key is attached to, 0 for none. */
    public long leaseId() {
        return LeafEntry.leaseId(page, payload);
    }

    /** Returns the length of the value in bytes. */
    public int valueLength() {
        return LeafEntry.valueLength(page, payload);
    }

    /**
     * Copies a part of the value.
     *
     * @param from offset of the first byte, 0 to {@link #valueLength()}
     * @param length number of bytes; the part must end within the value
     */
    public void copyValue(final int from, final MutableDirectBuffer target, final int targetOffset, final int length) {
        LeafEntry.copyValue(page, payload, valuePages, from, target, targetOffset, length);
    }

    /** Compares the value with other bytes, as {@link java.util.Arrays#compareUnsigned(byte[], byte[])} does. */
    public int compareValue(final DirectBuffer other, final int offset, final int length) {
        final int chain = LeafEntry.chain(page, payload);
        return chain == PageArena.NO_PAGE
                ? KeyOrder.compare(page, payload + LeafEntry.HEADER_LENGTH, valueLength(), other, offset, length)
                : ValueChain.compare(valuePages, chain, valueLength(), other, offset, length);
    }
}
