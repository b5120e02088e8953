package io.balsa.statemachine;

/**
 * A state machine that is notified when client sessions open and end. It can hold something for a client, such as a lock, and release it
 * when the session ends. To send events, override {@link #useEvents}.
 *
 * <p>{@link CommittedCommand#sessionId} is the session of a command. The state machine learns of a new session before the session's first
 * command. It learns of the end of a session after the session's last command. Like a command, each such notification happens at the same
 * log position on all nodes. The rules of {@link #apply} for determinism and exceptions also hold for the notifications. The session opens
 * or ends even if the method throws an exception.
 *
 * <p>Closing a client also closes its session. If the client's process or connection ends before the client is closed, the session remains
 * open. The client can then reconnect and continue the session. To release something after a time, use a {@link TimedStateMachine} as well.
 */
public interface SessionStateMachine extends StateMachine {
    /**
     * Returns the first command version in which this state machine tracks sessions. If an earlier build did not track them, return the new
     * {@link #commandVersion}. When that version becomes active, {@link #onSessionOpened} is called for each open session. The default is
     * 0, for a service that has always tracked them.
     */
    default int sessionsSince() {
        return 0;
    }

    /**
     * Called when a client has opened a session.
     *
     * @param sessionId id of the session; ids are never reused
     */
    void onSessionOpened(long sessionId);

    /** Called when a session has ended. No command of this session will be applied any more. */
    void onSessionClosed(long sessionId, SessionEnd reason);
}
