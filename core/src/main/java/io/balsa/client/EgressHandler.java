package io.balsa.client;

import org.agrona.DirectBuffer;

/**
 * Receives the messages for clients that the duty cycle has put on the {@link EgressRing}.
 *
 * <p>Threading: the gateway's thread. Ownership: buffers are borrowed until the method returns.
 */
public interface EgressHandler {
    /**
     * Receives the result of a command. The result goes to the connection that serves the session.
     *
     * @param status code of a {@link ResponseStatus}
     */
    void onCommandReply(long sessionId, long sequence, int status, DirectBuffer buffer, int offset, int length);

    /**
     * Receives the rejection of a command that was not appended. The rejection goes to the connection that sent it.
     *
     * @param status code of a {@link ResponseStatus}
     */
    void onCommandRefusal(long connectionId, long sessionId, long sequence, int status);

    /**
     * Called when a session was opened.
     *
     * @param gatewayId the gateway that received the request; may be the gateway of another node
     * @param window maximum number of commands that the session may have unanswered
     */
    void onSessionOpened(long gatewayId, long connectionId, long correlationId, long sessionId, int window);

    /**
     * Receives any other answer, for example to a query or to a request to close a session.
     *
     * @param status code of a {@link ResponseStatus}
     */
    void onReply(long connectionId, long correlationId, int status, DirectBuffer buffer, int offset, int length);

    /**
     * Called when the leader has changed. Also called if this node has lost and regained its leadership since the last call.
     *
     * @param leaderId id of the leader, 0 if unknown
     * @param self whether this node is the leader now
     */
    void onLeaderChanged(int leaderId, boolean self);
}
