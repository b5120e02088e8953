package io.balsa.log.shared;

import java.util.Arrays;

/**
 * Maps the log indexes of one group to addresses in the shared log. An address has 8 bytes: the lower half of the record's position, and
 * a place as in {@link io.balsa.log.segment.EntryBytes}. Threading: one owner.
 */
final class EntryAddresses {
    static final long NONE = 0;

    private static final int SLOTS = PagePool.PAGE_SLOTS;

    private final PagePool pool;
    /** A ring with the pages from {@link #firstPage} to {@link #endPage}, exclusive. Its length is a power of two. */
    private int[] pages = new int[2];

    private long firstPage;
    private long endPage;

    // The page of the last put, -1 for none, and its id in the pool. Most accesses need this page, and so do not load
    // the ring.
    private long recentPage = -1;
    private int recentId;

    EntryAddresses(final PagePool pool) {
        this.pool = pool;
    }

    /** Returns the position in an address. It must be less than 2^32 records before {@code lastPosition}. */
    static long positionOf(final long address, final long lastPosition) {
        return lastPosition - Integer.toUnsignedLong((int) (lastPosition - (address >>> Integer.SIZE)));
    }

    static int placeOf(final long address) {
        return (int) address;
    }

    long get(final long index) {
        final long page = index / SLOTS;
        if (page == recentPage) {
            return pool.get(recentId, (int) (index % SLOTS));
        }
        return page < firstPage || page >= endPage ? NONE : pool.get(pages[ringSlot(page)], (int) (index % SLOTS));
    }

    /** Sets an address. Recovery finds copied entries in any order. */
    void put(final long index, final long position, final int place) {
        final long page = index / SLOTS;
        if (page != recentPage) {
            reach(page);
            recentPage = page;
            recentId = pages[ringSlot(page)];
        }
        pool.put(recentId, (int) (index % SLOTS), position << Integer.SIZE | Integer.toUnsignedLong(place));
    }

    private void reach(final long page) {
        if (firstPage == endPage) {
            firstPage = page;
            endPage = page;
        }
        while (page < firstPage || page >= endPage) {
            if (endPage - firstPage == pages.length) {
                final int[] longer = Arrays.copyOf(pages, 2 * pages.length);
                System.arraycopy(pages, 0, longer, pages.length, pages.length);
                pages = longer;
            }
            pages[ringSlot(page < firstPage ? --firstPage : endPage++)] = pool.take();
        }
    }

    /** Releases the pages that are outside a range of indexes, which may be empty. */
    void keep(final long firstIndex, final long lastIndex) {
        recentPage = -1;
        while (firstPage < endPage && (firstPage < firstIndex / SLOTS || firstIndex > lastIndex)) {
            pool.release(pages[ringSlot(firstPage++)]);
        }
        while (firstPage < endPage && endPage - 1 > lastIndex / SLOTS) {
            pool.release(pages[ringSlot(--endPage)]);
        }
    }

    private int ringSlot(final long page) {
        return (int) page & (pages.length - 1);
    }
}
