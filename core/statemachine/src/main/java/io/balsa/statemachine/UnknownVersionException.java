package io.balsa.statemachine;

/**
 * This release of Balsa, or the state machine, is too old to apply something in the log or in a snapshot. This exception is the cause of the
 * {@link ApplyException} that stops the node.
 */
public final class UnknownVersionException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception. The message names what is unknown. */
    public UnknownVersionException(final String message) {
        super(message);
    }
}
