package io.balsa.statemachine;

/**
 * The log or a snapshot contains something that this release or its state machine is too old to apply. This is the cause of the
 * {@link ApplyException} that stops the node.
 */
public final class UnknownVersionException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception. The message names what is unknown. */
    public UnknownVersionException(final String message) {
        super(message);
    }
}
