package io.balsa.statemachine;

/** Why a client session has ended. */
public enum SessionEnd {
    /** The client has closed it. */
    CLOSED,
    /**
     * The cluster has closed it, because there were too many sessions or too many stored replies, and this session was the least recently used one.
     * Its client may still be running, and then opens a new session.
     */
    EVICTED
}
