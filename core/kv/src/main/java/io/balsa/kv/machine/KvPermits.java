package io.balsa.kv.machine;

import static io.balsa.kv.machine.KvTokens.bytes;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.KvRange;
import io.balsa.kv.KvRights;
import io.balsa.kv.protocol.KvCoverage;
import io.balsa.kv.protocol.KvItem;
import io.balsa.kv.protocol.KvItemLayout;
import io.balsa.kv.protocol.KvPasswordKeys;
import io.balsa.kv.protocol.KvRequest;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.store.RevisionStore;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Finds out which keys a request reads and writes, and whether a user has the rights for them.
 *
 * <p>A transaction needs the rights for all its operations, even for operations that are not executed. Otherwise, a rejection would show
 * which branch was chosen, and so reveal information about keys.
 *
 * <p>Threading: the state machine's thread.
 */
final class KvPermits {
    private final RevisionStore store;
    private final KvRequest request;
    private final KvItem item = new KvItem();
    private final UnsafeBuffer key = new UnsafeBuffer(new byte[KvRequestLayout.MAX_KEY_LENGTH]);
    /** Whether the strict policy applies to the current request. */
    private boolean isStrict;

    KvPermits(final RevisionStore store, final KvRequest request) {
        this.store = store;
        this.request = request;
    }

    /** Returns the number that stands for a user in the leases that the user has created. It is never 0. */
    static long ownerId(final String user) {
        return ByteBuffer.wrap(KvPasswordKeys.hash(user.getBytes(UTF_8))).getLong() | 1;
    }

    /** Returns whether a user may execute the current request. An operation that is not listed here needs the role root. */
    boolean allows(final KvRights rights, final String user, final boolean isStrictNow, final int version) {
        isStrict = isStrictNow;
        if (rights.isRoot(user)) {
            return true;
        }
        final KvRange range = KvRange.key(bytes(request.buffer(), request.keyOffset(), request.keyLength()));
        return switch (request.operation()) {
            case KvRequestLayout.PUT, KvRequestLayout.DELETE -> rights.allows(user, range, true);
            // These writes also need the right to read: the response reveals the length of the stored value, or the
            // result of a comparison with the stored record.
            case KvRequestLayout.APPEND,
                    KvRequestLayout.COMPARE_VERSION,
                    KvRequestLayout.COMPARE_VALUE,
                    KvRequestLayout.DELETE_IF_VERSION,
                    KvRequestLayout.DELETE_IF_VALUE ->
                rights.allows(user, range, true) && rights.allows(user, range, false);
            case KvRequestLayout.GET -> rights.allows(user, range, false);
            case KvRequestLayout.SCAN -> rights.allows(user, KvRange.prefix(range.from()), false);
            case KvRequestLayout.TRANSACTION -> allowsBlock(rights, user, request.valueOffset());
            case KvRequestLayout.CHANGES -> allowsChanges(rights, user);
            case KvRequestLayout.READ ->
                rights.allows(user, range(item.wrap(request.buffer(), request.valueOffset())), false);
            case KvRequestLayout.LEASE_REVOKE -> ownsLease(rights, user, request.argument(), true);
            case KvRequestLayout.LEASE -> ownsLease(rights, user, request.argument(), false);
            case KvRequestLayout.LEASE_RENEW -> !isStrict || ownsRenewedLeases(rights, user);
            case KvRequestLayout.COMPACT -> !isStrict && version < KvRequestLayout.ADMINISTRATORS_SINCE;
            case KvRequestLayout.LEASES -> !isStrict;
            case KvRequestLayout.LEASE_GRANT,
                    KvRequestLayout.LOGIN,
                    KvRequestLayout.REPLACE_KEY,
                    KvRequestLayout.SALT,
                    KvRequestLayout.STATE,
                    KvRequestLayout.ALARMS,
                    KvRequestLayout.OWN_RIGHTS -> true;
            default -> false;
        };
    }

