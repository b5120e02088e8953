package io.balsa.statemachine;

/** Why a client session has ended. */
public enum SessionEnd {
    /** The client has closed the session. */
    CLOSED,
    /**
     * The cluster has closed the session, because there were too many sessions or too many stored replies. The cluster chooses a session
     * whose client is not connected, or else the least recently used one. If the client is still running, it opens a new session.
     */
    EVICTED
}
