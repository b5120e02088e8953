package io.balsa.network;

import io.balsa.snapshot.SnapshotId;
import org.agrona.DirectBuffer;

/**
 * Receives the decoded and checked messages about snapshots. The leader offers a snapshot. The follower requests the
 * snapshot's parts from any node that has the file, and then tells the leader whether this succeeded (paper, section
 * 7).
 *
 * <p>Threading: the transport's thread. Ownership: buffers are borrowed for the call. {@code from} is the node that sent the message.
 */
public interface SnapshotMessageHandler {
    /**
     * Called when the leader of a term offers a snapshot.
     *
     * @param leastIndex the follower may use any other snapshot that includes this index; from 1 to the index of the offered snapshot
     */
    void onSnapshotOffer(int from, long term, SnapshotId id, long leastIndex);

    /**
     * Called for an offer from a leader that this node must not follow at the moment. The offer still needs an answer. Without one, the
     * leader keeps waiting, even if this node follows that leader later.
     */
    default void onIgnoredOffer(final int from, final long term, final SnapshotId id) {
        // Optional: offers are ignored only in a group whose logs have an origin (a random id).
    }

    /**
     * Called when a node requests parts of a snapshot.
     *
     * @param fromPart number of the first part, from 0
     * @param partCount maximum number of parts to send, at least 1
     */
    void onSnapshotPull(int from, SnapshotId id, int fromPart, int partCount);

    /** Called when a part has arrived. Its bytes are not checked yet. */
    void onSnapshotPart(int from, SnapshotId id, int number, DirectBuffer buffer, int offset, int length);

    /** Called when some bytes of a part have arrived. On a slow network, the rest may take seconds. */
    default void onSnapshotPartArriving(final int from) {
        // Optional: only needed to distinguish a node that is sending from a silent one.
    }

    /**
     * Called when the sender does not have the requested snapshot.
     *
     * @param newest the newest snapshot that it has; index 0 if it has none
     */
    void onSnapshotGone(int from, SnapshotId newest);

    /** Called when the sender reports that its snapshot transfer has ended. This node may be the leader that offered the snapshot. */
    void onSnapshotEnded(int from, long term, long index, boolean succeeded);

    /** Called when the connection to a member has ended. Messages that were being sent may be lost. */
    void onPeerDisconnected(int peerId);
}
