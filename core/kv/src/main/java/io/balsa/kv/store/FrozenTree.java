package io.balsa.kv.store;

import io.balsa.kv.store.page.FrozenMemory;
import io.balsa.kv.store.page.FrozenPages;

/**
 * A snapshot of a {@link BPlusTree}, which another thread can read while the tree changes.
 *
 * <p>Threading: the tree's thread creates it, and hands it to one other thread with release and acquire semantics. That thread uses and
 * closes it. {@link FrozenPages} explains why this is safe.
 */
public final class FrozenTree implements AutoCloseable {
    private final long size;
    private final TreeRoot root;
    private final FrozenMemory memory;

    FrozenTree(final long size, final TreeRoot root, final FrozenMemory memory) {
        this.size = size;
        this.root = root;
        this.memory = memory;
    }

    /** Returns the number of entries. */
    public long size() {
        return size;
    }

    /** Returns a cursor over the entries, valid until {@link #close}. */
    public TreeCursor newCursor() {
        return new TreeCursor(root, memory.pages().table(), memory.valuePages().table());
    }

    FrozenPages pages() {
        return memory.pages();
    }

    FrozenPages valuePages() {
        return memory.valuePages();
    }

    /** Releases the memory that the tree keeps only for this snapshot. Has no effect if already closed. */
    @Override
    public void close() {
        memory.close();
    }
}
