package io.balsa.kv.protocol;

import java.nio.ByteOrder;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes the requests about alarms. A client raises an alarm to report that a member has run out of storage space. Until all alarms are
 * disarmed, the store rejects puts and new leases with {@link io.balsa.kv.KvStatus#ALARM}.
 *
 * <p>The argument of a command is the id of the member, which may be any number. {@link KvResponses#revision} decodes the response to a
 * command. The response to the query contains the member ids after its header, eight bytes each, little endian.
 *
 * <p>Threading: stateless.
 */
public final class KvAlarmLayout {
    /** Maximum number of alarms. The store rejects any further alarm with {@link io.balsa.kv.KvStatus#TOO_MANY_OPERATIONS}. */
    public static final int MOST = 64;

    private KvAlarmLayout() {}

    /** Encodes the command that raises the alarm of a member. */
    public static byte[] raise(final long memberId) {
        return request(KvRequestLayout.RAISE_ALARM, memberId);
    }

    /** Encodes the command that ends the alarm of a member. The command does nothing if the member has no alarm. */
    public static byte[] disarm(final long memberId) {
        return request(KvRequestLayout.DISARM_ALARM, memberId);
    }

    /** Encodes the query for the members with an alarm. It needs no login. */
    public static byte[] list() {
        return request(KvRequestLayout.ALARMS, 0);
    }

    /**
     * Decodes the response to {@link #list}.
     *
     * @throws KvException if the node does not know this query
     */
    public static List<Long> decodeList(final byte[] response) {
        final DirectBuffer buffer = KvResponses.checked(response);
        return IntStream.iterate(KvResultLayout.HEADER_LENGTH, at -> at < response.length, at -> at + Long.BYTES)
                .mapToObj(at -> buffer.getLong(at, ByteOrder.LITTLE_ENDIAN))
                .toList();
    }

    private static byte[] request(final int operation, final long memberId) {
        final byte[] request = new byte[KvRequestLayout.HEADER_LENGTH];
        KvRequestLayout.putHeader(new UnsafeBuffer(request), 0, operation, 0, 0, memberId);
        return request;
    }
}
