package io.balsa.etcd.protobuf;

/** Thrown if bytes or a text are not a message of the expected type. */
public final class InvalidMessageException extends RuntimeException {
    InvalidMessageException(final String message) {
        super(message);
    }

    InvalidMessageException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
