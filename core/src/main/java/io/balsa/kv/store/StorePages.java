package io.balsa.kv.store;

/**
 * The memory of a store: pages for its trees and its history, and smaller pages that form the chains of large values. All parts of a store
 * share this memory, so one part can reuse the pages that another part frees.
 *
 * <p>Threading: one thread; another one may read {@link FrozenMemory}.
 */
final class StorePages implements AutoCloseable {
    private final PageArena pages = new PageArena(PageLayout.PAGE_LENGTH);
    private final PageArena valuePages = new PageArena(ValueChain.PAGE_LENGTH);
    private final ValueChain values = new ValueChain(valuePages);

    PageArena pages() {
        return pages;
    }

    PageArena valuePages() {
        return valuePages;
    }

    ValueChain values() {
        return values;
    }

    long reservedBytes() {
        return pages.reservedBytes() + valuePages.reservedBytes();
    }

    long usedBytes() {
        return (long) pages.usedPages() * PageLayout.PAGE_LENGTH
                + (long) valuePages.usedPages() * ValueChain.PAGE_LENGTH;
    }

    long freeBytes() {
        return pages.freeBytes() + valuePages.freeBytes();
    }

    /** @throws IllegalStateException when the previous snapshot is not closed */
    FrozenMemory freeze() {
        return new FrozenMemory(pages.freeze(), valuePages.freeze());
    }

    @Override
    public void close() {
        pages.close();
        valuePages.close();
    }
}
