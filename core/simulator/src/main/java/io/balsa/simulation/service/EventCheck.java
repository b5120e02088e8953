package io.balsa.simulation.service;

import static io.balsa.simulation.SimViolation.require;

import io.balsa.client.EventHandler;
import org.agrona.DirectBuffer;

/**
 * Receives the events of {@link SessionMachine} on a client. They must arrive in order and once, and the client must learn which ones it has
 * missed.
 */
public final class EventCheck implements EventHandler {
    static final String PROPERTY = "events arrive once and in order";

    private final boolean sendsEach;
    private long lastNumber;
    private long lastIndex;
    /** Number of commands in the session that were applied, and so have sent an event. */
    private long appliedCount;

    /** @param sendsEach whether each command sends an event, from the first one on */
    public EventCheck(final boolean sendsEach) {
        this.sendsEach = sendsEach;
    }

    /** The client got the reply to a command that was applied. */
    public void onApplied() {
        appliedCount++;
    }

    /** Returns whether the client has received or missed the events of all commands that it knows to be applied. */
    public boolean isComplete() {
        return !sendsEach || lastNumber >= appliedCount;
    }

    @Override
    public void onEvent(final long number, final DirectBuffer buffer, final int offset, final int length) {
        follow(number);
        lastNumber = number;
        final long index = buffer.getLong(offset);
        require(
                index > lastIndex && length == SessionMachine.eventLength(index),
                PROPERTY,
                "another event than the expected one: number=%d, index=%d, length=%d, lastIndex=%d",
                number,
                index,
                length,
                lastIndex);
        lastIndex = index;
    }

    @Override
    public void onEventsMissed(final long firstNumber, final long untilNumber) {
        follow(firstNumber);
        lastNumber = untilNumber;
    }

    @Override
    public void onSessionLost() {
        lastNumber = 0;
        appliedCount = 0;
    }

    private void follow(final long number) {
        require(number == lastNumber + 1, PROPERTY, "number=%d, lastNumber=%d", number, lastNumber);
    }
}
