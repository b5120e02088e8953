package io.balsa.client;

/**
 * The state machine rejected a command or a query, or threw an exception during a query. The message contains the reason. Nothing was
 * changed.
 */
public final class RequestRejectedException extends ClientException {
    /** Creates an exception with the reason. */
    public RequestRejectedException(final String message) {
        super(message);
    }
}
