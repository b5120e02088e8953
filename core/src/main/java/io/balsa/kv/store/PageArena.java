package io.balsa.kv.store;

import io.balsa.statemachine.StateMemory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Allocates off-heap pages of one size, identified by number. Memory is allocated in chunks of {@link #CHUNK_LENGTH} bytes, and kept
 * until {@link #close}. Freed pages are reused before a new chunk is allocated.
 *
 * <p>{@link #freeze} preserves the memory of all pages for a reader. After that, a page gets its own copy of that memory before its first
 * write ({@link #writable}). The page keeps its number, so references to it stay valid. While no pages are frozen, this copy-on-write costs
 * only one comparison per write.
 *
 * <p>Threading: one thread; another one may read {@link FrozenPages}. Ownership: the memory returned by {@link #page} is borrowed until the
 * page is freed or made writable. Errors: {@link OutOfMemoryError} when there is no memory for a new chunk.
 */
final class PageArena implements AutoCloseable {
    /** Means "no page"; never used as the number of a page. */
    static final int NO_PAGE = 0;
    /** Length of a chunk: the number of bytes in one allocation from the operating system. */
    static final int CHUNK_LENGTH = 1 << 20;

    private static final int FIRST_PAGE = NO_PAGE + 1;

    private final int pageLength;
    private final List<StateMemory> chunks = new ArrayList<>();
    private final PageTable table = new PageTable();
    /**
     * Free list, by page number. It is not stored in the pages themselves, because a snapshot may still read the memory of a freed page.
     */
    private int[] nextFree = new int[FIRST_PAGE];
    /** Stack of unused memory blocks. They come from a new chunk, or are left over from a released snapshot. */
    private UnsafeBuffer[] spares = new UnsafeBuffer[0];

    private int spareCount;
    private int pageCount = FIRST_PAGE;
    private int freeHead = NO_PAGE;
    private int usedPages;
    /** Number of pages that were changed or freed after the snapshot was taken. Only the snapshot still uses their old memory. */
    private int frozenPages;

    private @Nullable FrozenPages frozen;

    /**
     * Creates an arena without allocating memory.
     *
     * @param pageLength length of a page in bytes, a power of two, at most {@link #CHUNK_LENGTH}
     */
    PageArena(final int pageLength) {
        if (!BitUtil.isPowerOfTwo(pageLength) || pageLength < Long.BYTES || pageLength > CHUNK_LENGTH) {
            throw new IllegalArgumentException("page length out of range: pageLength=" + pageLength);
        }
        this.pageLength = pageLength;
    }

    /** Allocates a writable page with undefined contents, and returns its number. */
    int allocate() {
        final int id = freeHead == NO_PAGE ? newPage() : reusedPage();
        usedPages++;
        return id;
    }

    /** Frees a page. */
    void free(final int id) {
        final FrozenPages pages = frozen;
        if (pages != null && !pages.isApart(id)) {
            frozenPages++;
        }
        nextFree[id] = freeHead;
        freeHead = id;
        usedPages--;
    }

    /** Returns the memory of a page for reading; <em>borrowed</em> until the page is freed or made writable. */
    UnsafeBuffer page(final int id) {
        return table.page(id);
    }

    /** Returns the memory of a page for reading and writing; <em>borrowed</em> until the page is freed, or made writable again. */
    UnsafeBuffer writable(final int id) {
        if (frozen != null) {
            thaw(id);
        }
        return table.page(id);
    }

    /** Returns the table that maps page numbers to memory. */
    PageTable table() {
        return table;
    }

    /**
     * Returns a snapshot of all pages for one reader. Copies one reference per page.
     *
     * @throws IllegalStateException when the previous snapshot is not released
     */
    FrozenPages freeze() {
        takeBack();
        if (frozen != null) {
            throw new IllegalStateException("the pages are already frozen; close the previous snapshot first");
        }
        final FrozenPages pages = new FrozenPages(table.copy(pageCount), pageCount);
        for (int id = freeHead; id != NO_PAGE; id = nextFree[id]) {
            pages.setApart(id);
        }
        frozen = pages;
        return pages;
    }

    /** Returns the number of pages in use. */
    int usedPages() {
        return usedPages;
    }

    /** Returns the number of bytes allocated from the operating system. */
    long reservedBytes() {
        return (long) chunks.size() * CHUNK_LENGTH;
    }

    /** Returns the number of allocated bytes that neither a page nor a snapshot uses. */
    long freeBytes() {
        takeBack();
        return reservedBytes() - (long) (usedPages + frozenPages) * pageLength;
    }

    private int newPage() {
        final UnsafeBuffer memory = takeMemory();
        final int id = pageCount;
        pageCount++;
        table.ensure(pageCount);
        if (nextFree.length < pageCount) {
            nextFree = Arrays.copyOf(nextFree, pageCount * 2);
        }
        table.set(id, memory);
        return id;
    }

    private int reusedPage() {
        final int id = freeHead;
        if (frozen != null && isFrozen(id)) {
            // The snapshot still needs the memory of this freed page, so give the page other memory. The old contents
            // are not copied, because the contents of a new page are undefined.
            table.set(id, takeMemory());
        }
        freeHead = nextFree[id];
        return id;
    }

    private void thaw(final int id) {
        if (isFrozen(id)) {
            final UnsafeBuffer copy = takeMemory();
            copy.putBytes(0, table.page(id), 0, pageLength);
            table.set(id, copy);
            frozenPages++;
        }
    }

    /** Returns whether a reader still needs the page's memory. If so, the caller must give the page other memory. */
    private boolean isFrozen(final int id) {
        takeBack();
        final FrozenPages pages = frozen;
        if (pages == null || pages.isApart(id)) {
            return false;
        }
        pages.setApart(id);
        return true;
    }

    /** If the reader has released its snapshot, makes the memory that only the snapshot used available again. */
    @SuppressWarnings("ReferenceEquality") // Compares buffers by identity, not by content.
    private void takeBack() {
        final FrozenPages pages = frozen;
        if (pages == null || !pages.isReleased()) {
            return;
        }
        frozen = null;
        frozenPages = 0;
        for (int id = pages.nextApart(FIRST_PAGE); id >= 0; id = pages.nextApart(id + 1)) {
            final UnsafeBuffer memory = pages.table().page(id);
            if (memory != table.page(id)) {
                addSpare(memory);
            }
        }
    }

    private UnsafeBuffer takeMemory() {
        if (spareCount == 0) {
            addChunk();
        }
        spareCount--;
        return spares[spareCount];
    }

    private void addChunk() {
        final StateMemory chunk = newChunk();
        chunks.add(chunk);
        // Push in reverse order, so that pages are allocated in the order of their addresses.
        for (int offset = CHUNK_LENGTH - pageLength; offset >= 0; offset -= pageLength) {
            addSpare(new UnsafeBuffer(chunk.buffer(), offset, pageLength));
        }
    }

    private void addSpare(final UnsafeBuffer memory) {
        if (spareCount == spares.length) {
            spares = Arrays.copyOf(spares, Math.max(CHUNK_LENGTH / pageLength, spareCount * 2));
        }
        spares[spareCount] = memory;
        spareCount++;
    }

    private StateMemory newChunk() {
        try {
            return new StateMemory(CHUNK_LENGTH);
        } catch (final OutOfMemoryError cause) {
            final OutOfMemoryError error = new OutOfMemoryError("no off-heap memory left for the store: reservedBytes="
                    + reservedBytes() + ", chunkBytes=" + CHUNK_LENGTH
                    + "; make more memory available on this machine");
            error.initCause(cause);
            throw error;
        }
    }

    /**
     * Frees all memory. If a snapshot is still open, the memory is freed later, when the reader releases that snapshot. No page may be used
     * after this call.
     */
    @Override
    public void close() {
        table.clear();
        spares = new UnsafeBuffer[0];
        spareCount = 0;
        freeHead = NO_PAGE;
        usedPages = 0;
        frozenPages = 0;
        final FrozenPages pages = frozen;
        frozen = null;
        if (pages == null || !pages.adopt(chunks)) {
            chunks.forEach(StateMemory::close);
        }
        chunks.clear();
    }
}
