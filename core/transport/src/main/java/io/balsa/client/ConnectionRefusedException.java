package io.balsa.client;

/** A node rejected this client. The message contains the reason, such as two different cluster ids. */
public final class ConnectionRefusedException extends ClientException {
    /** Creates an exception with a message. */
    public ConnectionRefusedException(final String message) {
        super(message);
    }
}
