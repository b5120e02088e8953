package io.balsa.testkit;

import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.Events;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.typed.Codec;
import java.util.Objects;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Counts names, including the ends of sessions, and sends each new count to the client. Tests plant mistakes in {@link #event}. */
class Listening extends Counters implements SessionStateMachine {
    private @Nullable Events events;

    /** Returns the event for a command. */
    String event(final String name, final long count) {
        return name + count;
    }

    @Override
    public void useEvents(final Events newEvents) {
        events = newEvents;
    }

    @Override
    public void onSessionOpened(final long sessionId) {
        counts.put("session " + sessionId, 0L);
    }

    @Override
    public void onSessionClosed(final long sessionId, final SessionEnd reason) {
        counts.remove("session " + sessionId);
        counts.merge(reason.name(), 1L, Long::sum);
    }

    @Override
    public Long apply(final String name, final CommittedCommand entry) {
        final long count = super.apply(name, entry);
        counts.merge("session " + entry.sessionId(), 1L, Long::sum);
        final UnsafeBuffer event = new UnsafeBuffer(Codec.STRING.encode(event(name, count)));
        Objects.requireNonNull(events).send(entry.sessionId(), event, 0, event.capacity());
        return count;
    }
}
