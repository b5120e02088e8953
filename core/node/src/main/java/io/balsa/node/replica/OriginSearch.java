package io.balsa.node.replica;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.codec.TermStart;
import io.balsa.consensus.Raft;
import io.balsa.consensus.membership.Membership;
import io.balsa.log.LogStore;
import io.balsa.log.directory.LogOrigin;
import io.balsa.log.state.Origin;
import io.balsa.node.replica.peers.PeerOrigins;
import io.balsa.node.replica.turn.Part;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Finds the origin of the log: the random number in its first entry that identifies the log. That entry may be unavailable on this node,
 * because a snapshot replaced it, or an older release deleted it. If the leader had no disk space for the origin at the start of its term,
 * this class writes the origin later.
 *
 * <p>A follower gets the origin from its leader, and a leader gets it from any member. If all members report that they know no origin, the
 * cluster was created by a release without origins. The leader then writes a new origin.
 *
 * <p>The restore of an older release stores the number of the backup as a committed origin. A node with the same backup adopts it.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class OriginSearch implements Part {
    private final int nodeId;
    private final Raft raft;
    private final LogStore log;
    private final LogOrigin own;
    private final PeerOrigins peers;

    OriginSearch(final int nodeId, final Raft raft, final LogStore log, final LogOrigin own, final PeerOrigins peers) {
        this.nodeId = nodeId;
        this.raft = raft;
        this.log = log;
        this.own = own;
        this.peers = peers;
    }

    /** Looks for the origin if it is not known yet. A new leader first writes the start of its term, which may bring one. */
    @Override
    public int beforeDrain(final long nowNs) {
        if (own.get().isKnown()) {
            return 0;
        }
        if (raft.isLeader() || own.pendingNumber() != 0) {
            askAll();
        } else {
            isFoundAt(raft.leaderId());
        }
        return 0;
    }

    /** Sends a changed origin, even if no other message follows. */
    @Override
    public int afterApply() {
        peers.tellAll();
        return 0;
    }

    private void askAll() {
        final Membership members = raft.membership();
        boolean needsNewOrigin = raft.isLeader();
        for (int slot = 0; slot < members.memberCount(); slot++) {
            final int memberId = members.memberAt(slot);
            if (memberId != nodeId) {
                if (isFoundAt(memberId)) {
                    return;
                }
                needsNewOrigin &= own.pendingNumber() != 0 || raft.origins().knowsNoOrigin(memberId);
            }
        }
        if (needsNewOrigin && log.canTake(EntryFrame.alignedLength(TermStart.LENGTH))) {
            begin();
        }
    }

    private boolean isFoundAt(final int memberId) {
        final Origin origin = peers.committedOriginOf(memberId);
        final boolean isOwn =
                origin.isKnown() && (origin.index() <= own.unseenIndex() || origin.number() == own.pendingNumber());
        if (isOwn) {
            own.settle(origin);
        }
        return isOwn;
    }

    private void begin() {
        final long index = raft.propose(1);
        if (index > 0) {
            final UnsafeBuffer payload = new UnsafeBuffer(new byte[TermStart.LENGTH]);
            log.append(index, raft.term(), EntryType.NO_OP, payload, 0, own.begin(index, raft.term(), payload));
        }
    }
}
