package io.balsa.etcd.call;

import org.jspecify.annotations.Nullable;

/**
 * How a call has ended.
 *
 * @param code the status code of gRPC
 * @param description text for the client, or null
 * @param cause exception for the log, or null; the client does not get it
 */
public record Status(
        Code code, @Nullable String description, @Nullable Throwable cause) {
    public static final Status OK = Code.OK.toStatus();
    public static final Status CANCELLED = Code.CANCELLED.toStatus();
    public static final Status UNKNOWN = Code.UNKNOWN.toStatus();
    public static final Status INVALID_ARGUMENT = Code.INVALID_ARGUMENT.toStatus();
    public static final Status DEADLINE_EXCEEDED = Code.DEADLINE_EXCEEDED.toStatus();
    public static final Status NOT_FOUND = Code.NOT_FOUND.toStatus();
    public static final Status RESOURCE_EXHAUSTED = Code.RESOURCE_EXHAUSTED.toStatus();
    public static final Status FAILED_PRECONDITION = Code.FAILED_PRECONDITION.toStatus();
    public static final Status UNIMPLEMENTED = Code.UNIMPLEMENTED.toStatus();
    public static final Status INTERNAL = Code.INTERNAL.toStatus();
    public static final Status UNAVAILABLE = Code.UNAVAILABLE.toStatus();

    /** The status codes of gRPC, in the order of their numbers. */
    public enum Code {
        OK,
        CANCELLED,
        UNKNOWN,
        INVALID_ARGUMENT,
        DEADLINE_EXCEEDED,
        NOT_FOUND,
        ALREADY_EXISTS,
        PERMISSION_DENIED,
        RESOURCE_EXHAUSTED,
        FAILED_PRECONDITION,
        ABORTED,
        OUT_OF_RANGE,
        UNIMPLEMENTED,
        INTERNAL,
        UNAVAILABLE,
        DATA_LOSS,
        UNAUTHENTICATED;

        /** Returns the number in the protocol. */
        public int value() {
            return ordinal();
        }

        /** Returns a status without a text. */
        public Status toStatus() {
            return new Status(this, null, null);
        }
    }

    /** Returns the first status among an exception and its causes, or else {@link #UNKNOWN} with this cause. */
    public static Status fromThrowable(final Throwable failure) {
        for (Throwable next = failure; next != null; next = next.getCause()) {
            if (next instanceof StatusException found) {
                return found.status();
            }
        }
        return UNKNOWN.withCause(failure);
    }

    /** Returns whether the call has succeeded. */
    public boolean isOk() {
        return code == Code.OK;
    }

    /** Returns a copy with another text. */
    public Status withDescription(final @Nullable String text) {
        return new Status(code, text, cause);
    }

    /** Returns a copy with another cause. */
    public Status withCause(final @Nullable Throwable failure) {
        return new Status(code, description, failure);
    }

    /** Returns an exception that ends a call with this status. */
    public StatusException asRuntimeException() {
        return new StatusException(this);
    }
}
