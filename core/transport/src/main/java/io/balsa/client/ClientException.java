package io.balsa.client;

/** A request failed. The subclass tells why, and whether the request may have had an effect. */
public class ClientException extends RuntimeException {
    /** Creates an exception with a message. */
    public ClientException(final String message) {
        super(message);
    }

    /** Creates an exception with a message and a cause. */
    public ClientException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
