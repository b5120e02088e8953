package io.balsa.testkit;

import io.balsa.statemachine.Events;
import io.balsa.statemachine.StateHash;
import org.agrona.DirectBuffer;

/** Sends the events of a service, and computes a hash of them. The hash is used to compare the replicas. */
final class SentEvents implements Events {
    private Events events = (sessionId, buffer, offset, length) -> NO_SESSION;
    private long hash;

    /** Sets where the events go. */
    void connect(final Events newEvents) {
        events = newEvents;
    }

    @Override
    public long send(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
        final long number = events.send(sessionId, buffer, offset, length);
        if (number != NO_SESSION) {
            hash = StateHash.mix(StateHash.mix(hash, sessionId), buffer, offset, length);
        }
        return number;
    }

    /** Returns a hash of all events since the last {@link #restart}. The hash starts from the value that was passed to that method. */
    long hash() {
        return hash;
    }

    /** Sets the hash to an initial value. Pass 0 if no event was sent so far. */
    void restart(final long newHash) {
        hash = newHash;
    }
}
