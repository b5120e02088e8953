package io.balsa.client;

/** A node rejected a local query, because its state may be older than the {@link ReadMode} allows. The message contains the reason. */
public final class StateTooOldException extends ClientException {
    /** Creates an exception with the reason. */
    public StateTooOldException(final String message) {
        super(message);
    }
}
