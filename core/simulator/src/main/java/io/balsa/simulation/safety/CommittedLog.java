package io.balsa.simulation.safety;

import java.util.Arrays;

/** The entries that some node knows to be committed, as that node has them. */
public final class CommittedLog {
    private long[] terms = new long[1024];
    private long[] contents = new long[1024];
    /** For each index, the term of the first node that knew the commit. Leaders of earlier terms need not have the entry. */
    private long[] learnedInTerms = new long[1024];

    private long lastIndex;

    /** Returns the highest index that any node knows to be committed. */
    public long lastIndex() {
        return lastIndex;
    }

    /** Makes this the log of a group that a split has created at an index. */
    public void beginAfter(final long index) {
        while (lastIndex < index) {
            add(lastIndex + 1, 0, 0, 0);
        }
    }

    /** Adds the next entry. */
    void add(final long index, final long term, final long content, final long learnedInTerm) {
        if (index >= terms.length) {
            terms = Arrays.copyOf(terms, 2 * terms.length);
            contents = Arrays.copyOf(contents, 2 * contents.length);
            learnedInTerms = Arrays.copyOf(learnedInTerms, 2 * learnedInTerms.length);
        }
        if (index != lastIndex + 1) {
            throw new IllegalArgumentException("not the next entry: index=" + index + ", lastIndex=" + lastIndex);
        }
        lastIndex = index;
        terms[(int) index] = term;
        contents[(int) index] = content;
        learnedInTerms[(int) index] = learnedInTerm;
    }

    public long termAt(final long index) {
        return terms[(int) index];
    }

    long contentAt(final long index) {
        return contents[(int) index];
    }

    /** Returns the last index whose commit was known to a node with a term below {@code term}. */
    long lastLearnedBefore(final long term) {
        long index = lastIndex;
        while (index > 0 && learnedInTerms[(int) index] >= term) {
            index--;
        }
        return index;
    }
}
