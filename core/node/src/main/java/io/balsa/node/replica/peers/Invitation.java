package io.balsa.node.replica.peers;

import io.balsa.codec.sbe.peer.InvitationEncoder;
import io.balsa.consensus.membership.Membership;
import java.util.List;
import java.util.stream.Stream;

/**
 * Asks a member to create an empty replica. So a group reaches the members that have missed its creation or its split, or have lost their disks.
 *
 * @param origin number of the origin of the group's log
 * @param lineage the split that has created the group, then the one that has created its parent, and so on. The receiver may have missed
 *     several of them. Empty for a group without a parent
 * @param isFromLeader false if the sender may be an outdated replica of a group that no longer exists
 */
public record Invitation(
        int groupId, long origin, List<Descent> lineage, Membership firstMembers, boolean isFromLeader) {
    public static final int MAX_LINEAGE = InvitationEncoder.parentIdsLength();

    public Descent descent() {
        return lineage.get(0);
    }

    public Invitation withEarlier(final Descent earlier) {
        return new Invitation(
                groupId,
                origin,
                Stream.concat(lineage.stream(), Stream.of(earlier)).toList(),
                firstMembers,
                isFromLeader);
    }
}
