package io.balsa.kv;

/** The outcome of a request to the store. The codes are part of the protocol and are never reused. */
public enum KvStatus {
    /** The request succeeded. */
    OK(0),
    /** The key does not exist. */
    NOT_FOUND(1),
    /** The key's value or version is not the expected one; nothing was changed. */
    MISMATCH(2),
    /** The value would be longer than {@link io.balsa.kv.protocol.KvRequestLayout#MAX_VALUE_LENGTH}; nothing was changed. */
    VALUE_TOO_LARGE(3),
    /** The request does not have the format of {@link io.balsa.kv.protocol.KvRequestLayout}; nothing was changed. */
    MALFORMED(4),
    /** The store does not know the operation or the format; nothing was changed. */
    UNSUPPORTED(5),
    /** The requested revision is newer than all changes. */
    FUTURE_REVISION(6),
    /** The requested revision is older than the history that the store keeps. */
    COMPACTED(7),
    /** The lease does not exist, or has expired; nothing was changed. */
    LEASE_NOT_FOUND(8),
    /** A lease with this id already exists; nothing was changed. */
    LEASE_EXISTS(9),
    /**
     * The results of the transaction would not fit into a response, even if all records were omitted. Also used for too many lease renewals
     * in one command, and for too many alarms. Nothing was changed.
     */
    TOO_MANY_OPERATIONS(10),
    /** The request must come from an authenticated user; nothing was changed. */
    USER_REQUIRED(11),
    /** The login has expired, or the user was removed, or the user's password has changed; nothing was changed. */
    INVALID_TOKEN(12),
    /** There is no such user, or the password is wrong. */
    WRONG_PASSWORD(13),
    /** The user may not do this; nothing was changed. */
    PERMISSION_DENIED(14),
    /** The ranges to delete contain more than {@link KvDelete#MAX_KEYS} keys, or the conditions compare too many; nothing was changed. */
    TOO_MANY_KEYS(15),
    /** A client has raised an alarm, see {@link io.balsa.kv.protocol.KvAlarmLayout}; nothing was changed. */
    ALARM(16);

    private static final KvStatus[] BY_CODE = values();

    private final int code;

    KvStatus(final int code) {
        this.code = code;
    }

    /** Returns the code that the protocol uses. */
    public int code() {
        return code;
    }

    /**
     * Returns the status that has this code.
     *
     * @throws IllegalArgumentException when no status has this code
     */
    public static KvStatus of(final int code) {
        if (code < 0 || code >= BY_CODE.length) {
            throw new IllegalArgumentException("unknown status of the store: code=" + code);
        }
        return BY_CODE[code];
    }
}
