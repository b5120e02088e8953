package io.balsa.kv.store.page;

import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Maps page numbers to memory, either of the current tree or of a snapshot.
 *
 * <p>Threading: one thread at a time. Only the {@link PageArena} changes the table of the tree. The table of a snapshot never changes.
 */
public final class PageTable {
    /** The pages by id. The element for {@link PageArena#NO_PAGE} is an empty buffer, so that any access to it is out of bounds. */
    private UnsafeBuffer[] pages;

    PageTable() {
        pages = new UnsafeBuffer[] {new UnsafeBuffer(new byte[0])};
    }

    private PageTable(final UnsafeBuffer[] pages) {
        this.pages = pages;
    }

    /** Returns the memory of a page. The buffer is <em>borrowed</em> until the page is freed or its memory is replaced. */
    public UnsafeBuffer page(final int id) {
        return pages[id];
    }

    /** Sets the memory of a page. */
    void set(final int id, final UnsafeBuffer memory) {
        pages[id] = memory;
    }

    /** Makes room for page numbers below {@code count}. */
    void ensure(final int count) {
        if (count > pages.length) {
            pages = Arrays.copyOf(pages, Math.max(count, pages.length * 2));
        }
    }

    /** Returns a copy of the first {@code count} elements. */
    PageTable copy(final int count) {
        return new PageTable(Arrays.copyOf(pages, count));
    }

    /** Removes all pages. */
    void clear() {
        pages = new UnsafeBuffer[0];
    }
}
