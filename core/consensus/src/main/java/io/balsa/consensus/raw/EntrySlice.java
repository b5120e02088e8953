package io.balsa.consensus.raw;

import java.util.AbstractList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.RandomAccess;

/** An immutable list that shares its array with an {@link EntryList}, so that messages and batches need no copies. */
final class EntrySlice extends AbstractList<Entry> implements RandomAccess {
    static final EntrySlice EMPTY = new EntrySlice(new Entry[0], 0, 0);

    private final Entry[] array;
    private final int offset;
    private final int size;

    EntrySlice(final Entry[] array, final int offset, final int size) {
        this.array = array;
        this.offset = offset;
        this.size = size;
    }

    static EntrySlice of(final List<Entry> entries) {
        return entries instanceof EntrySlice slice
                ? slice
                : new EntrySlice(List.copyOf(entries).toArray(EMPTY.array), 0, entries.size());
    }

    @Override
    public Entry get(final int i) {
        return array[offset + Objects.checkIndex(i, size)];
    }

    @Override
    public int size() {
        return size;
    }

    /** The inherited iterator serves all kinds of lists, so the JIT compiler often cannot inline its calls. */
    @Override
    public Iterator<Entry> iterator() {
        return new Iterator<>() {
            private int next;

            @Override
            public boolean hasNext() {
                return next < size;
            }

            @Override
            public Entry next() {
                if (next == size) {
                    throw new NoSuchElementException();
                }
                return array[offset + next++];
            }
        };
    }

    @Override
    public EntrySlice subList(final int from, final int until) {
        return new EntrySlice(array, offset + Objects.checkFromToIndex(from, until, size), until - from);
    }

    void copyTo(final Entry[] target, final int position) {
        System.arraycopy(array, offset, target, position, size);
    }
}
