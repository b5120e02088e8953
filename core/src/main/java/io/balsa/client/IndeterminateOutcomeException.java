package io.balsa.client;

/**
 * No answer arrived: the command may or may not have been applied, or may still be applied.
 *
 * <p>As soon as a later command of the same client is answered, this command can no longer be applied. So send another command first, then
 * read the state, and then decide whether to repeat this one. A query alone is not sufficient, because it does not wait for commands.
 */
public final class IndeterminateOutcomeException extends ClientException {
    /** Creates an exception with a message. */
    public IndeterminateOutcomeException(final String message) {
        super(message);
    }
}
