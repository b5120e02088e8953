package io.balsa.network;

import io.balsa.codec.sbe.peer.AppendRequestDecoder;
import io.balsa.codec.sbe.peer.HeartbeatDecoder;
import io.balsa.codec.sbe.peer.SnapshotOfferDecoder;
import io.balsa.codec.sbe.peer.SnapshotPartDecoder;
import io.balsa.consensus.RaftInput;

/**
 * Tells the core that its leader is alive while heartbeats wait behind long messages.
 *
 * <p>Only a leader sends append requests, so their bytes always count. Parts of snapshots also come from other members, such as a former leader.
 * So only a few parts count after each message that only a leader sends. Otherwise, the node would elect no other leader until it has the whole
 * snapshot.
 *
 * <p>Threading: the transport's thread. Allocates nothing.
 */
final class LeaderSigns {
    /** More parts than a node requests at a time. So on a slow network, a leader never sends that many between two heartbeats. */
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
