package io.balsa.simulation.safety;

import java.util.Arrays;

/** The content of a node's log at the last inspection: the term and a hash for each index. */
final class ObservedLog {
    private long[] terms = new long[1024];
    private long[] contents = new long[1024];
    private long firstIndex = 1;
    private long lastIndex;

    /** Returns a copy of this log. */
    ObservedLog copy() {
        final ObservedLog copy = new ObservedLog();
        copy.terms = terms.clone();
        copy.contents = contents.clone();
        copy.firstIndex = firstIndex;
        copy.lastIndex = lastIndex;
        return copy;
    }

    /** Removes all entries, because the log was replaced and now begins with {@code first}. */
    void restart(final long first) {
        firstIndex = first;
        lastIndex = first - 1;
    }

    /** The log begins later; the earlier entries are in a snapshot. */
    void compact(final long first) {
        firstIndex = first;
        lastIndex = Math.max(lastIndex, first - 1);
    }

    /** The log ends with {@code last}. */
    void cut(final long last) {
        lastIndex = last;
    }

    /** Adds an entry. */
    void append(final long term, final long content) {
        lastIndex++;
        if (lastIndex >= terms.length) {
            final int length = (int) Math.max(lastIndex + 1, 2L * terms.length);
            terms = Arrays.copyOf(terms, length);
            contents = Arrays.copyOf(contents, length);
        }
        terms[(int) lastIndex] = term;
        contents[(int) lastIndex] = content;
    }

    long firstIndex() {
        return firstIndex;
    }

    long lastIndex() {
        return lastIndex;
    }

    long termAt(final long index) {
        return terms[(int) index];
    }

    long contentAt(final long index) {
        return contents[(int) index];
    }
}
