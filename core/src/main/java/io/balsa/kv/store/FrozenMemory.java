package io.balsa.kv.store;

/**
 * A snapshot of all pages of a store, which another thread can read; see {@link FrozenPages}.
 *
 * @param pages pages of the trees and of the history
 * @param valuePages pages of large values
 */
record FrozenMemory(FrozenPages pages, FrozenPages valuePages) implements AutoCloseable {
    /** Releases the memory that the store keeps only for this snapshot. Has no effect if already closed. */
    @Override
    public void close() {
        // Release in this order. The next snapshot freezes the tree pages first. If that succeeds, the value pages must
        // be ready to freeze, too.
        valuePages.release();
        pages.release();
    }
}
