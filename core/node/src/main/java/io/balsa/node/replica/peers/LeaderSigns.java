package io.balsa.node.replica.peers;

import io.balsa.codec.sbe.peer.AppendRequestDecoder;
import io.balsa.codec.sbe.peer.HeartbeatDecoder;
import io.balsa.codec.sbe.peer.SnapshotOfferDecoder;
import io.balsa.codec.sbe.peer.SnapshotPartDecoder;
import io.balsa.consensus.Raft;

/**
 * Tells the core that its leader is alive, even if long messages delay the heartbeats.
 *
 * <p>Only a leader sends append requests, so any bytes of an append request show that the leader is alive. A part of a snapshot does not
 * prove this, because its sender may no longer be the leader. So after each append or heartbeat from the leader, only the next few parts
 * count as a sign that the leader is alive. If all parts counted, the node could not start an election until it had the whole snapshot.
 *
 * <p>Threading: the transport's thread. Allocates nothing.
 */
final class LeaderSigns {
    /**
     * Maximum number of snapshot parts that count as a sign that the leader is alive, after each heartbeat, append or snapshot offer. It is
     * higher than the number of parts that a node requests at a time. So even on a slow network, a heartbeat arrives before this limit is
     * reached.
     */
    static final int MOST_PARTS = 12;

    private final Raft raft;
    private int leaderId;
    private int partsLeft;

    LeaderSigns(final Raft raft) {
        this.raft = raft;
    }

    /** Called whenever some bytes of an incomplete message have arrived. */
    void onArriving(final int from, final int templateId) {
        if (templateId == AppendRequestDecoder.TEMPLATE_ID || isPartOfLeader(from, templateId)) {
            raft.onPartReceived(from);
        }
    }

    /** Handles a complete message. */
    void onMessage(final int from, final int templateId) {
        if (templateId == AppendRequestDecoder.TEMPLATE_ID
                || templateId == HeartbeatDecoder.TEMPLATE_ID
                || templateId == SnapshotOfferDecoder.TEMPLATE_ID) {
            leaderId = from;
            partsLeft = MOST_PARTS;
        } else if (isPartOfLeader(from, templateId)) {
            partsLeft--;
            raft.onPartReceived(from);
        }
    }

    private boolean isPartOfLeader(final int from, final int templateId) {
        return templateId == SnapshotPartDecoder.TEMPLATE_ID && from == leaderId && partsLeft > 0;
    }
}
