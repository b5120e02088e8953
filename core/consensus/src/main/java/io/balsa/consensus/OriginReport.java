package io.balsa.consensus;

/**
 * What a member knows about the origin of its log. The origin is a random number in one of the first entries; see {@link Origins}.
 *
 * @param number the random number, 0 if the member knows none
 * @param index index of the entry with that number, 0 for none
 * @param term term of that entry, 0 for none
 * @param isCommitted whether that entry is committed
 * @param unseenIndex the member has deleted its entries up to this index, and does not know whether they contained an origin
 */
public record OriginReport(long number, long index, long term, boolean isCommitted, long unseenIndex) {
    /** The report of a member whose log has never had an origin. */
    public static final OriginReport NONE = new OriginReport(0, 0, 0, false, 0);

    /** Returns whether there is an origin. */
    public boolean isKnown() {
        return number != 0;
    }

    /**
     * Returns whether a snapshot belongs to another log. The entries of this log must never be applied on top of such a snapshot, even if
     * one of them has the snapshot's index and term.
     *
     * @param snapshotOrigin origin of the log from which the snapshot was taken, 0 if not known
     */
    public boolean rulesOutSnapshot(final long snapshotIndex, final long snapshotOrigin) {
        return snapshotOrigin != 0 && snapshotOrigin != number && snapshotIndex >= fromIndex();
    }

    /** Returns whether this log has no origin, but may have deleted the entry with the origin of another log. */
    boolean mayHaveHad(final OriginReport other) {
        return !isKnown() && other.index <= unseenIndex;
    }

    /** Returns the first index from which the origin identifies the entries. */
    long fromIndex() {
        return isKnown() ? index : Long.MAX_VALUE;
    }
}
