package io.balsa.etcd.call;

/** Ends a call with a status. */
public final class StatusException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient Status status;

    StatusException(final Status status) {
        super(status.code() + (status.description() == null ? "" : ": " + status.description()), status.cause());
        this.status = status;
    }

    /** Returns the status for the client. */
    public Status status() {
        return status;
    }
}
