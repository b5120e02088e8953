package io.balsa.apply.timer;

import io.balsa.statemachine.StateMemory;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.UnsafeApi;
import org.jspecify.annotations.Nullable;

/**
 * An array of ints or longs outside the heap. It consists of pages, so it can grow, and can be copied, without moving its elements. New
 * elements have the value -1.
 *
 * <p>An access cannot leave the memory of the array: the page number is checked, and the offset is always inside the page.
 *
 * <p>Threading: one owner, which must {@link #clear} the array at the end. A {@link #copy} may have another owner.
 */
public final class PagedArray {
    private static final int PAGE_BITS = 16;
    static final int PAGE_LENGTH = 1 << PAGE_BITS;

    private @Nullable Page[] pages = new Page[0];
    private long[] addresses = new long[0];
    /** For each page, whether another array may use it, too. */
    private boolean[] isShared = new boolean[0];

    private int pageCount;

    /** Makes room for this many ints. */
    void ensureInts(final long count) {
        while (count * Integer.BYTES > (long) pageCount * PAGE_LENGTH) {
            addPage();
        }
    }

    /** Makes room for this many longs. */
    public void ensureLongs(final long count) {
        ensureInts(2 * count);
    }

    int getInt(final long index) {
        return UnsafeApi.getInt(readable(index * Integer.BYTES));
    }

    void putInt(final long index, final int value) {
        UnsafeApi.putInt(writable(index * Integer.BYTES), value);
    }

    long getLong(final long index) {
        return UnsafeApi.getLong(readable(index * Long.BYTES));
    }

    public void putLong(final long index, final long value) {
        UnsafeApi.putLong(writable(index * Long.BYTES), value);
    }

    /** Returns an array with the same elements. Both arrays share each page until one of them changes it. */
    PagedArray copy() {
        for (int number = 0; number < pageCount; number++) {
            page(number).users.incrementAndGet();
            isShared[number] = true;
        }
        final PagedArray copy = new PagedArray();
        copy.pages = pages.clone();
        copy.addresses = addresses.clone();
        copy.isShared = isShared.clone();
        copy.pageCount = pageCount;
        return copy;
    }

    /** Removes all elements, and frees the pages that no copy uses. */
    public void clear() {
        while (pageCount > 0) {
            page(--pageCount).release();
            pages[pageCount] = null;
        }
    }

    private long readable(final long offset) {
        return addresses[Objects.checkIndex((int) (offset >> PAGE_BITS), pageCount)] + (offset & (PAGE_LENGTH - 1));
    }

    private long writable(final long offset) {
        final int number = (int) (offset >> PAGE_BITS);
        if (isShared[number]) {
            unshare(number);
        }
        return readable(offset);
    }

    private void unshare(final int number) {
        final Page shared = page(number);
        if (shared.users.get() > 1) {
            allocate(number).buffer().putBytes(0, shared.memory.buffer(), 0, PAGE_LENGTH);
            shared.release();
        }
        isShared[number] = false;
    }

    private void addPage() {
        if (pageCount == pages.length) {
            final int capacity = 2 * pageCount + 1;
            pages = Arrays.copyOf(pages, capacity);
            addresses = Arrays.copyOf(addresses, capacity);
            isShared = Arrays.copyOf(isShared, capacity);
        }
        allocate(pageCount).buffer().setMemory(0, PAGE_LENGTH, (byte) -1);
        pageCount++;
    }

    private StateMemory allocate(final int number) {
        final Page page = new Page();
        pages[number] = page;
        addresses[number] = page.memory.buffer().addressOffset();
        return page.memory;
    }

    private Page page(final int number) {
        return Objects.requireNonNull(pages[number]);
    }

    /** A page, and the number of arrays that use it. */
    private static final class Page {
        final StateMemory memory = new StateMemory(PAGE_LENGTH);
        final AtomicInteger users = new AtomicInteger(1);

        void release() {
            if (users.decrementAndGet() == 0) {
                memory.close();
            }
        }
    }
}
