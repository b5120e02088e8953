package io.balsa.apply;

/** The decision of the session table about a committed command. It depends only on the log, so it is the same on all replicas. */
public enum Admission {
    /** New command: apply it, then call {@link SessionTable#complete} with its response. */
    APPLY,
    /** Already applied; the reply is stored, see {@link SessionTable#repeatReply}. */
    DUPLICATE,
    /** Not applied, because the session is unknown: it was closed, evicted or never opened. */
    SESSION_UNKNOWN,
    /** Already applied, and the client has acknowledged the reply. Not applied again. */
    REPLY_EVICTED,
    /**
     * Not applied, because the sequence number is too far ahead of the last one that the client has acknowledged (beyond the session's
     * window).
     */
    WINDOW_EXCEEDED
}
