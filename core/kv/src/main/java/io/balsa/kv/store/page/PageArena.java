package io.balsa.kv.store.page;

import java.util.Arrays;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Allocates off-heap pages of one size, identified by number. Their memory comes from a {@link FramePool}.
 *
 * <p>{@link #freeze} preserves the memory of all pages for a reader. After that, a page gets its own copy of that memory before its first
 * write ({@link #writable}). The page keeps its number, so references to it stay valid. While no pages are frozen, this copy-on-write costs
 * only one comparison per write.
 *
 * <p>Threading: one thread; another one may read {@link FrozenPages}. Ownership: the memory returned by {@link #page} is borrowed until the
 * page is freed or made writable. Errors: {@link OutOfMemoryError} when there is no memory for a new chunk.
 */
public final class PageArena implements FramePool.Owner {
    /** Means "no page"; never used as the number of a page. */
    public static final int NO_PAGE = FramePool.UNOWNED;

    private static final int FIRST_PAGE = NO_PAGE + 1;

    private final int pageLength;
    private final FramePool pool;
    private final PageTable table = new PageTable();
    /** The old frames of pages that were changed or freed after the snapshot was taken. Only the snapshot still uses them. */
    private final IntArrayList retired = new IntArrayList();
    /** For each page in use, its frame. For a free page, the next free page. */
    private int[] frames = new int[Long.SIZE];
    /** One bit for each page, set if the page is free. */
    private long[] freeBits = new long[1];

    private int pageCount = FIRST_PAGE;
    private int freeHead = NO_PAGE;
    private int usedPages;
    private @Nullable FrozenPages frozen;

    /** @param pageLength length of a page in bytes, one of the two frame lengths of the pool */
    PageArena(final FramePool pool, final int pageLength) {
        this.pool = pool;
        this.pageLength = pageLength;
    }

    /** Allocates a writable page with undefined contents, and returns its number. */
    public int allocate() {
        takeBack();
        final int id = freeHead == NO_PAGE ? newPage() : reusedPage();
        takeFrame(id);
        usedPages++;
        return id;
    }

    /** Frees a page. */
    public void free(final int id) {
        if (!tryRetire(id)) {
            pool.release(frames[id], pageLength);
        }
        frames[id] = freeHead;
        freeHead = id;
        freeBits[id / Long.SIZE] |= 1L << id;
        usedPages--;
    }

    /** Returns the memory of a page for reading; <em>borrowed</em> until the page is freed or made writable. */
    public UnsafeBuffer page(final int id) {
        return table.page(id);
    }

    /** Returns the memory of a page for reading and writing; <em>borrowed</em> until the page is freed, or made writable again. */
    public UnsafeBuffer writable(final int id) {
        if (frozen != null && tryRetire(id)) {
            move(id);
        }
        return table.page(id);
    }

    /** Returns the table that maps page numbers to memory. */
    public PageTable table() {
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
        frozen = new FrozenPages(table.copy(pageCount), pageCount, freeBits.clone());
        return frozen;
    }

    /** Returns the number of pages in use. */
    public int usedPages() {
        return usedPages;
    }

    /** Returns the memory that only the snapshot still uses. */
    public long retiredBytes() {
        return (long) retired.size() * pageLength;
    }

    /** If the reader has released its snapshot, makes the memory that only the snapshot used available again. */
    void takeBack() {
        if (frozen != null && frozen.isReleased()) {
            frozen = null;
            while (!retired.isEmpty()) {
                pool.release(retired.popInt(), pageLength);
            }
        }
    }

    boolean isFrozen() {
        takeBack();
        return frozen != null;
    }

    /** Copies a page into a new frame. The old frame is not released. */
    @Override
    public void move(final int id) {
        final UnsafeBuffer old = table.page(id);
        takeFrame(id);
        table.page(id).putBytes(0, old, 0, pageLength);
    }

    private int newPage() {
        if (pageCount == frames.length) {
            frames = Arrays.copyOf(frames, 2 * frames.length);
            freeBits = Arrays.copyOf(freeBits, 2 * freeBits.length);
        }
        table.ensure(pageCount + 1);
        return pageCount++;
    }

    private int reusedPage() {
        final int id = freeHead;
        freeHead = frames[id];
        freeBits[id / Long.SIZE] &= ~(1L << id);
        return id;
    }

    private void takeFrame(final int id) {
        frames[id] = pool.take(pageLength, id);
        table.set(id, pool.memory(frames[id], pageLength));
    }

    /** Leaves the frame of a page to the snapshot. Returns false if no snapshot needs that frame. */
    private boolean tryRetire(final int id) {
        takeBack();
        if (frozen == null || frozen.isApart(id)) {
            return false;
        }
        frozen.setApart(id);
        retired.pushInt(frames[id]);
        return true;
    }

    /** Ends the arena. No page may be used after this call. Returns the snapshot that may still be open, or null. */
    @Nullable
    FrozenPages close() {
        table.clear();
        freeHead = NO_PAGE;
        usedPages = 0;
        final FrozenPages pages = frozen;
        frozen = null;
        return pages;
    }
}
