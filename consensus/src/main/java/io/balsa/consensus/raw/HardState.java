package io.balsa.consensus.raw;

import io.balsa.consensus.membership.Membership;

/**
 * What a node must remember besides its log. Store the three numbers in one atomic write.
 *
 * @param term the current term
 * @param voteId 64-bit id of the node that got the vote in this term, 0 for none
 * @param commit an index that is committed. Its entry is already durable, so this state may be written before or after new entries
 */
public record HardState(long term, long voteId, long commit) {
    /** The state of a new node. */
    public static final HardState EMPTY = new HardState(0, 0, 0);

    /** Checks that term and index are not negative. */
    public HardState {
        check(term | commit, term, voteId, commit);
    }

    /** Creates a state with a small id, which must not be negative. */
    public HardState(final long term, final int vote, final long commit) {
        this(term, (long) vote, commit);
        check(vote, term, vote, commit);
    }

    private static void check(final long number, final long term, final long vote, final long commit) {
        if (number < 0) {
            throw new IllegalArgumentException(
                    "a hard state has a negative number: term=" + term + ", vote=" + vote + ", commit=" + commit);
        }
    }

    /** Returns {@link #voteId} in a group with small ids; see {@link Membership}. */
    public int vote() {
        return Membership.smallId(voteId);
    }

    @Override
    public String toString() {
        return "HardState[term=" + term + ", vote=" + Long.toUnsignedString(voteId) + ", commit=" + commit + "]";
    }
}
