package io.balsa.consensus.raw;

import java.util.ArrayList;
import java.util.List;

/** Consecutive entries in memory. */
final class EntryList {
    private final List<Entry> entries = new ArrayList<>();
    private long firstIndex;

    EntryList(final long firstIndex) {
        this.firstIndex = firstIndex;
    }

    long firstIndex() {
        return firstIndex;
    }

    long lastIndex() {
        return firstIndex + entries.size() - 1;
    }

    Entry get(final long index) {
        return entries.get(offsetOf(index));
    }

    /** Adds an entry, and removes all entries that have its index or a higher one. */
    void put(final Entry entry) {
        if (entry.index() < firstIndex) {
            reset(entry.index());
        } else if (entry.index() <= lastIndex()) {
            entries.subList(offsetOf(entry.index()), entries.size()).clear();
        }
        entries.add(entry);
    }

    void removeUpTo(final long index) {
        if (index >= firstIndex) {
            entries.subList(0, offsetOf(index + 1)).clear();
            firstIndex = index + 1;
        }
    }

    void reset(final long newFirstIndex) {
        entries.clear();
        firstIndex = newFirstIndex;
    }

    /** See {@link Storage#entries}. */
    List<Entry> copy(final long fromIndex, final long untilIndexExclusive, final long maxBytes) {
        final int from = offsetOf(fromIndex);
        final int limit = offsetOf(untilIndexExclusive);
        long bytes = entries.get(from).sizeBytes();
        int until = from + 1;
        for (; until < limit; until++) {
            bytes += entries.get(until).sizeBytes();
            if (bytes > maxBytes) {
                break;
            }
        }
        return List.copyOf(entries.subList(from, until));
    }

    private int offsetOf(final long index) {
        return (int) (index - firstIndex);
    }
}
