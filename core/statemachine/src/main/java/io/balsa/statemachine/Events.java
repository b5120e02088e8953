package io.balsa.statemachine;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends messages from the state machine to clients. The events of a session are numbered from 1, and its client receives them in this order.
 *
 * <p>Every node keeps the events that a client has not received, so the client also gets them after a new connection or a change of leader.
 * While a client is far behind, commands and timers wait for it. If it takes no event for two seconds, its oldest events may be discarded.
 * It is then told which events it has missed. The events of all sessions take at most {@code session.reply.bytes}. Equal bytes that are sent
 * to several sessions in a row are stored once.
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
