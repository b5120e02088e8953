package io.balsa.node.replica.peers;

/**
 * Receives how many exceptions the state machines of other members have thrown.
 *
 * <p>Threading: the transport's thread.
 */
public interface ExceptionCountHandler {
    /** Called when a connection to a peer is ready. */
    void onPeerConnected(int peerId);

    /**
     * Receives the count of a peer for a range of entries, including both ends.
     *
     * @param isQuestion true if the peer asks for the count of this node; false if it answers
     * @param count number of exceptions, -1 if the peer does not know it
     */
    void onExceptionCount(int from, boolean isQuestion, long firstIndex, long lastIndex, long count);
}
