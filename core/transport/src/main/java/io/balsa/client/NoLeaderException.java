package io.balsa.client;

/**
 * No leader was found in time, or an overloaded leader could not take the request within its timeout. The request was not applied and may be
 * repeated.
 */
public final class NoLeaderException extends ClientException {
    /** Creates an exception with a message. */
    public NoLeaderException(final String message) {
        super(message);
    }
}
