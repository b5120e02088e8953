package io.balsa.statemachine;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends messages from the state machine to clients. The events of a session are numbered from 1, and its client receives them in this order.
 *
 * <p>Events are part of the replicated state, so a client also receives them after a new connection or a change of leader. Each session keeps
 * its newest events. The memory for the events of one session is {@code session.reply.bytes} divided by {@code session.max}. It is at least
 * {@value #MAX_LENGTH} bytes and at most 1 MiB. If a client is too slow, its oldest events are discarded. The client is then told which events
 * it has missed.
 *
 * <p>Threading: the apply thread. The state machine may send events only while it handles a command, an expired timer, or the start or end of a
 * session.
 */
public interface Events {
    /** Maximum length of an event in bytes. */
    int MAX_LENGTH = 32 << 10;
    /** Result of {@link #send} if there is no such session. */
    long NO_SESSION = 0;

    /**
     * Sends an event to the client of a session. Never waits.
     *
     * <p>If the session has ended, the event is not sent and the result is {@link #NO_SESSION}. The result is also {@link #NO_SESSION}
     * until the command version {@link SessionStateMachine#sessionsSince} is active.
     *
     * @param buffer contains the event; borrowed for the call
     * @return the number of the event
     * @throws IllegalArgumentException if the event is longer than {@link #MAX_LENGTH}
     * @throws IndexOutOfBoundsException if the event is not inside its buffer
     */
    long send(long sessionId, DirectBuffer buffer, int offset, int length);

    /** Sends a whole array as an event, for example the result of a codec. */
    default long send(final long sessionId, final byte[] event) {
        return send(sessionId, new UnsafeBuffer(event), 0, event.length);
    }
}
