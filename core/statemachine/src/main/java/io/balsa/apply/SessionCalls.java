package io.balsa.apply;

import io.balsa.apply.call.MachineCalls;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.statemachine.StateMachine;
import org.jspecify.annotations.Nullable;

/**
 * Reports the client sessions to a {@link SessionStateMachine}. Does nothing for other state machines.
 *
 * <p>Threading: the apply thread.
 */
final class SessionCalls implements SessionTable.Listener {
    private final @Nullable SessionStateMachine machine;
    private final int since;
    private final MachineCalls calls;
    private final CommandVersion version;
    private final SessionEvents events;
    private boolean hasCalled;

    SessionCalls(
            final StateMachine stateMachine,
            final MachineCalls calls,
            final CommandVersion version,
            final SessionEvents events) {
        machine = stateMachine instanceof SessionStateMachine aware ? aware : null;
        since = machine == null ? 0 : machine.sessionsSince();
        this.calls = calls;
        this.version = version;
        this.events = events;
        onRestored();
        if (machine != null) {
            machine.useEvents(events);
        }
    }

    @Override
    public void onOpened(final long sessionId) {
        call(sessionId, null);
    }

    @Override
    public void onEnded(final long sessionId, final SessionEnd reason) {
        events.end(sessionId);
        call(sessionId, reason);
    }

    /**
     * Called after the command version has increased. If this change enables session tracking in the state machine, this method reports all
     * open sessions to the state machine.
     */
    void onVersion(final int previousVersion, final SessionTable sessions) {
        if (previousVersion < since && version.inForce() >= since) {
            events.activate(true);
            sessions.forEach((session, replies) -> onOpened(session.id()));
        }
    }

    /** Called after a snapshot was loaded, which also sets the command version. */
    void onRestored() {
        events.activate(machine != null && version.inForce() >= since);
    }

    /** Returns whether the state machine was called since the previous call of this method. */
    boolean takeCalled() {
        final boolean result = hasCalled;
        hasCalled = false;
        return result;
    }

    private void call(final long sessionId, final @Nullable SessionEnd end) {
        if (machine != null && version.inForce() >= since) {
            hasCalled = true;
            calls.session(machine, sessionId, end);
        }
    }
}
