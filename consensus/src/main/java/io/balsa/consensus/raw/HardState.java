package io.balsa.consensus.raw;

/**
 * What a node must remember besides its log. Store the three numbers in one atomic write.
 *
 * @param term the current term
 * @param vote id of the node that got the vote in this term, 0 for none
 * @param commit an index that is committed. Its entry is already durable, so this state may be written before or after new entries
 */
public record HardState(long term, int vote, long commit) {
    /** The state of a new node. */
    public static final HardState EMPTY = new HardState(0, 0, 0);

    /** Checks that no number is negative. */
    public HardState {
        if ((term | vote | commit) < 0) {
            throw new IllegalArgumentException(
                    "a hard state has a negative number: term=" + term + ", vote=" + vote + ", commit=" + commit);
        }
    }
}