    private boolean allowsChanges(final KvRights rights, final String user) {
        final List<KvRange> readable = rights.allowedRanges(user, false);
        for (int at = request.valueOffset(); at < request.valueOffset() + request.valueLength(); at = item.end()) {
            if (!KvCoverage.covers(readable, range(item.wrap(request.buffer(), at)))) {
                return false;
            }
        }
        return true;
    }

    private boolean ownsRenewedLeases(final KvRights rights, final String user) {
        for (int at = 0; at < request.valueLength(); at += Long.BYTES) {
            if (!ownsLease(
                    rights,
                    user,
                    request.buffer().getLong(request.valueOffset() + at, ByteOrder.LITTLE_ENDIAN),
                    true)) {
                return false;
            }
        }
        return true;
    }

    private boolean allowsBlock(final KvRights rights, final String user, final int block) {
        final DirectBuffer buffer = request.buffer();
        final int conditions = KvItemLayout.conditions(buffer, block);
        final int items = conditions + KvItemLayout.operations(buffer, block) + KvItemLayout.otherwise(buffer, block);
        int at = block + KvItemLayout.BLOCK_HEADER_LENGTH;
        boolean isAllowed = true;
        for (int i = 0; i < items && isAllowed; i++) {
            final int end = item.wrap(buffer, at).end();
            isAllowed = i < conditions ? rights.allows(user, range(item), false) : allowsOperation(rights, user);
            at = end;
        }
        return isAllowed;
    }

    private boolean allowsOperation(final KvRights rights, final String user) {
        final int kind = item.kind();
        if (kind == KvItemLayout.TRANSACTION) {
            return allowsBlock(rights, user, item.valueOffset());
        }
        final KvRange range = range(item);
        final boolean isWrite = kind != KvItemLayout.READ;
        final boolean isRead = !isWrite || item.has(KvItemLayout.WITH_PREVIOUS);
        // A put with a lease needs the right to write all keys of that lease, because all these keys are deleted
        // together when the lease ends.
        return (!isWrite || rights.allows(user, range, true))
                && (!isRead || rights.allows(user, range, false))
                && (kind != KvItemLayout.PUT || ownsLease(rights, user, item.number(), true));
    }

    /**
     * Returns whether a user may read all keys of a lease, or write them if {@code isWrite} is true. There may be very many keys, and each
     * put with the lease needs this check. So when a permission covers one key, the check skips all other keys that the same permission
     * covers. Under the strict policy, a lease without keys belongs to the user who has created it.
     */
    private boolean ownsLease(final KvRights rights, final String user, final long leaseId, final boolean isWrite) {
        int length = leaseId == 0 ? 0 : store.leases().nextKey(leaseId, key, 0);
        if (isStrict && length == 0 && leaseId != 0) {
            final long owner = store.leases().owner(leaseId);
            return owner == 0 || owner == ownerId(user);
        }
        while (length > 0) {
            final byte[] end = KvCoverage.coveredTo(rights.allowedRanges(user, isWrite), bytes(key, 0, length));
            if (end == null) {
                return false;
            }
            length = end.length == 0 ? 0 : keyFrom(leaseId, end);
        }
        return true;
    }

    /**
     * Among the keys of a lease, moves to the first key that is equal to or greater than {@code bound}. The bound may be longer than any
     * key.
     */
    private int keyFrom(final long leaseId, final byte[] bound) {
        final int length = Math.min(bound.length, key.capacity());
        key.putBytes(0, bound, 0, length);
        return length < bound.length
                ? store.leases().nextKey(leaseId, key, length)
                : store.leases().keyFrom(leaseId, key, length);
    }

    private static KvRange range(final KvItem of) {
        return new KvRange(
                bytes(of.buffer(), of.keyOffset(), of.keyLength()),
                bytes(of.buffer(), of.rangeEndOffset(), of.rangeEndLength()),
                of.isOneKey());
    }
}
