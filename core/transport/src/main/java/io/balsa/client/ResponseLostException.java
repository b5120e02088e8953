package io.balsa.client;

/**
 * The command was applied exactly once, but its response is no longer available. The response exceeded the node's limit, or the node no
 * longer keeps it.
 */
public final class ResponseLostException extends ClientException {
    /** Creates an exception with a message. */
    public ResponseLostException(final String message) {
        super(message);
    }
}
