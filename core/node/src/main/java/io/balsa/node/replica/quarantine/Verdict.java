package io.balsa.node.replica.quarantine;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.quorum.JointQuorum;
import io.balsa.consensus.quorum.VoteResult;

/** What the other members say about one value of this replica, such as the hash of its state at an index. */
public enum Verdict {
    /** A majority of the voters has the same value, even without this replica. */
    AGREES,
    /** A majority of the voters agrees on another value. */
    DIFFERS,
    /** No such majority is known. */
    UNDECIDED;

    /**
     * Compares a value with those of the other members. Witnesses and absent voters count as voters that do not agree, and a joint
     * membership needs both majorities. A single voter is no proof, because it agrees with no other replica.
     *
     * @param knownMask one bit for the slot of each other member whose value is known
     * @param values the values by slot
     */
    public static Verdict of(final Membership members, final long own, final long knownMask, final long[] values) {
        for (long rest = knownMask; rest != 0; rest &= rest - 1) {
            final long value = values[Long.numberOfTrailingZeros(rest)];
            long alikeMask = 0;
            for (int slot = 0; slot < members.memberCount(); slot++) {
                alikeMask |= values[slot] == value ? knownMask & 1L << slot : 0;
            }
            if (Long.bitCount(alikeMask) > 1 && isMajority(members, alikeMask)) {
                return value == own ? AGREES : DIFFERS;
            }
        }
        return UNDECIDED;
    }

    /** Returns whether the members in some slots are a majority of the voters. */
    public static boolean isMajority(final Membership members, final long slotMask) {
        return (members.incomingMask() & slotMask) != 0 && JointQuorum.vote(members, slotMask, 0) == VoteResult.WON;
    }
}
