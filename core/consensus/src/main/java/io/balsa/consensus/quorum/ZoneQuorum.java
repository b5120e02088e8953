package io.balsa.consensus.quorum;

import io.balsa.consensus.membership.Membership;

/**
 * Implements the commit rule for zones: an entry is committed only if voters in two different zones have it. So the loss of a whole zone,
 * such as a rack or a data centre, does not lose committed entries. This condition is checked in addition to a majority.
 *
 * <p>Voters without a zone do not count. Witnesses do not count either, because they store no payloads. A joint membership has two halves,
 * the old and the new voters. If the voters of a half are in fewer than two zones, that half can never meet the condition. The rule then
 * normally skips that half. But if the membership {@linkplain Membership#needsTwoZones needs two zones}, the half is not skipped, and the
 * leader commits nothing. With such a membership, an entry is never committed before it is stored in two zones. This holds even if the
 * leader does not know the zones of disconnected members.
 *
 * <p>Threading: stateless. Ownership: arrays are borrowed for the call.
 */
public final class ZoneQuorum {
    /** What the rule does if the voters of a half are in fewer than two known zones. */
    private enum OneZone {
        SKIPS,
        DOUBTS,
        BLOCKS
    }

    private ZoneQuorum() {}

    /**
     * Returns the highest index that is stored in two zones, or {@link Long#MAX_VALUE} if the zone rule does not apply.
     *
     * @param matchBySlot for each slot, the highest index known to be in the log of that member
     * @param zoneBySlot for each slot, the zone of that member, 0 for none
     */
    public static long committedIndex(final Membership membership, final long[] matchBySlot, final int[] zoneBySlot) {
        return index(membership, matchBySlot, zoneBySlot, membership.needsTwoZones() ? OneZone.BLOCKS : OneZone.SKIPS);
    }

    /**
     * Like {@link #committedIndex}, but skips a half only if all its voters are known to be in one zone. A voter without a zone may be the
     * second zone, so such a half needs all its voters.
     */
    public static long provenIndex(final Membership membership, final long[] matchBySlot, final int[] zoneBySlot) {
        return index(membership, matchBySlot, zoneBySlot, membership.needsTwoZones() ? OneZone.BLOCKS : OneZone.DOUBTS);
    }

    /** Like {@link #committedIndex}, but skips no half. */
    public static long indexInTwoZones(final Membership membership, final long[] matchBySlot, final int[] zoneBySlot) {
        return index(membership, matchBySlot, zoneBySlot, OneZone.BLOCKS);
    }

    private static long index(
            final Membership membership, final long[] matchBySlot, final int[] zoneBySlot, final OneZone oneZone) {
        final long storing = ~membership.witnessMask();
        final long incoming = half(membership.incomingMask() & storing, matchBySlot, zoneBySlot, oneZone);
        return membership.isJoint()
                ? Math.min(incoming, half(membership.outgoingMask() & storing, matchBySlot, zoneBySlot, oneZone))
                : incoming;
    }

    /**
     * Returns the highest index that is stored in two zones. To compute it, the method finds the zone with the highest index, and takes the
     * highest index among the other zones.
     */
    private static long half(
            final long voters, final long[] matchBySlot, final int[] zoneBySlot, final OneZone oneZone) {
        boolean lacksZone = false;
        long lowest = Long.MAX_VALUE;
        int bestZone = 0;
        long best = -1;
        long second = -1;
        for (long rest = voters; rest != 0; rest &= rest - 1) {
            final int slot = Long.numberOfTrailingZeros(rest);
            final int zone = zoneBySlot[slot];
            final long match = matchBySlot[slot];
            lowest = Math.min(lowest, match);
            if (zone == 0) {
                lacksZone = true;
                continue;
            }
            if (zone == bestZone) {
                best = Math.max(best, match);
            } else if (match > best) {
                second = best;
                best = match;
                bestZone = zone;
            } else {
                second = Math.max(second, match);
            }
        }
        if (second >= 0) {
            return second;
        }
        if (oneZone == OneZone.BLOCKS) {
            return 0;
        }
        return oneZone == OneZone.DOUBTS && lacksZone ? lowest : Long.MAX_VALUE;
    }
}
