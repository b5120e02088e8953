package io.balsa.consensus.raw;

import java.util.Arrays;

/** Consecutive entries in memory. A filled element of the array never changes, because an {@link EntrySlice} may show it. */
final class EntryList {
    private static final Entry[] NONE = {};

    private Entry[] array = NONE;
    /** Number of removed entries at the start of the array. */
    private int start;

    private int size;
    private long firstIndex;

    EntryList(final long firstIndex) {
        this.firstIndex = firstIndex;
    }

    long firstIndex() {
        return firstIndex;
    }

    long lastIndex() {
        return firstIndex + size - 1;
    }

    Entry get(final long index) {
        return array[offsetOf(index)];
    }

    /** Adds the next entry. */
    void add(final Entry entry) {
        reserve(1);
        array[start + size++] = entry;
    }

    /** Adds at least one entry, and removes all entries from the index of the first one on. */
    void put(final EntrySlice entries) {
        final long index = entries.get(0).index();
        if (index < firstIndex) {
            reset(index);
        } else if (index <= lastIndex()) {
            keep(firstIndex, index);
        }
        reserve(entries.size());
        entries.copyTo(array, start + size);
        size += entries.size();
    }

    void removeUpTo(final long index) {
        if (index >= firstIndex) {
            size = (int) (lastIndex() - index);
            start = offsetOf(index + 1);
            firstIndex = index + 1;
            // Copy rarely: with many open batches, each would otherwise keep an array of its own alive.
            if (start >= size) {
                keep(firstIndex, firstIndex + size);
            }
        }
    }

    void reset(final long newFirstIndex) {
        keep(newFirstIndex, newFirstIndex);
    }

    /** See {@link Storage#entries}. */
    EntrySlice slice(final long fromIndex, final long untilIndexExclusive, final long maxBytes) {
        final int from = offsetOf(fromIndex);
        final int limit = offsetOf(untilIndexExclusive);
        long bytes = array[from].sizeBytes();
        int until = maxBytes == Long.MAX_VALUE ? limit : from + 1;
        for (; until < limit; until++) {
            bytes += array[until].sizeBytes();
            if (bytes > maxBytes) {
                break;
            }
        }
        return new EntrySlice(array, from, until - from);
    }

    private void keep(final long fromIndex, final long untilIndexExclusive) {
        size = (int) (untilIndexExclusive - fromIndex);
        array = size == 0 ? NONE : Arrays.copyOfRange(array, offsetOf(fromIndex), offsetOf(untilIndexExclusive));
        start = 0;
        firstIndex = fromIndex;
    }

    private void reserve(final int count) {
        if (start + size + count > array.length) {
            array = Arrays.copyOfRange(array, start, start + Math.max(size + count, 2 * size + 4));
            start = 0;
        }
    }

    private int offsetOf(final long index) {
        return start + (int) (index - firstIndex);
    }
}
