package io.balsa.statemachine;

/**
 * A committed entry could not be applied, or a query could not be executed. The node must stop, because the state may be only
 * partly updated. Also, a replica that skips an entry would permanently differ from the others.
 *
 * <p>A state machine throws this exception for a problem of its own node, such as a failed write to a local database. The node stops at
 * once, and applies the entry again after a restart.
 */
public final class ApplyException extends RuntimeException {
    /** Creates an exception with a message that names the entry. */
    public ApplyException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
