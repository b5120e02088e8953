package io.balsa.kv.protocol;

import io.balsa.kv.KvSort;
import io.balsa.kv.store.Selection;
import io.balsa.kv.store.page.KeyOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A view of a condition or operation in the layout of {@link KvItemLayout}. {@link KvBlockCheck} has already checked the bytes.
 *
 * <p>Threading: one owner. Ownership: the wrapped buffer is borrowed until the next {@link #wrap}.
 */
public final class KvItem {
    private static final KvSort[] SORTS = KvSort.values();

    private DirectBuffer buffer = new UnsafeBuffer(0, 0);
    private int offset;
    private long head;
    private int keyLength;
    private int endLength;
    private int valueLength;

    public KvItem wrap(final DirectBuffer source, final int itemOffset) {
        buffer = source;
        offset = itemOffset;
        head = KvItemLayout.head(source, itemOffset);
        final long lengths = KvItemLayout.lengths(source, itemOffset);
        keyLength = KvItemLayout.keyLength(lengths);
        endLength = KvItemLayout.endLength(lengths);
        valueLength = KvItemLayout.valueLength(lengths);
        return this;
    }

    public DirectBuffer buffer() {
        return buffer;
    }

    /** Returns the offset of the first byte after the item. */
    public int end() {
        return offset + KvItemLayout.length(head);
    }

    public int kind() {
        return KvItemLayout.kind(head);
    }

    public boolean has(final int flag) {
        return (KvItemLayout.flags(head) & flag) != 0;
    }

    public int order() {
        return KvItemLayout.order(head);
    }

    public long number() {
        return KvItemLayout.number(buffer, offset);
    }

    public boolean isOneKey() {
        return KvItemLayout.scope(head) == 0;
    }

    public int keyOffset() {
        return offset + KvItemLayout.HEADER_LENGTH;
    }

    public int keyLength() {
        return keyLength;
    }

    /** Returns the offset of the range's end key, which is exclusive. The length of this key is 0 if the range has no upper bound. */
    public int rangeEndOffset() {
        return keyOffset() + keyLength;
    }

    public int rangeEndLength() {
        return endLength;
    }

    public int valueOffset() {
        return rangeEndOffset() + endLength;
    }

    public int valueLength() {
        return valueLength;
    }

    /** Returns whether the item's key or range includes the given key. */
    public boolean contains(final DirectBuffer key, final int keyAt, final int length) {
        final int order = KeyOrder.compare(key, keyAt, length, buffer, keyOffset(), keyLength);
        if (isOneKey()) {
            return order == 0;
        }
        return order >= 0
                && (endLength == 0 || KeyOrder.compare(key, keyAt, length, buffer, rangeEndOffset(), endLength) < 0);
    }

    /** Returns whether the item's key or range begins after the given key. */
    public boolean beginsAfter(final DirectBuffer key, final int keyAt, final int length) {
        return KeyOrder.compare(key, keyAt, length, buffer, keyOffset(), keyLength) < 0;
    }

    /** Returns an option of a read. {@code index} is a constant such as {@code KvItemLayout.LIMIT}. */
    public long option(final int index) {
        return KvItemLayout.option(buffer, valueOffset(), index);
    }

    public KvSort sort() {
        return SORTS[order() & ~KvItemLayout.DESCENDING];
    }

    public boolean isDescending() {
        return (order() & KvItemLayout.DESCENDING) != 0;
    }

    /** Returns the maximum number of records of a read. */
    public long limit() {
        return option(KvItemLayout.LIMIT) > 0 ? option(KvItemLayout.LIMIT) : Long.MAX_VALUE;
    }

    /** Selects all records of the item's range. */
    public Selection range(final Selection target) {
        return target.range(buffer, keyOffset(), keyLength, rangeEndOffset(), endLength);
    }

    /** Selects the records of a read's range that are within its bounds for revisions. */
    public Selection wanted(final Selection target) {
        range(target).createdIn(option(KvItemLayout.MIN_CREATE_REVISION), upperBound(KvItemLayout.MAX_CREATE_REVISION));
        target.changedIn(option(KvItemLayout.MIN_MOD_REVISION), upperBound(KvItemLayout.MAX_MOD_REVISION));
        return target;
    }

    private long upperBound(final int index) {
        return option(index) == 0 ? Long.MAX_VALUE : option(index);
    }

    /** Returns the offset of the key at which an earlier read stopped. This read continues after that key. */
    public int afterOffset() {
        return valueOffset() + KvItemLayout.READ_OPTIONS_LENGTH;
    }

    public int afterLength() {
        return valueLength() - KvItemLayout.READ_OPTIONS_LENGTH;
    }
}
