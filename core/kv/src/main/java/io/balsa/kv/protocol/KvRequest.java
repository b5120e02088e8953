package io.balsa.kv.protocol;

import static io.balsa.kv.protocol.KvRequestLayout.HEADER_LENGTH;
import static io.balsa.kv.protocol.KvRequestLayout.MAX_KEY_LENGTH;
import static io.balsa.kv.protocol.KvRequestLayout.MAX_VALUE_LENGTH;

import io.balsa.kv.KvStatus;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A validated view of a request. All offsets and lengths it returns are within the request.
 *
 * <p>Threading: one owner. Ownership: the wrapped buffer is borrowed until the next {@link #wrap}.
 */
public final class KvRequest {
    private static final long SCAN_ARGUMENT_MASK = KvRequestLayout.SCAN_KEYS_ONLY | KvRequestLayout.SCAN_MAX_LIMIT;

    private DirectBuffer buffer = new UnsafeBuffer(new byte[0]);
    private int keyOffset;
    private int operation;
    private int keyLength;
    private int valueLength;
    private int expectedLength;
    private long argument;

    /** Wraps and validates a request of any version. */
    public KvStatus wrap(final DirectBuffer source, final int offset, final int length) {
        return wrap(source, offset, length, KvRequestLayout.COMMAND_VERSION);
    }

    /**
     * Wraps and validates a request.
     *
     * @param version the active command version. An operation that needs a higher version is rejected as unknown, so that the result is the
     *     same as on older releases
     * @return {@link KvStatus#OK}, or the reason why the request is invalid. For an invalid request, the accessors are undefined
     */
    public KvStatus wrap(final DirectBuffer source, final int offset, final int length, final int version) {
        if (length < HEADER_LENGTH) {
            return KvStatus.MALFORMED;
        }
        if (KvRequestLayout.format(source, offset, version) != KvRequestLayout.FORMAT) {
            return KvStatus.UNSUPPORTED;
        }
        buffer = source;
        keyOffset = offset + HEADER_LENGTH;
        operation = KvRequestLayout.operation(source, offset);
        if (version < KvRequestLayout.sinceVersion(operation)) {
            return KvStatus.UNSUPPORTED;
        }
        keyLength = KvRequestLayout.keyLength(source, offset);
        valueLength = KvRequestLayout.valueLength(source, offset);
        argument = KvRequestLayout.argument(source, offset);
        expectedLength = operation == KvRequestLayout.COMPARE_VALUE ? (int) argument : 0;
        return switch (operation) {
            case KvRequestLayout.PUT, KvRequestLayout.APPEND, KvRequestLayout.DELETE_IF_VALUE ->
                check(length, argument == 0);
            case KvRequestLayout.DELETE -> check(length, argument == 0 && valueLength == 0);
            case KvRequestLayout.DELETE_IF_VERSION -> check(length, argument >= 0 && valueLength == 0);
            case KvRequestLayout.COMPARE_VERSION -> check(length, argument >= 0);
            case KvRequestLayout.COMPARE_VALUE -> check(length, argument >= 0 && argument <= Integer.MAX_VALUE);
            case KvRequestLayout.GET ->
                check(length, valueLength == 0 && argument >= 0 && argument <= MAX_VALUE_LENGTH);
            case KvRequestLayout.SCAN -> checkScan(length);
            case KvRequestLayout.TRANSACTION, KvRequestLayout.CHANGES ->
                checkItems(length, version, keyLength == 0 && argument == 0);
            case KvRequestLayout.READ ->
                checkItems(
                        length,
                        version,
                        (keyLength == 0 || version >= KvRequestLayout.BOUNDED_READS_SINCE)
                                && (argument == 0 || (argument > 0 && version >= KvRequestLayout.INNER_READS_SINCE)));
            case KvRequestLayout.COMPACT, KvRequestLayout.RAISE_ALARM, KvRequestLayout.DISARM_ALARM ->
                check(length, keyLength == 0 && valueLength == 0);
            case KvRequestLayout.STATE, KvRequestLayout.ALARMS, KvRequestLayout.OWN_RIGHTS ->
                check(length, keyLength == 0 && valueLength == 0 && argument == 0);
            case KvRequestLayout.LEASE_GRANT -> check(length, keyLength == 0 && valueLength == Long.BYTES);
            case KvRequestLayout.SET_SECRET ->
                check(
                        length,
                        keyLength == 0 && valueLength == KvLogins.TOKEN_LENGTH && (argument == 0 || argument == 1));
            case KvRequestLayout.REPLACE_KEY ->
                check(
                        length,
                        keyLength == 0
                                && valueLength == KvPasswordKeys.SALT_LENGTH + KvPasswordKeys.KEY_LENGTH
                                && argument == 0);
            case KvRequestLayout.SET_STRICT ->
                check(length, keyLength == 0 && valueLength == 0 && (argument == 0 || argument == 1));
            case KvRequestLayout.LEASE_REVOKE, KvRequestLayout.REFUSED ->
                check(length, keyLength == 0 && valueLength == 0);
            case KvRequestLayout.LEASE_RENEW -> check(length, keyLength == 0 && valueLength % Long.BYTES == 0);
            case KvRequestLayout.LEASE -> check(length, keyLength == 0 && valueLength <= MAX_KEY_LENGTH);
            case KvRequestLayout.LEASES -> check(length, keyLength == 0 && valueLength == Long.BYTES);
            case KvRequestLayout.AS_USER -> check(length, keyLength == KvLogins.TOKEN_LENGTH && argument == 0);
            case KvRequestLayout.LOGIN ->
                check(length, keyLength == 0 && valueLength > KvLogins.TOKEN_LENGTH + KvPasswordKeys.KEY_LENGTH);
            case KvRequestLayout.SALT, KvRequestLayout.RIGHTS, KvRequestLayout.CHANGE_RIGHTS ->
                check(length, keyLength == 0);
            case KvRequestLayout.LIMIT_HISTORY ->
                check(length, keyLength == 0 && valueLength == KvHistory.LIMITS_LENGTH && argument == 0);
            default -> KvStatus.UNSUPPORTED;
        };
    }

    private KvStatus checkScan(final int length) {
        final KvStatus status = check(length, valueLength <= MAX_KEY_LENGTH && (argument & ~SCAN_ARGUMENT_MASK) == 0);
        if (status != KvStatus.OK || valueLength == 0) {
            return status;
        }
        if (valueLength < keyLength) {
            return KvStatus.MALFORMED;
        }
        for (int i = 0; i < keyLength; i++) {
            if (buffer.getByte(keyOffset + i) != buffer.getByte(valueOffset() + i)) {
                return KvStatus.MALFORMED;
            }
        }
        return KvStatus.OK;
    }

    /** Checks a request whose value field contains items in the format of {@link KvItemLayout}. */
    private KvStatus checkItems(final int length, final int version, final boolean hasMeaning) {
        final KvStatus status = check(length, hasMeaning);
        if (status != KvStatus.OK) {
            return status;
        }
        final boolean isValid = switch (operation) {
            case KvRequestLayout.TRANSACTION -> KvBlockCheck.isTransaction(buffer, keyOffset, valueLength);
            case KvRequestLayout.READ -> KvBlockCheck.isRead(buffer, valueOffset(), valueLength);
            default ->
                KvBlockCheck.isChanges(
                        buffer,
                        keyOffset,
                        valueLength,
                        version >= KvRequestLayout.SEVERAL_RANGES_SINCE ? KvChanges.MAX_RANGES : 1);
        };
        return isValid ? KvStatus.OK : KvStatus.MALFORMED;
    }

    private KvStatus check(final int length, final boolean hasMeaning) {
        final long described = (long) HEADER_LENGTH + keyLength + valueLength + expectedLength;
        final boolean keyFits = keyLength <= MAX_KEY_LENGTH && (keyLength > 0 || hasOptionalKey());
        return hasMeaning && keyFits && valueLength >= 0 && described == length ? KvStatus.OK : KvStatus.MALFORMED;
    }

    /** Returns whether a request needs no key: it is about a range or about the whole store. */
    private boolean hasOptionalKey() {
        return operation >= KvRequestLayout.TRANSACTION && operation != KvRequestLayout.GET;
    }

    /** Returns the operation, a constant of {@link KvRequestLayout}. */
    public int operation() {
        return operation;
    }

    public DirectBuffer buffer() {
        return buffer;
    }

    public int keyOffset() {
        return keyOffset;
    }

    public int keyLength() {
        return keyLength;
    }

    public int valueOffset() {
        return keyOffset + keyLength;
    }

    public int valueLength() {
        return valueLength;
    }

    public int expectedOffset() {
        return valueOffset() + valueLength;
    }

    public int expectedLength() {
        return expectedLength;
    }

    public long argument() {
        return argument;
    }

    /** Returns the maximum number of entries that a scan may return. */
    public int scanLimit() {
        final int limit = (int) (argument & KvRequestLayout.SCAN_MAX_LIMIT);
        return limit == 0 ? KvRequestLayout.SCAN_MAX_LIMIT : limit;
    }

    /** Returns whether a scan omits the values. */
    public boolean isScanKeysOnly() {
        return (argument & KvRequestLayout.SCAN_KEYS_ONLY) != 0;
    }
}
