package io.balsa.log.shared;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** Small pages of numbers outside the heap. The pool grows to the largest need, and then reuses its pages. Threading: one owner. */
final class PagePool {
    static final int PAGE_SLOTS = 16;

    private static final int PAGE_BYTES = PAGE_SLOTS * Long.BYTES;
    private static final int SLAB_PAGES = 512;
    private static final int NONE = -1;

    private final List<UnsafeBuffer> slabs = new ArrayList<>();
    private int pageCount;
    /** The first slot of each free page names the next one. */
    private int firstFree = NONE;

    /** Returns a page of zeroes. */
    int take() {
        final int page = firstFree;
        if (page != NONE) {
            firstFree = (int) get(page, 0);
            slabs.get(page / SLAB_PAGES).setMemory(offsetOf(page, 0), PAGE_BYTES, (byte) 0);
            return page;
        }
        if (pageCount % SLAB_PAGES == 0) {
            slabs.add(new UnsafeBuffer(ByteBuffer.allocateDirect(SLAB_PAGES * PAGE_BYTES)));
        }
        return pageCount++;
    }

    void release(final int page) {
        put(page, 0, firstFree);
        firstFree = page;
    }

    long get(final int page, final int slot) {
        return slabs.get(page / SLAB_PAGES).getLong(offsetOf(page, slot));
    }

    void put(final int page, final int slot, final long value) {
        slabs.get(page / SLAB_PAGES).putLong(offsetOf(page, slot), value);
    }

    private static int offsetOf(final int page, final int slot) {
        return page % SLAB_PAGES * PAGE_BYTES + slot * Long.BYTES;
    }
}
