package io.balsa.etcd;

import io.balsa.etcd.call.Status;
import io.balsa.etcd.call.StatusException;
import io.balsa.kv.KvException;
import java.util.concurrent.CompletionException;

/** The errors of etcd's API that clients handle specially. Clients recognize an error by its code and its text. */
enum EtcdError {
    EMPTY_KEY(Status.Code.INVALID_ARGUMENT, "key is not provided"),
    KEY_NOT_FOUND(Status.Code.INVALID_ARGUMENT, "key not found"),
    VALUE_PROVIDED(Status.Code.INVALID_ARGUMENT, "value is provided"),
    LEASE_PROVIDED(Status.Code.INVALID_ARGUMENT, "lease is provided"),
    TOO_MANY_OPERATIONS(Status.Code.INVALID_ARGUMENT, "too many operations in txn request"),
    DUPLICATE_KEY(Status.Code.INVALID_ARGUMENT, "duplicate key given in txn request"),
    COMPACTED(Status.Code.OUT_OF_RANGE, "mvcc: required revision has been compacted"),
    FUTURE_REVISION(Status.Code.OUT_OF_RANGE, "mvcc: required revision is a future revision"),
    NO_SPACE(Status.Code.RESOURCE_EXHAUSTED, "mvcc: database space exceeded"),

    LEASE_NOT_FOUND(Status.Code.NOT_FOUND, "requested lease not found"),
    LEASE_EXISTS(Status.Code.FAILED_PRECONDITION, "lease already exists"),
    LEASE_TTL_TOO_LARGE(Status.Code.OUT_OF_RANGE, "too large lease TTL"),

    PEER_URL_EXISTS(Status.Code.FAILED_PRECONDITION, "Peer URLs already exists"),
    MEMBER_NOT_FOUND(Status.Code.NOT_FOUND, "member not found"),
    MEMBER_NOT_LEARNER(Status.Code.FAILED_PRECONDITION, "can only promote a learner member"),
    LEARNER_NOT_READY(
            Status.Code.FAILED_PRECONDITION, "can only promote a learner member which is in sync with leader"),

    REQUEST_TOO_LARGE(Status.Code.INVALID_ARGUMENT, "request is too large"),
    TOO_MANY_REQUESTS(Status.Code.RESOURCE_EXHAUSTED, "too many requests"),

    ROOT_USER_NOT_EXIST(Status.Code.FAILED_PRECONDITION, "root user does not exist"),
    ROOT_ROLE_NOT_EXIST(Status.Code.FAILED_PRECONDITION, "root user does not have root role"),
    USER_EXISTS(Status.Code.FAILED_PRECONDITION, "user name already exists"),
    USER_EMPTY(Status.Code.INVALID_ARGUMENT, "user name is empty"),
    USER_NOT_FOUND(Status.Code.FAILED_PRECONDITION, "user name not found"),
    ROLE_EXISTS(Status.Code.FAILED_PRECONDITION, "role name already exists"),
    ROLE_NOT_FOUND(Status.Code.FAILED_PRECONDITION, "role name not found"),
    ROLE_EMPTY(Status.Code.INVALID_ARGUMENT, "role name is empty"),
    AUTH_FAILED(Status.Code.INVALID_ARGUMENT, "authentication failed, invalid user ID or password"),
    PERMISSION_NOT_GIVEN(Status.Code.INVALID_ARGUMENT, "permission not given"),
    PERMISSION_DENIED(Status.Code.PERMISSION_DENIED, "permission denied"),
    ROLE_NOT_GRANTED(Status.Code.FAILED_PRECONDITION, "role is not granted to the user"),
    PERMISSION_NOT_GRANTED(Status.Code.FAILED_PRECONDITION, "permission is not granted to the role"),
    INVALID_AUTH_TOKEN(Status.Code.UNAUTHENTICATED, "invalid auth token"),
    INVALID_AUTH_MANAGEMENT(Status.Code.INVALID_ARGUMENT, "invalid auth management"),
    AUTH_NOT_ENABLED(Status.Code.FAILED_PRECONDITION, "authentication is not enabled"),

    NO_LEADER(Status.Code.UNAVAILABLE, "no leader"),
    STOPPED(Status.Code.UNAVAILABLE, "server stopped"),
    TIMEOUT(Status.Code.UNAVAILABLE, "request timed out"),
    BAD_LEADER_TRANSFEREE(Status.Code.FAILED_PRECONDITION, "bad leader transferee");

    private final Status status;

    EtcdError(final Status.Code code, final String text) {
        status = code.toStatus().withDescription("etcdserver: " + text);
    }

    Status status() {
        return status;
    }

    StatusException exception() {
        return status.asRuntimeException();
    }

    /** Returns the status for a call that has failed with this exception. */
    static Status statusOf(final Throwable failure) {
        final Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return cause instanceof KvException rejection ? statusOf(rejection) : Status.fromThrowable(cause);
    }

    private static Status statusOf(final KvException rejection) {
        return switch (rejection.status()) {
            case NOT_FOUND -> KEY_NOT_FOUND.status;
            case COMPACTED -> COMPACTED.status;
            case FUTURE_REVISION -> FUTURE_REVISION.status;
            case LEASE_NOT_FOUND -> LEASE_NOT_FOUND.status;
            case LEASE_EXISTS -> LEASE_EXISTS.status;
            case USER_REQUIRED -> USER_EMPTY.status;
            case INVALID_TOKEN -> INVALID_AUTH_TOKEN.status;
            case WRONG_PASSWORD -> AUTH_FAILED.status;
            case PERMISSION_DENIED -> PERMISSION_DENIED.status;
            case ALARM -> NO_SPACE.status;
            case VALUE_TOO_LARGE -> REQUEST_TOO_LARGE.status;
            case TOO_MANY_KEYS -> Status.INVALID_ARGUMENT.withDescription("balsa: " + rejection.getMessage());
            default ->
                Status.UNKNOWN
                        .withDescription("balsa: " + rejection.getMessage())
                        .withCause(rejection);
        };
    }
}
