package io.balsa.consensus;

/**
 * The part of an append that the network accepted: the number of entries and their length in bytes. Both are packed into one {@code long},
 * because this path must not allocate memory.
 *
 * <pre>
 *   63                        24 23              0
 *   +---------------------------+-----------------+
 *   |  bytes                    |  entries        |
 *   +---------------------------+-----------------+
 * </pre>
 *
 * <p>Threading: stateless.
 */
public final class Taken {
    /** The message was not accepted, because there is no connection or the queue is full. The core offers the message again. */
    public static final long NOTHING = -1;
    /** The message was accepted without entries. */
    public static final long EMPTY = 0;
    /** Maximum number of entries in one append. */
    public static final int MAX_ENTRIES = (1 << 24) - 1;

    private static final int ENTRY_BITS = 24;

    private Taken() {}

    /**
     * Returns both values as one number.
     *
     * @param entries number of entries, from 0 to {@link #MAX_ENTRIES}
     * @param bytes length of those entries, which counts toward the limits for unacknowledged appends, from 0 to 2<sup>39</sup> - 1
     */
    public static long of(final int entries, final long bytes) {
        return bytes << ENTRY_BITS | entries;
    }

    /** Returns the number of entries. */
    public static int entries(final long taken) {
        return (int) taken & MAX_ENTRIES;
    }

    /** Returns the total length of the entries in bytes. */
    public static long bytes(final long taken) {
        return taken >>> ENTRY_BITS;
    }
}
