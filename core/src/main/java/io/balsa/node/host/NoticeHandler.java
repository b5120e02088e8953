package io.balsa.node.host;

import io.balsa.log.shared.SharedLog;
import io.balsa.log.state.Origin;
import io.balsa.log.state.OriginMark;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.replica.peers.GroupNotices;
import io.balsa.node.replica.peers.Invitation;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** Connects the {@link GroupNotices} of other hosts with the groups of this one. Threading: the loop of each group. */
record NoticeHandler(Groups groups, Children children, NodeConfig config) implements GroupNotices.Handler {
    @Override
    public void onInvitation(final Invitation invitation) {
        final int groupId = invitation.groupId();
        if (!invitation.lineage().isEmpty()) {
            children.onInvitation(invitation);
        } else if (isOpenToOthers()
                && groups.find(groupId) == null
                && !groups.isChanging(groupId)
                && !hasRemoved(invitation)
                && groups.takesGroups()) {
            // The sender repeats the invitation if this fails.
            final CompletableFuture<Void> unused =
                    groups.rejoin(groupId, invitation.firstMembers().voters(), invitation.origin());
        }
    }

    /** The tombstone of a group says nothing about one that was restored in its place. One without a loss mark records no removal. */
    private boolean hasRemoved(final Invitation invitation) {
        final SharedLog log = groups.loopOf(invitation.groupId()).log();
        return log.isRemoved(invitation.groupId())
                && (log.lostIndexOf(invitation.groupId()) != 0
                        || log.originOf(invitation.groupId()) != invitation.origin())
                && !Origin.replaces(invitation.origin(), log.originOf(invitation.groupId()));
    }

    /** Without these settings, only the host's own process and its splits may add or remove a replica. */
    private boolean isOpenToOthers() {
        return !config.adminUsers().isEmpty() || config.isOn(NodeSetting.PLACEMENT);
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
            final CompletableFuture<Void> unused = groups.inTurn(groupId, () -> {
                final HostedGroup group = groups.find(groupId);
                if (group == null || !DeletionGuard.isDissolved(group, origin)) {
                    return CompletableFuture.completedFuture(null);
                }
                if (!isOpenToOthers()) {
                    // An empty replica without an origin may still join a later group with this id.
                    group.isDissolved = group.origin() != 0;
                    return CompletableFuture.completedFuture(null);
                }
                groups.loopOf(groupId).events().enter(groupId);
                NodeEvents.dissolved(config.nodeId());
                return groups.dissolveNow(groupId, origin);
            });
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
