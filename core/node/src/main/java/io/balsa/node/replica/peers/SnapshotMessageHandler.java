package io.balsa.node.replica.peers;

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
     * @param leastIndex the follower may use any other snapshot that includes this index. The value is at least 1, and at most the index of
     *     the offered snapshot
     */
    void onSnapshotOffer(int from, long term, SnapshotId id, long leastIndex);

    /**
     * Called for an offer from a leader that this node must not follow at the moment. The offer still needs an answer. Without one, the
     * leader keeps waiting, even if this node follows that leader later.
     */
    default void onIgnoredOffer(final int from, final long term, final SnapshotId id) {
        // Does nothing by default. Only nodes whose logs have an origin (a random id) ever ignore an offer.
    }

    /**
     * Called when a node requests parts of a snapshot.
     *
     * @param fromPart zero-based number of the first part to send
     * @param partCount maximum number of parts to send, at least 1
     */
    void onSnapshotPull(int from, SnapshotId id, int fromPart, int partCount);

    /** Called when a part has arrived. Its bytes are not checked yet. */
    void onSnapshotPart(int from, SnapshotId id, int number, DirectBuffer buffer, int offset, int length);

    /** Called when some bytes of a part have arrived. On a slow network, the rest may take seconds. */
    default void onSnapshotPartArriving(final int from) {
        // Does nothing by default. Override it to distinguish a slow sender from one that has stopped.
    }

    /**
     * Called when the sender does not have the requested snapshot.
     *
     * @param newest the newest snapshot that it has; index 0 if it has none
     */
    void onSnapshotGone(int from, SnapshotId newest);

    /** Called when a follower reports whether the transfer of an offered snapshot succeeded. */
    void onSnapshotEnded(int from, long term, long index, boolean succeeded);

    /** Called when the connection to a member has ended. Messages that were being sent may be lost. */
    void onPeerDisconnected(int peerId);
}
