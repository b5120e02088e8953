package io.balsa.kv.store.page;

import static io.balsa.kv.store.page.PageLayout.CAPACITY;
import static io.balsa.kv.store.page.PageLayout.PAGE_LENGTH;
import static io.balsa.kv.store.page.PageLayout.SLOT_LENGTH;
import static io.balsa.kv.store.page.PageLayout.cellLength;
import static io.balsa.kv.store.page.PageLayout.count;
import static io.balsa.kv.store.page.PageLayout.garbage;
import static io.balsa.kv.store.page.PageLayout.head;
import static io.balsa.kv.store.page.PageLayout.heap;
import static io.balsa.kv.store.page.PageLayout.keyLength;
import static io.balsa.kv.store.page.PageLayout.keyOffset;
import static io.balsa.kv.store.page.PageLayout.payloadLength;
import static io.balsa.kv.store.page.PageLayout.prefixLength;
import static io.balsa.kv.store.page.PageLayout.slot;
import static io.balsa.kv.store.page.PageLayout.slotOffset;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Finds, inserts, resizes and removes cells in a leaf or inner page. A cell is a key with a payload.
 *
 * <p>The caller must check {@link #fits} first. The space of removed cells is reclaimed only when a page needs that space.
 *
 * <p>Threading: one thread. Ownership: pages and keys are borrowed for the call; the key must not point into the page that is changed.
 */
public final class SlottedPage {
    private static final int NO_SLOT = -1;
    /**
     * If a page has at most this many slots, a search scans them linearly. The processor can then load the slots in parallel. A binary
     * search would have to wait for each load in turn.
     */
    private static final int MOST_SCANNED_SLOTS = 64;

    /** Temporary page for compaction. Its contents are undefined between calls. */
    private final UnsafeBuffer scratch = new UnsafeBuffer(new byte[PAGE_LENGTH]);

    /** Returns the number of bytes that slots and cells use. */
    public static int usedLength(final DirectBuffer page) {
        return PageLayout.usedLength(page);
    }

    /** Returns whether another cell fits. */
    public static boolean fits(final DirectBuffer page, final int cellLength) {
        return usedLength(page) + SLOT_LENGTH + cellLength <= CAPACITY;
    }

    /** Returns whether the payload of a cell has this length. */
    public static boolean hasPayload(final DirectBuffer page, final int slot, final int payloadLength) {
        return payloadLength(page, slot) == payloadLength;
    }

    /** Returns whether the page has room to change the payload of a cell to this length. */
    public static boolean fitsResized(final DirectBuffer page, final int slot, final int payloadLength) {
        return usedLength(page) - payloadLength(page, slot) + payloadLength <= CAPACITY;
    }

    /**
     * Searches for a key.
     *
     * <p>This is one method on purpose. The JIT compiler does not inline a method of this length, so it compiles the search once, and not
     * again for each caller.
     *
     * @return its slot, or {@code ~slot} (negative) if the key does not exist and would be inserted at {@code slot}
     */
    public static int search(final DirectBuffer page, final DirectBuffer key, final int offset, final int length) {
        final int count = count(page);
        if (count == 0) {
            return ~0;
        }
        // First assume that the key starts with the page's shared prefix.
        final int prefix = prefixLength(page);
        final int shared = Math.min(prefix, length);
        final long head = KeyOrder.head(key, offset + shared, length - shared);
        int low = 0;
        int high = length < prefix ? -1 : count - 1;
        if (high < MOST_SCANNED_SLOTS) {
            while (low < high && Long.compareUnsigned(head(page, low), head) < 0) {
                low++;
            }
            if (low < high && head(page, low + 1) != head) {
                high = low;
            }
        }
        boolean isFound = false;
        while (low <= high) {
            final int middle = (low + high) >>> 1;
            int order = Long.compareUnsigned(head(page, middle), head);
            if (order == 0) {
                // Keys with equal heads can differ only after the head, or in length.
                final long cell = PageLayout.cell(page, middle);
                final int equal = Math.min(prefix + KeyOrder.HEAD_LENGTH, Math.min(keyLength(cell), length));
                order = KeyOrder.compare(
                        page, keyOffset(cell) + equal, keyLength(cell) - equal, key, offset + equal, length - equal);
            }
            if (order < 0) {
                low = middle + 1;
            } else if (order > 0) {
                high = middle - 1;
            } else {
                low = middle;
                isFound = true;
                break;
            }
        }
        // Now check the assumption. Every key of the page has the prefix, so any cell can be used for the check. Use
        // the cell that the caller usually reads next, to save a cache miss.
        final int sample = keyOffset(page, isFound ? low : Math.max(low - 1, 0));
        final int common = KeyOrder.mismatch(page, sample, key, offset, shared);
        if (common == prefix) {
            return isFound ? low : ~low;
        }
        final boolean before = common == length
                || Byte.compareUnsigned(key.getByte(offset + common), page.getByte(sample + common)) < 0;
        return before ? ~0 : ~count;
    }

    /**
     * Inserts a cell and writes its key. The caller writes the payload.
     *
     * @return offset of the payload
     */
    public int insert(
            final UnsafeBuffer page,
            final int slot,
            final DirectBuffer key,
            final int offset,
            final int length,
            final int payloadLength) {
        final int count = count(page);
        if (slotOffset(count + 1) + length + payloadLength > heap(page)) {
            compact(page);
        }
        if (slot < count) {
            page.putBytes(slotOffset(slot + 1), page, slotOffset(slot), (count - slot) * SLOT_LENGTH);
        }
        count(page, count + 1);
        final int cell = heap(page) - length - payloadLength;
        heap(page, cell);
        page.putBytes(cell, key, offset, length);
        slot(page, slot, cell, length, payloadLength);
        // If the new key lacks the page's shared prefix, the prefix gets shorter, and all heads change.
        final int prefix = prefixLength(page);
        if (count > 0
                && length >= prefix
                && KeyOrder.mismatch(page, keyOffset(page, slot == 0 ? 1 : 0), key, offset, prefix) == prefix) {
            head(page, slot, KeyOrder.head(key, offset + prefix, length - prefix));
        } else {
            updateHeads(page);
        }
        return cell + length;
    }

    /**
     * Changes the length of a cell's payload, and keeps as many of its bytes as fit.
     *
     * @return offset of the payload
     */
    public int resize(final UnsafeBuffer page, final int slot, final int payloadLength) {
        final int cell = keyOffset(page, slot);
        final int keyLength = keyLength(page, slot);
        final int oldLength = payloadLength(page, slot);
        if (payloadLength <= oldLength) {
            slot(page, slot, cell, keyLength, payloadLength);
            garbage(page, garbage(page) + oldLength - payloadLength);
            return cell + keyLength;
        }
        final int cellLength = keyLength + payloadLength;
        if (slotOffset(count(page)) + cellLength > heap(page)) {
            gather(page, slot, payloadLength);
        } else {
            final int moved = heap(page) - cellLength;
            heap(page, moved);
            page.putBytes(moved, page, cell, keyLength + oldLength);
            garbage(page, garbage(page) + keyLength + oldLength);
            slot(page, slot, moved, keyLength, payloadLength);
        }
        return keyOffset(page, slot) + keyLength;
    }

    /** Removes a cell. */
    public static void remove(final UnsafeBuffer page, final int slot) {
        final int last = count(page) - 1;
        garbage(page, garbage(page) + cellLength(page, slot));
        page.putBytes(slotOffset(slot), page, slotOffset(slot + 1), (last - slot) * SLOT_LENGTH);
        count(page, last);
    }

    /** Removes {@code slot} and all later cells. */
    public void truncate(final UnsafeBuffer page, final int slot) {
        count(page, slot);
        gather(page, NO_SLOT, 0);
        updateHeads(page);
    }

    /** Copies {@code fromSlot} and all later cells to the end of another page. That page must have room for them. */
    public void append(final UnsafeBuffer target, final UnsafeBuffer source, final int fromSlot) {
        append(target, source, fromSlot, count(source));
    }

    /** Moves the first cells of a page to the end of another page. That page must have room for them. */
    public void moveFirst(final UnsafeBuffer target, final UnsafeBuffer source, final int cellCount) {
        final int kept = count(source) - cellCount;
        append(target, source, 0, cellCount);
        source.putBytes(slotOffset(0), source, slotOffset(cellCount), kept * SLOT_LENGTH);
        truncate(source, kept);
    }

    private void append(final UnsafeBuffer target, final UnsafeBuffer source, final int fromSlot, final int endSlot) {
        compact(target);
        int to = count(target);
        int heap = heap(target);
        for (int from = fromSlot; from < endSlot; from++) {
            final int length = cellLength(source, from);
            heap -= length;
            target.putBytes(heap, source, keyOffset(source, from), length);
            slot(target, to, heap, keyLength(source, from), payloadLength(source, from));
            to++;
        }
        count(target, to);
        heap(target, heap);
        updateHeads(target);
    }

    private void compact(final UnsafeBuffer page) {
        if (garbage(page) > 0) {
            gather(page, NO_SLOT, 0);
        }
    }

    /** Moves all cells to the end of the page, without gaps. Can also change the payload length of one cell. */
    private void gather(final UnsafeBuffer page, final int resizedSlot, final int resizedLength) {
        int cell = PAGE_LENGTH;
        for (int slot = 0; slot < count(page); slot++) {
            final int keyLength = keyLength(page, slot);
            final int oldLength = payloadLength(page, slot);
            final int length = slot == resizedSlot ? resizedLength : oldLength;
            cell -= keyLength + length;
            scratch.putBytes(cell, page, keyOffset(page, slot), keyLength + Math.min(length, oldLength));
            slot(page, slot, cell, keyLength, length);
        }
        page.putBytes(cell, scratch, cell, PAGE_LENGTH - cell);
        heap(page, cell);
        garbage(page, 0);
    }

    /** Computes the prefix that all keys share, and sets the head of each slot: the eight key bytes after this prefix. */
    private static void updateHeads(final UnsafeBuffer page) {
        final int count = count(page);
        if (count == 0) {
            prefixLength(page, 0);
            return;
        }
        final int last = count - 1;
        final int compared = Math.min(keyLength(page, 0), keyLength(page, last));
        final int prefix = KeyOrder.mismatch(page, keyOffset(page, 0), page, keyOffset(page, last), compared);
        prefixLength(page, prefix);
        for (int slot = 0; slot < count; slot++) {
            putHead(page, slot, prefix);
        }
    }

    private static void putHead(final UnsafeBuffer page, final int slot, final int prefix) {
        final long cell = PageLayout.cell(page, slot);
        head(page, slot, KeyOrder.head(page, keyOffset(cell) + prefix, keyLength(cell) - prefix));
    }
}
