package io.balsa.consensus;

/**
 * Reads and builds a list of the entries with which terms began. The same bytes are kept in memory, stored and sent, and never change.
 *
 * <pre>
 *   | index | term | term of the entry before | stamp | index | ...
 * </pre>
 *
 * <p>Each number takes seven bits a byte, the lowest first. All its bytes but the last are negative. The list is in the order of the log,
 * and may have gaps.
 *
 * <p>Threading: one owner for each reader.
 */
final class TermStarts {
    static final byte[] NONE = {};

    private static final int BITS = 7;
    private static final int MASK = (1 << BITS) - 1;
    private static final int MOST_NUMBER_BYTES = 9;

    // The start that was read last.
    long index;
    long term;
    long termBefore;
    int stamp;

    private final byte[] list;
    private int offset;
    private int endOffset;

    TermStarts(final byte[] list) {
        this.list = list;
    }

    /** Reads the next start. Returns false at the end, and for an incomplete start. */
    boolean next() {
        offset = endOffset;
        index = read();
        term = read();
        termBefore = read();
        stamp = (int) read();
        return index > 0 && term > termBefore && termBefore >= 0 && stamp >= 0;
    }

    private long read() {
        long number = 0;
        for (int i = 0; i < MOST_NUMBER_BYTES && endOffset < list.length; i++) {
            final byte part = list[endOffset++];
            number |= (long) (part & MASK) << (i * BITS);
            if (part >= 0) {
                return number;
            }
        }
        return -1;
    }

    /** Returns a reader at the start of a term. Its index is not positive if the list lacks that term. */
    static TermStarts find(final byte[] list, final long term) {
        final TermStarts start = new TermStarts(list);
        while (start.next()) {
            if (start.term == term) {
                return start;
            }
        }
        return new TermStarts(NONE);
    }

    /** Returns whether another leader wrote a start of the same term with this stamp. */
    boolean hasOtherStamp(final int other) {
        return stamp != Stamps.NONE && other != Stamps.NONE && stamp != other;
    }

    /** Returns the starts up to an index, inclusive. */
    static byte[] until(final byte[] list, final long lastIndex) {
        final TermStarts start = new TermStarts(list);
        int length = 0;
        while (start.next() && start.index <= lastIndex) {
            length = start.endOffset;
        }
        return copy(list, 0, length);
    }

    /** Removes the terms that end before an index, but keeps a number of starts. */
    static byte[] from(final byte[] list, final long firstIndex, final int leastCount) {
        int count = 0;
        for (final TermStarts start = new TermStarts(list); start.next(); ) {
            count++;
        }
        int from = 0;
        for (final TermStarts start = new TermStarts(list);
                count >= leastCount && start.next() && start.index <= firstIndex;
                count--) {
            from = start.offset;
        }
        return copy(list, from, list.length);
    }

    /** Adds a start, and removes the oldest ones beyond {@link History#MAX_BYTES}. */
    static byte[] with(final byte[] list, final long index, final long term, final long termBefore, final int stamp) {
        final long[] numbers = {index, term, termBefore, stamp};
        final byte[] longer = new byte[list.length + numbers.length * MOST_NUMBER_BYTES];
        System.arraycopy(list, 0, longer, 0, list.length);
        int length = list.length;
        for (final long number : numbers) {
            long left = number;
            for (; left > MASK; left >>>= BITS) {
                longer[length++] = (byte) (left | ~MASK);
            }
            longer[length++] = (byte) left;
        }
        final TermStarts dropped = new TermStarts(longer);
        while (length - dropped.endOffset > History.MAX_BYTES) {
            dropped.next();
        }
        return copy(longer, dropped.endOffset, length);
    }

    private static byte[] copy(final byte[] list, final int from, final int until) {
        if (until - from == list.length) {
            return list;
        }
        final byte[] part = new byte[until - from];
        System.arraycopy(list, from, part, 0, part.length);
        return part;
    }
}
