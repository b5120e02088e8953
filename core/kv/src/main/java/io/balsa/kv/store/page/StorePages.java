package io.balsa.kv.store.page;

import io.balsa.statemachine.StateMemory;
import java.util.List;

/**
 * The memory of a store: pages for its trees and its history, and smaller pages that form the chains of large values. All parts of a store
 * share this memory, so one part can reuse the pages that another part frees.
 *
 * <p>Threading: one thread; another one may read {@link FrozenMemory}.
 */
public final class StorePages implements AutoCloseable {
    /** Heap for the buffer object of a page, and for its elements in the tables of the store and of a snapshot. */
    private static final int HEAP_BYTES_PER_PAGE = 64;
    /** Additional heap for the summary of a page of a tree or of the history. */
    private static final long HEAP_BYTES_PER_SUMMARY = 128;

    private final FramePool pool = new FramePool();
    private final PageArena pages = new PageArena(pool, PageLayout.PAGE_LENGTH);
    private final PageArena valuePages = new PageArena(pool, ValueChain.PAGE_LENGTH);
    private final ValueChain values = new ValueChain(valuePages);
    private final PageSummaries summaries = new PageSummaries();

    public StorePages() {}

    public PageArena pages() {
        return pages;
    }

    public PageArena valuePages() {
        return valuePages;
    }

    public ValueChain values() {
        return values;
    }

    public PageSummaries summaries() {
        return summaries;
    }

    public long reservedBytes() {
        return pool.reservedBytes();
    }

    public long usedBytes() {
        return (long) pages.usedPages() * PageLayout.PAGE_LENGTH
                + (long) valuePages.usedPages() * ValueChain.PAGE_LENGTH;
    }

    /** Returns the allocated memory that is free for any use, in bytes. */
    public long freeBytes() {
        pages.takeBack();
        valuePages.takeBack();
        return pool.freeBytes();
    }

    /** Returns the allocated memory that is free only for large values, in bytes. */
    public long fragmentBytes() {
        return pool.fragmentBytes();
    }

    /** Returns whether a snapshot reads the pages. */
    public boolean isFrozen() {
        return pages.isFrozen() || valuePages.isFrozen();
    }

    /** Returns how much memory {@link #shrink} could give back, in bytes. */
    public long surplusBytes() {
        return pool.surplusBytes();
    }

    /** Gives a few megabytes back to the process, unless a snapshot is open. Pages move, so their memory must not be borrowed. */
    public void shrink() {
        if (!isFrozen()) {
            pool.shrink(pages, valuePages);
        }
    }

    /** Returns how many more bytes of pages the store can allocate before the objects of all its pages need this much heap. */
    public long growthWithin(final long heapBytes) {
        final long leftBytes = heapBytes - pages.usedPages() * HEAP_BYTES_PER_SUMMARY;
        return (leftBytes / HEAP_BYTES_PER_PAGE - pool.bufferCount()) * ValueChain.PAGE_LENGTH;
    }

    /** @throws IllegalStateException when the previous snapshot is not closed */
    public FrozenMemory freeze() {
        return new FrozenMemory(pages.freeze(), valuePages.freeze());
    }

    /** Frees all memory. If a snapshot is still open, the memory is freed when that snapshot is closed. */
    @Override
    public void close() {
        valuePages.close();
        final FrozenPages frozen = pages.close();
        final List<StateMemory> chunks = pool.takeChunks();
        if (frozen == null || !frozen.adopt(chunks)) {
            chunks.forEach(StateMemory::close);
        }
    }
}
