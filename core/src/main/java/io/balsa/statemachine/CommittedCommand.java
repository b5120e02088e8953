package io.balsa.statemachine;

import org.agrona.DirectBuffer;

/**
 * A committed command, as passed to the state machine. Threading: the apply thread. Ownership: borrowed until {@link StateMachine#apply}
 * returns.
 */
public interface CommittedCommand {
    /** Returns the log index. It is higher for each later command. */
    long index();

    /** Returns the term in which the command was appended. */
    long term();

    /** Returns the id of the session that sent the command. */
    long sessionId();

    /**
     * Returns the user of the session. This is the common name in the certificate of the client that opened the session. The user is the same on
     * all nodes. It is empty if the client had no such name, or if the state machine does not support users; see
     * {@link StateMachine#usersSince}.
     */
    default String user() {
        return "";
    }

    /**
     * Returns the command version that is active at this position of the log. It is the same on all nodes; see
     * {@link StateMachine#commandVersion}.
     */
    default int version() {
        return 0;
    }

    /**
     * Returns the time at which the leader accepted the command, in milliseconds since 1970, UTC. It is the same on all nodes and never
     * decreases. It is 0 if the state machine is not a {@link TimedStateMachine}.
     */
    default long timeMs() {
        return 0;
    }

    /** Returns the buffer that contains the command. */
    DirectBuffer buffer();

    /** Returns the offset of the command in {@link #buffer()}. */
    int offset();

    /** Returns the length of the command in bytes. */
    int length();
}
