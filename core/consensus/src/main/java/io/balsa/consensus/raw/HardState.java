package io.balsa.consensus.raw;

import io.balsa.consensus.membership.Membership;

/**
 * What a node must remember besides its log. Store {@link #term}, {@link #voteId} and {@link #commit} in one atomic write.
 *
 * <p>The vote has two components, because a storage may have written {@code vote} by reflection, for example as JSON. With another name, it
 * could lose that vote. Such a storage works only with ids up to 2<sup>31</sup> - 1.
 *
 * @param term the current term
 * @param vote id of the node that got the vote in this term; 0 for none, and for an id above 2<sup>31</sup> - 1
 * @param commit an index that is committed. Its entry is already durable, so this state may be written before or after new entries
 * @param largeVoteId that id if it is above 2<sup>31</sup> - 1, otherwise 0
 */
public record HardState(long term, int vote, long commit, long largeVoteId) {
    /** The state of a new node. */
    public static final HardState EMPTY = new HardState(0, 0, 0);

    /** Checks that term, vote and index are not negative, and that there is at most one vote. */
    public HardState {
        if ((term | vote | commit) < 0) {
            throw new IllegalArgumentException(
                    "a hard state has a negative number: term=" + term + ", vote=" + vote + ", commit=" + commit);
        }
        if (largeVoteId != 0 && (vote != 0 || isSmall(largeVoteId))) {
            throw new IllegalArgumentException("the vote is in the wrong component: vote=" + vote + ", largeVoteId="
                    + Long.toUnsignedString(largeVoteId) + "; use the constructor with three arguments");
        }
    }

    /** Creates a state with a small id, which must not be negative. */
    public HardState(final long term, final int vote, final long commit) {
        this(term, vote, commit, 0);
    }

    /** Creates a state with a 64-bit id. */
    public HardState(final long term, final long voteId, final long commit) {
        this(term, isSmall(voteId) ? (int) voteId : 0, commit, isSmall(voteId) ? 0 : voteId);
    }

    private static boolean isSmall(final long id) {
        return id >= 0 && id <= Integer.MAX_VALUE;
    }

    /** Returns the 64-bit id of the node that got the vote in this term, 0 for none. */
    public long voteId() {
        return largeVoteId == 0 ? vote : largeVoteId;
    }

    /** Returns {@link #voteId} in a group with small ids; see {@link Membership}. */
    @Override
    public int vote() {
        return Membership.smallId(voteId());
    }

    @Override
    public String toString() {
        return "HardState[term=" + term + ", vote=" + Long.toUnsignedString(voteId()) + ", commit=" + commit + "]";
    }
}
