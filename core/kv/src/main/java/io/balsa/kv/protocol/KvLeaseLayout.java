package io.balsa.kv.protocol;

import io.balsa.kv.KvLease;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes requests about leases, and decodes the responses.
 *
 * <pre>
 *   request        argument    value                         response after its header
 *   LEASE_GRANT    id or 0     time to live                  id, time to live
 *   LEASE_REVOKE   id          -                             -
 *   LEASE_RENEW    0           ids                           time to live of each, 0 if there is no such lease
 *   LEASE          id          key to continue after         time to live, remaining time, keys with their lengths (int32)
 *   LEASES         0           id to continue after          id, time to live and remaining time of each
 * </pre>
 *
 * <p>All numbers have eight bytes and are little endian. Times are in milliseconds. {@link KvResultLayout} defines the header of responses.
 * Responses about leases reuse the header's field "is then", which otherwise names the executed branch of a transaction. The field is 1 if
 * some keys or leases did not fit into the response.
 *
 * <p>Threading: stateless.
 */
public final class KvLeaseLayout {
    /** Maximum time to live in milliseconds, about 285 years. */
    public static final long MAX_TTL_MS = 9_000_000_000_000L;

    public static final int BODY = KvResultLayout.HEADER_LENGTH;
    public static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private KvLeaseLayout() {}

    /**
     * Encodes the command that creates a lease. {@link #granted} decodes its response.
     *
     * @param id id of the lease, or 0 to let the store choose one
     * @param ttlMs time to live in milliseconds, 1 to {@link #MAX_TTL_MS}
     */
    public static byte[] grant(final long id, final long ttlMs) {
        return request(KvRequestLayout.LEASE_GRANT, id, ttlMs);
    }

    /** Encodes the command that ends a lease and deletes its keys. {@link KvResponses#revision} decodes its response. */
    public static byte[] revoke(final long id) {
        return request(KvRequestLayout.LEASE_REVOKE, id);
    }

    /** Encodes the command that renews leases. {@link #renewed} decodes its response. */
    public static byte[] renew(final long... ids) {
        return request(KvRequestLayout.LEASE_RENEW, 0, ids);
    }

    /**
     * Encodes the query for a lease. {@link #decodeLease} decodes its response.
     *
     * @param afterKey return only keys after this one; empty for all
     */
    public static byte[] lease(final long id, final byte[] afterKey) {
        final byte[] request = new byte[KvRequestLayout.HEADER_LENGTH + afterKey.length];
        final UnsafeBuffer buffer = new UnsafeBuffer(request);
        KvRequestLayout.putHeader(buffer, 0, KvRequestLayout.LEASE, 0, afterKey.length, id);
        buffer.putBytes(KvRequestLayout.HEADER_LENGTH, afterKey);
        return request;
    }

    /**
     * Encodes the query for all leases with an id above the given id. Ids are compared as unsigned numbers. {@link #decodeLeases} decodes
     * its response.
     */
    public static byte[] leases(final long afterId) {
        return request(KvRequestLayout.LEASES, 0, afterId);
    }

    /** @throws KvException if the lease was not created */
    public static KvLease granted(final byte[] response) {
        final DirectBuffer buffer = KvResponses.checked(response);
        final long ttlMs = number(buffer, 1);
        return new KvLease(number(buffer, 0), ttlMs, ttlMs, List.of());
    }

    /** Returns the time to live of each renewed lease, or 0 for a lease that does not exist. */
    public static long[] renewed(final byte[] response) {
        final DirectBuffer buffer = KvResponses.checked(response);
        final long[] ttlsMs = new long[KvResultLayout.resultCount(buffer)];
        for (int i = 0; i < ttlsMs.length; i++) {
            ttlsMs[i] = number(buffer, i);
        }
        return ttlsMs;
    }

    /**
     * Decodes a lease from a response. The result may contain only some of the lease's keys, because the size of a response is limited.
     *
     * @param id the requested lease
     * @throws KvException if there is no such lease
     */
    public static KvLease decodeLease(final long id, final byte[] response) {
        final DirectBuffer buffer = KvResponses.checked(response);
        final List<byte[]> keys = new ArrayList<>();
        int at = BODY + 2 * Long.BYTES;
        for (int i = 0; i < KvResultLayout.resultCount(buffer); i++) {
            final byte[] key = new byte[buffer.getInt(at, ORDER)];
            buffer.getBytes(at + Integer.BYTES, key);
            keys.add(key);
            at += Integer.BYTES + key.length;
        }
        return new KvLease(id, number(buffer, 0), number(buffer, 1), keys);
    }

    /**
     * Returns whether some keys or leases did not fit into a response. To get the rest, repeat the query and pass the last returned key or
     * id.
     */
    public static boolean hasMore(final byte[] response) {
        return KvResultLayout.isThen(KvResponses.checked(response));
    }

    /** Returns the leases of a response. Their keys are not included. */
    public static List<KvLease> decodeLeases(final byte[] response) {
        final DirectBuffer buffer = KvResponses.checked(response);
        final List<KvLease> leases = new ArrayList<>();
        for (int i = 0; i < KvResultLayout.resultCount(buffer); i++) {
            leases.add(new KvLease(
                    number(buffer, 3 * i), number(buffer, 3 * i + 1), number(buffer, 3 * i + 2), List.of()));
        }
        return leases;
    }

    static long number(final DirectBuffer buffer, final int index) {
        return buffer.getLong(BODY + index * Long.BYTES, ORDER);
    }

    private static byte[] request(final int operation, final long argument, final long... numbers) {
        final int length = numbers.length * Long.BYTES;
        final byte[] request = new byte[KvRequestLayout.HEADER_LENGTH + length];
        final UnsafeBuffer buffer = new UnsafeBuffer(request);
        KvRequestLayout.putHeader(buffer, 0, operation, 0, length, argument);
        for (int i = 0; i < numbers.length; i++) {
            buffer.putLong(KvRequestLayout.HEADER_LENGTH + i * Long.BYTES, numbers[i], ORDER);
        }
        return request;
    }
}
