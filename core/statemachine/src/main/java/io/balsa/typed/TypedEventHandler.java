package io.balsa.typed;

import io.balsa.client.EventHandler;
import org.agrona.DirectBuffer;

/**
 * An {@link EventHandler} that receives objects. The state machine sends them with {@code events.send(sessionId, codec.encode(event))}.
 *
 * @param <E> events
 */
public interface TypedEventHandler<E> extends EventHandler {
    /** Returns the codec with which the state machine encodes its events. */
    Codec<E> eventCodec();

    /** Receives an event of the current session. The first event has number 1. */
    void onEvent(long number, E event);

    @Override
    default void onEvent(final long number, final DirectBuffer buffer, final int offset, final int length) {
        onEvent(number, eventCodec().decodeFrom(buffer, offset, length));
    }
}
