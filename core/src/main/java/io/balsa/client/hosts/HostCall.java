package io.balsa.client.hosts;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/**
 * A request to a host itself: the body of a {@code HostRequest}. Every call is safe to repeat.
 *
 * <pre>
 *   | operation 4 | groupId 4 | count 4 | fromId 4 | toId 4 | index 8 | number of ids 1 | id 4 ... | later fields |
 * </pre>
 *
 * @param count number of groups from {@code groupId} on
 */
public record HostCall(
        Operation operation, int groupId, int count, int fromId, int toId, long index, List<Integer> memberIds) {
    /** Most groups of one call. This bounds the time that a call takes from the host's loop. */
    public static final int MAX_COUNT = 512;

    /** The position of a constant is its code. */
    public enum Operation {
        /** Reports the host, and its next {@code count} replicas. */
        LIST,
        /** Creates replicas of new groups whose voters are {@code memberIds}. */
        CREATE,
        /** Creates an empty replica of a group that was created with {@code memberIds}. */
        JOIN,
        /** Deletes replicas. */
        REMOVE,
        /** Deletes a replica that was no member at {@code index}, unless it has got later entries. */
        DISCARD,
        /** Transfers leadership to {@code toId}. */
        LEAD,
        /** Removes {@code fromId}, and makes {@code toId} a voter unless that is 0. Fails unless the voters are {@code memberIds}. */
        REPLACE
    }

    public static HostCall of(
            final Operation operation, final int groupId, final int count, final List<Integer> memberIds) {
        return new HostCall(operation, groupId, count, 0, 0, 0, memberIds);
    }

    public byte[] encode() {
        final ByteBuffer out = ByteBuffer.allocate(
                        5 * Integer.BYTES + Long.BYTES + 1 + memberIds.size() * Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN);
        out.putInt(operation.ordinal())
                .putInt(groupId)
                .putInt(count)
                .putInt(fromId)
                .putInt(toId)
                .putLong(index);
        HostPage.putIds(out, memberIds);
        return out.array();
    }

    /** @throws IllegalArgumentException if the bytes are not a call that this release knows */
    public static HostCall decode(final byte[] bytes) {
        final ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        try {
            final int code = in.getInt();
            if (code < 0 || code >= Operation.values().length) {
                throw new IllegalArgumentException(
                        "operation not known to this host: operation=" + code + "; upgrade the host");
            }
            final HostCall call = new HostCall(
                    Operation.values()[code],
                    in.getInt(),
                    in.getInt(),
                    in.getInt(),
                    in.getInt(),
                    in.getLong(),
                    HostPage.getIds(in));
            if (call.groupId < 0 || call.count < 0 || call.count > MAX_COUNT) {
                throw new IllegalArgumentException(
                        "bad range of groups: first=" + call.groupId + ", count=" + call.count);
            }
            return call;
        } catch (final BufferUnderflowException e) {
            throw new IllegalArgumentException("request to the host is too short: length=" + bytes.length, e);
        }
    }
}
