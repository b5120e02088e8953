package io.balsa.kv.protocol;

import io.balsa.access.Administrators;
import io.balsa.disk.PathText;
import io.balsa.kv.KvDelete;
import io.balsa.kv.KvException;
import io.balsa.kv.KvRecord;
import io.balsa.kv.KvStatus;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Checks the status of responses. */
public final class KvResponses {
    private KvResponses() {}

    /**
     * Returns the store's newest revision, as reported in the response to a command.
     *
     * @throws KvException if the store rejected the command
     */
    public static long revision(final byte[] response) {
        return KvResultLayout.revision(checked(response));
    }

    /** Like {@link #revision}, for a command that is only for administrators. A refusal says how to become one. */
    public static long administered(final byte[] response) {
        try {
            return revision(response);
        } catch (final KvException e) {
            if (e.status() != KvStatus.PERMISSION_DENIED && e.status() != KvStatus.USER_REQUIRED) {
                throw e;
            }
            throw new KvException(
                    e.status(),
                    e.revision(),
                    "only an administrator may do this; nothing was changed. If users are enabled, log in as a user with"
                            + " the role root. Otherwise " + Administrators.ADVICE);
        }
    }

    /**
     * Returns a view of a response whose status is {@link KvStatus#OK}.
     *
     * @throws KvException for any other status
     */
    public static DirectBuffer checked(final byte[] response) {
        final DirectBuffer buffer = new UnsafeBuffer(response);
        final KvStatus status = status(buffer, KvResponseLayout.HEADER_LENGTH);
        if (status != KvStatus.OK) {
            throw failure(status, KvResultLayout.revision(buffer));
        }
        return buffer;
    }

    /**
     * Returns the status of a response.
     *
     * @throws KvException if the response does not come from the store
     */
    public static KvStatus status(final DirectBuffer response, final int leastLength) {
        if (response.capacity() < leastLength || KvResponseLayout.format(response, 0) != KvResponseLayout.FORMAT) {
            throw new KvException(
                    KvStatus.UNSUPPORTED,
                    0,
                    "not a response of the key-value store: length=" + response.capacity()
                            + "; check that the cluster runs this store, in a compatible version");
        }
        return KvStatus.of(KvResponseLayout.status(response, 0));
    }

    /** @param revision the revision in the response; some error messages show it */
    public static KvException failure(final KvStatus status, final long revision) {
        final String message = switch (status) {
            case VALUE_TOO_LARGE -> "value too large: limit=" + KvRequestLayout.MAX_VALUE_LENGTH + " bytes";
            case UNSUPPORTED ->
                "not all nodes know this operation yet, and nothing was changed: status=" + status
                        + "; run '" + PathText.command("cluster status")
                        + "' to find the old nodes, and upgrade them. Then remove the"
                        + " setting max.command.version from all nodes";
            case COMPACTED ->
                "the requested revision was compacted: oldest revision=" + revision
                        + "; read the current state, or keep more history";
            case FUTURE_REVISION -> "the requested revision does not exist yet: newest revision=" + revision;
            case NOT_FOUND ->
                "the key does not exist, so the put cannot keep its value or lease, or the sorted read cannot continue"
                        + " after it; nothing was changed. Read all pages of a range at the revision of the first one";
            case LEASE_NOT_FOUND -> "the lease does not exist, or has expired; nothing was changed";
            case LEASE_EXISTS -> "a lease with this id exists already; nothing was changed";
            case USER_REQUIRED -> "the store requires a login: log in first";
            case INVALID_TOKEN -> "the login is no longer valid: log in again";
            case WRONG_PASSWORD -> "there is no such user, or the password is wrong";
            case PERMISSION_DENIED -> "the user may not do this; nothing was changed";
            case TOO_MANY_KEYS ->
                "a transaction cannot delete more than " + KvDelete.MAX_KEYS
                        + " keys, or compare more than " + KvItemLayout.MAX_COMPARED_KEYS
                        + " keys one by one; nothing was changed. Use several transactions with smaller ranges";
            case ALARM ->
                "a client has raised an alarm, so the store accepts no puts and no new leases; to end the alarm, run:"
                        + " etcdctl alarm disarm";
            default -> "the store rejected the request: status=" + status;
        };
        return new KvException(status, revision, message);
    }

    /** Decodes a record in the layout of {@link KvResultLayout}. */
    public static KvRecord decodeRecord(final DirectBuffer buffer, final int offset) {
        final byte[] key = new byte[KvResultLayout.keyLength(buffer, offset)];
        final byte[] value = new byte[KvResultLayout.heldLength(buffer, offset)];
        buffer.getBytes(offset + KvResultLayout.RECORD_HEADER_LENGTH, key);
        buffer.getBytes(offset + KvResultLayout.RECORD_HEADER_LENGTH + key.length, value);
        return new KvRecord(
                key,
                value,
                KvResultLayout.valueLength(buffer, offset),
                KvResultLayout.createRevision(buffer, offset),
                KvResultLayout.modRevision(buffer, offset),
                KvResultLayout.changeCount(buffer, offset),
                KvResultLayout.leaseId(buffer, offset));
    }
}
