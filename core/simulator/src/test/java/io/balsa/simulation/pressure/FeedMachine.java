package io.balsa.simulation.pressure;

import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.Events;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import java.util.TreeSet;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Publishes numbered events. In place of its work, a command says how many. A negative number starts that many timers, with one event each. */
final class FeedMachine implements SessionStateMachine, TimedStateMachine {
    static final long SUBSCRIBES = Long.MAX_VALUE;
    /** Starts a timer that publishes {@link #TICKER_EVENTS} and starts again, in every millisecond. */
    static final long STARTS_TICKER = Long.MAX_VALUE - 1;

    static final int TICKER_EVENTS = 100;
    static final int EVENT_LENGTH = 40;

    private static final long TICKER_ID = -1;

    long publishedCount;

    private final TreeSet<Long> subscribers = new TreeSet<>();
    private final UnsafeBuffer event = new UnsafeBuffer(new byte[EVENT_LENGTH]);
    private Events events;
    private Timers timers;

    @Override
    public void useEvents(final Events newEvents) {
        events = newEvents;
    }

    @Override
    public void useTimers(final Timers newTimers) {
        timers = newTimers;
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        final long count = command.buffer().getLong(command.offset() + LoadedMember.WORK_OFFSET);
        if (count == SUBSCRIBES) {
            subscribers.add(command.sessionId());
        } else if (count == STARTS_TICKER) {
            timers.schedule(TICKER_ID, 0);
        } else {
            publish(count);
            for (long id = 0; id < -count; id++) {
                timers.schedule(id, command.timeMs() + 100);
            }
        }
    }

    @Override
    public void onTimer(final long timerId, final long expiryMs) {
        publish(timerId == TICKER_ID ? TICKER_EVENTS : 1);
        if (timerId == TICKER_ID) {
            timers.schedule(TICKER_ID, 0);
        }
    }

    private void publish(final long count) {
        for (long i = 0; i < count; i++) {
            event.putLong(0, ++publishedCount);
            subscribers.forEach(sessionId -> events.send(sessionId, event, 0, EVENT_LENGTH));
        }
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {}

    @Override
    public void onSessionOpened(final long sessionId) {}

    @Override
    public void onSessionClosed(final long sessionId, final SessionEnd reason) {
        subscribers.remove(sessionId);
    }

    @Override
    public void close() {}
}
