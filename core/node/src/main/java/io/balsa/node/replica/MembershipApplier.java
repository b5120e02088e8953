package io.balsa.node.replica;

import io.balsa.apply.MembershipHandler;
import io.balsa.codec.MembershipCodec;
import io.balsa.consensus.Raft;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChanger;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.replica.members.AdminRequests;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Applies membership entries in log order, so they take effect at the same index on all nodes.
 *
 * <p>Each change was checked before it was proposed. A change can still be invalid, for example if it comes from a leader that was
 * replaced. An invalid change has no effect on any node.
 *
 * <p>Threading: the consensus duty cycle, while it applies entries.
 */
final class MembershipApplier implements MembershipHandler {
    private record Target(Raft raft, AdminRequests adminRequests, Runnable onMembership) {}

    /** Null until the replica is built. No entry is applied before. */
    private @Nullable Target target;

    /** @param onMembership called after the core has received the membership that results from an entry */
    void connect(final Raft raft, final AdminRequests adminRequests, final Runnable onMembership) {
        target = new Target(raft, adminRequests, onMembership);
    }

    /** Returns the membership that results from the payload of an entry. */
    static Membership after(final Membership before, final DirectBuffer buffer, final int offset, final int length) {
        return MembershipChanger.applyIfAllowed(
                before,
                length == 0 ? MembershipChange.leaveJoint() : new MembershipCodec().decode(buffer, offset, length));
    }

    @Override
    public void onMembershipEntry(final long index, final DirectBuffer buffer, final int offset, final int length) {
        final Target to = Objects.requireNonNull(target);
        final Raft raft = to.raft;
        final Membership before = raft.membership();
        final Membership next = after(before, buffer, offset, length);
        raft.applyMembership(index, next);
        to.onMembership.run();
        final long joinId = MembershipCodec.joinId(buffer, offset, length);
        if (joinId != 0) {
            to.adminRequests.onJoined(
                    new MembershipCodec().decode(buffer, offset, length).nodeId(0), joinId);
        }
        to.adminRequests.onMembership(index, before, next);
        if (!next.equals(before)) {
            NodeEvents.membershipChanged(raft.status().config().nodeId(), index, next);
        }
    }
}
