package io.balsa.network;

/** Thrown if the node cannot use the network, for example because its port is taken. The message says what to do. */
public final class TransportException extends RuntimeException {
    /** Creates the exception. */
    public TransportException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
