package io.balsa.node.groups;

import io.balsa.log.shared.SharedLog;
import io.balsa.log.state.Origin;
import io.balsa.log.state.OriginMark;
import io.balsa.node.replica.peers.GroupNotices;
import io.balsa.node.replica.peers.Invitation;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** Connects the {@link GroupNotices} of other hosts with the groups of this one. Threading: the loop of each group. */
record NoticeHandler(Groups groups, Children children) implements GroupNotices.Handler {
    @Override
    public void onInvitation(final Invitation invitation) {

        if (!invitation.lineage().isEmpty()) {
            children.onInvitation(invitation);
        } else {
            groups.lives().onInvitation(invitation.groupId(), invitation.firstMembers(), invitation.origin());
        }
    }

    @Override
    public void callFellow(final int hostId, final Invitation invitation) {
        groups.lives().callFellow(hostId, invitation.groupId(), invitation.firstMembers());
    }

    @Override
    public CompletableFuture<Invitation> withLineage(final Invitation invitation) {
        return invitation.lineage().isEmpty()
                ? CompletableFuture.completedFuture(invitation)
                : children.withLineage(invitation);
    }

    @Override
    public int[] failedIds(final int loop) {
        return groups.all()
                .filter(group -> group.failure() != null && groups.loopNumberOf(group.id) == loop)
                .mapToInt(group -> group.id)
                .toArray();
    }

    @Override
    public boolean isListed(final int groupId) {
        return groups.find(groupId) != null;
    }

    @Override
    public void onDissolved(final int groupId, final long origin) {
        if (groupId >= 0 && (groups.find(groupId) != null || groups.isChanging(groupId))) {
            final CompletableFuture<Void> unused = groups.lives().onEnded(groupId, origin);
        }
    }

    @Override
    public Origin committedOrigin(final int groupId) {
        final OriginMark mark = groups.loopOf(groupId).log().originMarkOf(groupId);
        return mark.isAwaited() ? Origin.NONE : mark.origin();
    }

    /** A restore that has failed on its first host leaves a replica without entries, and the old group must go on. */
    @Override
    public Origin restoredOrigin(final int groupId) {
        final SharedLog log = groups.loopOf(groupId).log();
        final Origin origin = log.isRemoved(groupId) ? committedOrigin(groupId) : Origin.NONE;
        if (!origin.isRestoredGroup() || log.lostIndexOf(groupId) == origin.index()) {
            return Origin.NONE;
        }
        // A split may reuse the id of a dissolved group, and the time of the restore would stop that child.
        return log.isDissolved(groupId) ? new Origin(origin.number(), origin.index(), 1) : origin;
    }

    @Override
    public OptionalLong dissolvedOrigin(final int groupId) {
        final SharedLog log = groups.loopOf(groupId).log();
        return log.isDissolved(groupId) ? OptionalLong.of(log.originOf(groupId)) : OptionalLong.empty();
    }
}
