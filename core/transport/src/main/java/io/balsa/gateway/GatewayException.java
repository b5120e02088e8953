package io.balsa.gateway;

/** The client port could not be opened. */
public final class GatewayException extends RuntimeException {
    /** Creates an exception with a message and a cause. */
    public GatewayException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
