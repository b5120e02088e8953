package io.balsa.network;

import org.agrona.DirectBuffer;

/**
 * Receives the messages of a {@link Transport}.
 *
 * <p>Threading: called on the transport's thread. Ownership: buffers are borrowed.
 */
public interface FrameHandler {
    /**
     * Handles a complete message. The length of the message has been checked, but not its content.
     *
     * @param offset start of the {@link io.balsa.codec.WireFrame} header
     * @param length length of the whole message, including the header
     * @return false if the message is damaged or invalid; the connection is then closed
     */
    boolean onFrame(int fromPeerId, DirectBuffer buffer, int offset, int length);

    /**
     * Called when a part of a message has arrived and the rest is still missing. A long message may take longer than an
     * election timeout to arrive.
     *
     * @param templateId type of the message
     */
    default void onPartReceived(final int fromPeerId, final int templateId) {
        // Override this method only to distinguish a peer that is still sending from a silent peer.
    }

    /** Like {@link #onPartReceived(int, int)}, with the group of the message; -1 if its id has not arrived yet. */
    default void onPartReceived(final int fromPeerId, final int templateId, final int groupId) {
        onPartReceived(fromPeerId, templateId);
    }

    /**
     * Called when a node of this cluster reports its address while it has no connection to this node, see
     * {@link Transport#introduce}.
     *
     * @return false if the text is not an address
     */
    default boolean onIntroduction(final Announcement announcement) {
        return true;
    }

    /** Called when a connection to a peer is ready for messages. */
    void onPeerConnected(int peerId);

    /** Called when the connection to a peer has ended. Messages that were being sent may be lost. */
    void onPeerDisconnected(int peerId);

    /**
     * Called at most once after {@link #onPeerDisconnected}, if the peer's machine refuses a new connection. The peer's process has probably
     * ended, but a firewall may pretend that.
     */
    default void onPeerDown(final int peerId) {
        // Optional: without it, only timeouts replace a leader.
    }
}
