package io.balsa.kv;

import io.balsa.kv.store.KeyOrder;
import io.balsa.kv.store.Selection;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A view of a condition or operation in the layout of {@link KvItemLayout}. {@link KvBlockCheck} has already checked the bytes.
 *
 * <p>Threading: one owner. Ownership: the wrapped buffer is borrowed until the next {@link #wrap}.
 */
final class KvItem {
    private static final KvSort[] SORTS = KvSort.values();

    private DirectBuffer buffer = new UnsafeBuffer(0, 0);
    private int offset;
    private int keyLength;
    private int endLength;

    KvItem wrap(final DirectBuffer source, final int itemOffset) {
        buffer = source;
        offset = itemOffset;
        keyLength = KvItemLayout.keyLength(source, itemOffset);
        endLength = KvItemLayout.endLength(source, itemOffset);
        return this;
    }

    DirectBuffer buffer() {
        return buffer;
    }

    /** Returns the offset of the first byte after the item. */
    int end() {
        return offset + KvItemLayout.length(buffer, offset);
    }

    int kind() {
        return KvItemLayout.kind(buffer, offset);
    }

    boolean has(final int flag) {
        return (KvItemLayout.flags(buffer, offset) & flag) != 0;
    }

    int order() {
        return KvItemLayout.order(buffer, offset);
    }

    long number() {
        return KvItemLayout.number(buffer, offset);
    }

    boolean isOneKey() {
        return KvItemLayout.scope(buffer, offset) == 0;
    }

    int keyOffset() {
        return offset + KvItemLayout.HEADER_LENGTH;
    }

    int keyLength() {
        return keyLength;
    }

    /** Returns the offset of the range's end key, which is exclusive. The length of this key is 0 if the range has no upper bound. */
    int rangeEndOffset() {
        return keyOffset() + keyLength;
    }

    int rangeEndLength() {
        return endLength;
    }

    int valueOffset() {
        return rangeEndOffset() + endLength;
    }

    int valueLength() {
        return KvItemLayout.valueLength(buffer, offset);
    }

    /** Returns whether the item's key or range includes the given key. */
    boolean contains(final DirectBuffer key, final int keyAt, final int length) {
        final int order = KeyOrder.compare(key, keyAt, length, buffer, keyOffset(), keyLength);
        if (isOneKey()) {
            return order == 0;
        }
        return order >= 0
                && (endLength == 0 || KeyOrder.compare(key, keyAt, length, buffer, rangeEndOffset(), endLength) < 0);
    }

    /** Returns an option of a read. {@code index} is a constant such as {@code KvRead.LIMIT}. */
    long option(final int index) {
        return KvItemLayout.option(buffer, valueOffset(), index);
    }

    KvSort sort() {
        return SORTS[order() & ~KvItemLayout.DESCENDING];
    }

    boolean isDescending() {
        return (order() & KvItemLayout.DESCENDING) != 0;
    }

    /** Returns the maximum number of records of a read. */
    long limit() {
        return option(KvRead.LIMIT) > 0 ? option(KvRead.LIMIT) : Long.MAX_VALUE;
    }

    /** Selects all records of the item's range. */
    Selection range(final Selection target) {
        return target.range(buffer, keyOffset(), keyLength, rangeEndOffset(), endLength);
    }

    /** Selects the records of a read's range that are within its bounds for revisions. */
    Selection wanted(final Selection target) {
        range(target).createdIn(option(KvRead.MIN_CREATE_REVISION), upperBound(KvRead.MAX_CREATE_REVISION));
        target.changedIn(option(KvRead.MIN_MOD_REVISION), upperBound(KvRead.MAX_MOD_REVISION));
        return target;
    }

    private long upperBound(final int index) {
        return option(index) == 0 ? Long.MAX_VALUE : option(index);
    }

    /** Returns the offset of the key at which an earlier read stopped. This read continues after that key. */
    int afterOffset() {
        return valueOffset() + KvItemLayout.READ_OPTIONS_LENGTH;
    }

    int afterLength() {
        return valueLength() - KvItemLayout.READ_OPTIONS_LENGTH;
    }
}
