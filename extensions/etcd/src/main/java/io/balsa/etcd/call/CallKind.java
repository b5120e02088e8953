package io.balsa.etcd.call;

/** Whether a call has one or many requests, and one or many answers. */
public enum CallKind {
    UNARY,
    SERVER_STREAM,
    BIDI_STREAM;

    /** Returns whether a call has exactly one request. */
    public boolean clientSendsOneMessage() {
        return this != BIDI_STREAM;
    }
}
