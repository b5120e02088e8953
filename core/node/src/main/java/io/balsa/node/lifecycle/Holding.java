package io.balsa.node.lifecycle;

import io.balsa.consensus.membership.Membership;
import io.balsa.log.state.Origin;
import io.balsa.log.state.OriginMark;
import io.balsa.node.replica.peers.Descent;

/**
 * What one host has under a group id.
 *
 * @param mark the origin of the log of the replica or tombstone
 * @param lostIndex the loss mark of the replica or tombstone, 0 for none
 * @param firstMembers {@link Membership#NONE} without a replica
 */
public record Holding(GroupLife life, OriginMark mark, long lostIndex, Membership firstMembers) {
    /** How the group of a replica began. */
    enum Beginning {
        CREATED,
        SPLIT,
        RESTORED,
        /** The replica has joined, and waits for its state. */
        UNKNOWN
    }

    /** Returns the number of the origin, 0 if unknown. */
    public long origin() {
        return mark.origin().number();
    }

    Beginning beginning() {
        final Origin origin = mark.origin();
        if (!origin.isKnown()) {
            return lostIndex == 0 ? Beginning.CREATED : Beginning.UNKNOWN;
        }
        if (origin.index() == 1) {
            // A join stores this index if it knows only the number.
            return mark.isAwaited() ? Beginning.UNKNOWN : Beginning.CREATED;
        }
        return Descent.of(origin) == null ? Beginning.RESTORED : Beginning.SPLIT;
    }

    /** Returns whether the group certainly has the first members that its id began with. A restore chooses new ones. */
    boolean hasOwnMembers() {
        return beginning() == Beginning.CREATED || beginning() == Beginning.SPLIT;
    }
}
