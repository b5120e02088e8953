package io.balsa.statemachine;

/**
 * A state machine throws this exception to reject a command. It must do so before it changes its state. The client gets the message. A query can
 * be rejected in the same way.
 *
 * <p>To reject without allocating memory, keep an instance in a constant, and throw it each time.
 *
 * <p>The message is part of the replicated state, so it must be the same on every node. The node stops if the exception's
 * {@linkplain #initCause cause} is a problem of this node alone, such as an {@link Error}. The reason is that other nodes may have
 * applied the command.
 */
public final class CommandRejectedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the message for the client. If the message is longer than the limit for responses, the rest is cut off. */
    public CommandRejectedException(final String message) {
        super(message);
    }
}
