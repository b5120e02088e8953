package io.balsa.client;

import org.agrona.DirectBuffer;

/**
 * Receives the messages for clients that the duty cycle has put on the {@link EgressRing}.
 *
 * <p>Threading: the gateway's thread. Ownership: buffers are borrowed until the method returns.
 */
public interface EgressHandler {
    /**
     * A command ended. The result goes to the connection that serves the session.
     *
     * @param status code of a {@link ResponseStatus}
     */
    void onCommandReply(long sessionId, long sequence, int status, DirectBuffer buffer, int offset, int length);

    /**
     * A command was rejected before it was appended. The result goes to the connection that sent it.
     *
     * @param status code of a {@link ResponseStatus}
     */
    void onCommandRefusal(long connectionId, long sessionId, long sequence, int status);

    /**
     * A session is open.
     *
     * @param gatewayId the gateway that received the request; may be a different one
     * @param window maximum number of commands that the session may have unanswered
     */
    void onSessionOpened(long gatewayId, long connectionId, long correlationId, long sessionId, int window);

    /**
     * A query was answered, a session was closed, or a request for a session was rejected.
     *
     * @param status code of a {@link ResponseStatus}
     */
    void onReply(long connectionId, long correlationId, int status, DirectBuffer buffer, int offset, int length);

    /**
     * The leader has changed since the last call.
     *
     * @param leaderId id of the leader, 0 if unknown
     * @param self whether this node is the leader; true even if it lost its leadership and regained it since the last call
     */
    void onLeaderChanged(int leaderId, boolean self);
}
