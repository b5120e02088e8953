package io.balsa.client;

import org.agrona.DirectBuffer;

/**
 * Receives the events that the state machine sends to this client. Events arrive in order, and each event arrives at most once. The client
 * continues to receive them after a new connection or a change of leader. If the handler is far behind, the commands of all clients of its
 * group wait for it. So the handler must not wait for a command, even of another client.
 *
 * <p>Threading: {@link PipelinedClient} calls the handler in {@code poll}, and {@link BalsaClient} calls it on its own thread. The client
 * receives no replies until the method has returned. Ownership: buffers are borrowed until the method returns.
 *
 * <p>Errors: a {@link BalsaClient} logs what the handler throws, and continues. If {@link #onEvent} has thrown, it also reports that event to
 * {@link #onEventsMissed}. A {@link PipelinedClient} passes the exception to the caller of {@code poll}.
 */
public interface EventHandler {
    /**
     * Receives an event of the current session.
     *
     * @param number number of the event in the session; the first event has number 1
     */
    void onEvent(long number, DirectBuffer buffer, int offset, int length);

    /**
     * Called when some events of the current session are lost. This client may have taken no event for seconds. Or the events are larger
     * than the node's setting {@code max.response.bytes}, or a burst was larger than {@code session.reply.bytes}.
     *
     * @param firstNumber number of the first lost event
     * @param lastNumber number of the last lost event
     */
    void onEventsMissed(long firstNumber, long lastNumber);

    /**
     * Called when the cluster has evicted the session, for example because too many sessions were open. Events of this session may be lost.
     * The next command opens a new session, whose events are numbered from 1 again. Until then, the client receives no events.
     */
    void onSessionLost();
}
