package io.balsa.kv.store.page;

/**
 * A snapshot of all pages of a store, which another thread can read; see {@link FrozenPages}.
 *
 * @param pages pages of the trees and of the history
 * @param valuePages pages of large values
 */
public record FrozenMemory(FrozenPages pages, FrozenPages valuePages) implements AutoCloseable {
    /** Releases the memory that the store keeps only for this snapshot. Has no effect if already closed. */
    @Override
    public void close() {
        // Release the value pages first. The next snapshot can start as soon as the tree pages are released. The value
        // pages must already be released then.
        valuePages.release();
        pages.release();
    }
}
