package io.balsa.gateway.ring;

import org.agrona.DirectBuffer;

/**
 * Receives messages from the {@link EgressRing}. The duty cycle puts these messages on the ring, and they are addressed to clients.
 *
 * <p>Threading: the gateway's thread. Ownership: buffers are borrowed until the method returns.
 */
public interface EgressHandler {
    /** Names the group that the next call is about. A {@code RaftNode} has only group 0. */
    default void onGroup(final int groupId) {}

    /**
     * Receives the result of a command. The result goes to the connection that serves the session.
     *
     * @param status code of a {@code ResponseStatus}
     */
    void onCommandReply(long sessionId, long sequence, int status, DirectBuffer buffer, int offset, int length);

    /**
     * Receives the rejection of a command that was not appended. The rejection goes to the connection that sent the command.
     *
     * <p>With {@code ResponseStatus.WINDOW_EXCEEDED}, the leader has no room for more replies to this client. The client may send the command
     * again when all its earlier commands are answered. Until then, the leader also rejects its later commands.
     *
     * @param status code of a {@code ResponseStatus}
     */
    void onCommandRefusal(long connectionId, long sessionId, long sequence, int status);

    /**
     * Called when a session was opened.
     *
     * @param gatewayId the gateway that received the request; may be the gateway of another node
     * @param window maximum number of unanswered commands in the session
     */
    void onSessionOpened(long gatewayId, long connectionId, long correlationId, long sessionId, int window);

    /**
     * Receives any other answer, for example to a query or to a request to close a session.
     *
     * @param status code of a {@code ResponseStatus}
     */
    void onReply(long connectionId, long correlationId, int status, DirectBuffer buffer, int offset, int length);

    /**
     * Called several times a second while the state machine is working through requests that have waited for long.
     *
     * @hidden only the node uses it
     */
    default void onBacklog() {}

    /**
     * Called when the leader has changed. Also called if this node has lost and regained its leadership since the last call.
     *
     * @param leaderId id of the leader, 0 if unknown
     * @param self whether this node is the leader now
     */
    void onLeaderChanged(int leaderId, boolean self);
}
