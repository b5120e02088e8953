package io.balsa.kv.store;

import io.balsa.kv.store.page.KeyOrder;
import io.balsa.kv.store.page.PageLayout;
import io.balsa.kv.store.page.SlottedPage;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * An end of a range: the position directly before or directly after a key. The position after the empty key stands for the end of all keys.
 *
 * <p>Threading: one owner. Ownership: the key is borrowed until the next {@link #set}.
 */
final class KeyCut {
    private DirectBuffer buffer = new UnsafeBuffer(0, 0);
    private int offset;
    private int length;
    private boolean isAfter;

    void set(final DirectBuffer key, final int keyOffset, final int keyLength, final boolean isAfterKey) {
        buffer = key;
        offset = keyOffset;
        length = keyLength;
        isAfter = isAfterKey;
    }

    boolean isBefore(final DirectBuffer key, final int keyOffset, final int keyLength) {
        if (length == 0) {
            return !isAfter;
        }
        final int order = KeyOrder.compare(buffer, offset, length, key, keyOffset, keyLength);
        return order < 0 || (order == 0 && !isAfter);
    }

    /** Returns the first slot after the cut in a leaf, or the position of the child that contains the cut in an inner page. */
    int positionIn(final DirectBuffer page) {
        if (length == 0) {
            return isAfter ? PageLayout.count(page) : 0;
        }
        final int slot = SlottedPage.search(page, buffer, offset, length);
        if (slot < 0) {
            return ~slot;
        }
        return isAfter || PageLayout.level(page) > 0 ? slot + 1 : slot;
    }
}
