package io.balsa.network;

import io.balsa.codec.sbe.peer.AppendRequestDecoder;
import io.balsa.codec.sbe.peer.HeartbeatDecoder;
import io.balsa.codec.sbe.peer.SnapshotOfferDecoder;
import io.balsa.codec.sbe.peer.SnapshotPartDecoder;
import io.balsa.consensus.RaftInput;

/**
 * Tells the core that its leader is alive while heartbeats wait behind long messages.
 *
 * <p>Only a leader sends append requests, so their bytes always show that it is alive. Parts of snapshots also come from other members,
 * such as a former leader. So after each append or heartbeat of the leader, only a few parts count as a sign that it is alive. Otherwise,
 * the node would not start an election until it has the whole snapshot.
 *
 * <p>Threading: the transport's thread. Allocates nothing.
 */
final class LeaderSigns {
    /**
     * Maximum number of parts that count. It is higher than the number that a node requests at a time. So even on a slow network, a
     * heartbeat arrives before this limit is reached.
     */
    static final int MOST_PARTS = 12;

    private final RaftInput raft;
    private int leaderId;
    private int partsLeft;

    LeaderSigns(final RaftInput raft) {
        this.raft = raft;
    }

    /** Handles the first bytes of a message, or more of them. */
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
