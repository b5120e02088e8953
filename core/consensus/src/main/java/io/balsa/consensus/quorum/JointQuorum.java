package io.balsa.consensus.quorum;

import io.balsa.consensus.membership.Membership;

/**
 * The quorum of a {@link Membership}. It is a majority of the voters. In a joint membership, a majority of the outgoing voters is needed,
 * too (Raft paper, section 6).
 *
 * <p>If the membership is not joint, the outgoing half is empty. An empty half always counts as agreeing, so both cases use the same code.
 * Learners do not count in any half.
 *
 * <p>Arrays contain one value per slot. The slot is the position of a member in the order of {@link Membership#memberAt}.
 *
 * <p>Threading: stateless. Ownership: arrays are borrowed for the call.
 */
public final class JointQuorum {
    private JointQuorum() {}

    /**
     * Returns the highest index that a quorum has reached, or {@link Long#MAX_VALUE} if there are no voters.
     *
     * @param matchBySlot for each slot, the highest index known to be in the log of that member, 0 if not known
     * @param scratch temporary array, at least {@link Membership#memberCount()} long
     */
    public static long committedIndex(final Membership membership, final long[] matchBySlot, final long[] scratch) {
        final long incoming = half(membership.incomingMask(), matchBySlot, scratch);
        if (!membership.isJoint()) {
            return incoming;
        }
        return Math.min(incoming, half(membership.outgoingMask(), matchBySlot, scratch));
    }

    /**
     * Returns the result of an election, a pre-vote, or any other yes-or-no question to the members.
     *
     * @param grantedMask bit {@code i} is set if the member in slot {@code i} agrees; bits of members that are not voters are ignored
     * @param rejectedMask bit {@code i} is set if that member rejects; no bit is set in both masks
     */
    public static VoteResult vote(final Membership membership, final long grantedMask, final long rejectedMask) {
        final VoteResult incoming = half(membership.incomingMask(), grantedMask, rejectedMask);
        if (!membership.isJoint()) {
            return incoming;
        }
        final VoteResult outgoing = half(membership.outgoingMask(), grantedMask, rejectedMask);
        if (incoming == outgoing) {
            return incoming;
        }
        final boolean lost = incoming == VoteResult.LOST || outgoing == VoteResult.LOST;
        return lost ? VoteResult.LOST : VoteResult.PENDING;
    }

    private static long half(final long voters, final long[] matchBySlot, final long[] scratch) {
        // Usually the voters have the lowest ids. Their match indexes are then already at the start of the array.
        if ((voters & (voters + 1)) == 0) {
            final int voterCount = Long.bitCount(voters);
            if (MajorityQuorum.keepsOrder(voterCount)) {
                return MajorityQuorum.committedIndex(matchBySlot, voterCount);
            }
        }
        int count = 0;
        for (long rest = voters; rest != 0; rest &= rest - 1) {
            scratch[count++] = matchBySlot[Long.numberOfTrailingZeros(rest)];
        }
        return MajorityQuorum.committedIndex(scratch, count);
    }

    private static VoteResult half(final long voters, final long grantedMask, final long rejectedMask) {
        return MajorityQuorum.vote(
                Long.bitCount(voters & grantedMask), Long.bitCount(voters & rejectedMask), Long.bitCount(voters));
    }
}
