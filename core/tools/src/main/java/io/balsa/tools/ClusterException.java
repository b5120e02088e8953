package io.balsa.tools;

/** Thrown when a cluster cannot be started, found, changed or backed up. The message says what to do. */
public final class ClusterException extends RuntimeException {
    /** Creates an exception. */
    public ClusterException(final String message) {
        super(message);
    }

    /** Creates an exception with a cause. */
    public ClusterException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
