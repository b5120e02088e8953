package io.balsa.consensus.raw;

/**
 * A request of a node for stored entries; see {@link Storage#tryEntries}.
 *
 * @param receiverId the follower that needs the entries, or {@link #STATE_MACHINE} if they are for {@link Ready#committedEntries}
 * @param term term of the node when it asked
 * @param fromIndex index of the first entry
 * @param untilIndexExclusive end of the range, as for {@link Storage#entries}
 * @param maxBytes limit for the entries, as for {@link Storage#entries}
 */
public record EntryFetch(long receiverId, long term, long fromIndex, long untilIndexExclusive, long maxBytes) {
    /** The {@link #receiverId} of entries that the node itself applies. */
    public static final long STATE_MACHINE = 0;
}
