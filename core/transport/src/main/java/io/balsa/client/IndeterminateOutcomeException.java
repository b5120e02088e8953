package io.balsa.client;

/**
 * No answer arrived: the command may or may not have been applied, or may still be applied.
 *
 * <p>As soon as a later command of the same client is answered, the outcome of the unanswered command is final: it cannot be applied
 * afterwards. To learn the outcome, send another command, and then read the state. Then decide whether to repeat the unanswered command. A
 * query alone is not sufficient, because it does not wait for commands.
 */
public final class IndeterminateOutcomeException extends ClientException {
    /** Creates an exception with a message. */
    public IndeterminateOutcomeException(final String message) {
        super(message);
    }
}
