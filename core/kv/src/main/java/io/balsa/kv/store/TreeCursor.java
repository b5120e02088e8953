package io.balsa.kv.store;

import io.balsa.kv.store.page.KeyOrder;
import io.balsa.kv.store.page.PageLayout;
import io.balsa.kv.store.page.PageSummaries;
import io.balsa.kv.store.page.PageTable;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Iterates over the entries of a {@link BPlusTree} or {@link FrozenTree} in key order.
 *
 * <p>{@code for (boolean more = cursor.seek(...); more; more = cursor.next())}. After any change of the tree, the position is invalid until
 * the next {@link #seek}.
 *
 * <p>Threading: the thread of its tree. Ownership: {@link #keyBuffer()} is <em>borrowed</em> until the cursor moves or the tree changes.
 */
public final class TreeCursor {
    private final TreeRoot root;
    private final TreePath path;
    private final PageTable valuePages;

    TreeCursor(final TreeRoot root, final PageTable pages, final PageTable valuePages) {
        this.root = root;
        this.path = new TreePath(pages);
        this.valuePages = valuePages;
    }

    /**
     * Moves to the first entry whose key is greater than or equal to the given one.
     *
     * @return false if there is none
     */
    public boolean seek(final DirectBuffer key, final int offset, final int length) {
        seekPath(key, offset, length);
        return isAtEntry();
    }

    /**
     * Moves to the first entry whose key is greater than the given one.
     *
     * @return false if there is none
     */
    public boolean seekAfter(final DirectBuffer key, final int offset, final int length) {
        if (seekPath(key, offset, length)) {
            path.nextSlot();
        }
        return isAtEntry();
    }

    /**
     * Moves to the next entry.
     *
     * @return false if there is none
     */
    public boolean next() {
        path.nextSlot();
        return isAtEntry();
    }

    /** Returns whether the key starts with the given bytes. */
    public boolean keyStartsWith(final DirectBuffer prefix, final int offset, final int length) {
        return keyLength() >= length && KeyOrder.mismatch(keyBuffer(), keyOffset(), prefix, offset, length) == length;
    }

    /** Returns the buffer that contains the key. */
    public DirectBuffer keyBuffer() {
        return path.leaf();
    }

    /** Returns the offset of the key in {@link #keyBuffer()}. */
    public int keyOffset() {
        return PageLayout.keyOffset(path.leaf(), path.slot());
    }

    /** Returns the length of the key in bytes. */
    public int keyLength() {
        return PageLayout.keyLength(path.leaf(), path.slot());
    }

    /** Returns the version of the entry. */
    public long version() {
        return LeafEntry.version(path.leaf(), payload());
    }

    /** Returns the length of the value in bytes. */
    public int valueLength() {
        return LeafEntry.valueLength(path.leaf(), payload());
    }

    /** Copies a part of the value, as {@link BPlusTree#copyValue} does. */
    public void copyValue(final int from, final MutableDirectBuffer target, final int targetOffset, final int length) {
        LeafEntry.copyValue(path.leaf(), payload(), valuePages, from, target, targetOffset, length);
    }

    /** See {@link TreePath#seekRank}. */
    void seekRank(final PageSummaries summaries, final long rank) {
        path.seekRank(root, summaries, rank);
    }

    UnsafeBuffer page() {
        return path.leaf();
    }

    private boolean seekPath(final DirectBuffer key, final int offset, final int length) {
        BPlusTree.checkKeyLength(length);
        return path.seek(root, key, offset, length);
    }

    private boolean isAtEntry() {
        final UnsafeBuffer leaf = path.leaf();
        return path.slot() < PageLayout.count(leaf) || path.nextLeaf();
    }

    /** Returns the offset of the current {@link LeafEntry} in {@link #page}. */
    int payload() {
        return PageLayout.payloadOffset(path.leaf(), path.slot());
    }
}
