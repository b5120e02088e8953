package io.balsa.client.hosts;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.stream.Stream;

/**
 * The bytes of a {@link HostCall}: the body of a {@code HostRequest}. Each call gives the fields its own meaning.
 *
 * <pre>
 *   | operation 4 | groupId 4 | count 4 | fromId 4 | toId 4 | index 8 | number of ids 1 | id 4 ... |
 *   | number of values 2 | value 8 ... | later fields |
 * </pre>
 *
 * @param values none, or {@code count} of them
 */
public record CallFrame(
        Operation operation,
        int groupId,
        int count,
        int fromId,
        int toId,
        long index,
        List<Integer> ids,
        List<Long> values) {
    /** Most groups or rows of one call. This bounds the time that a call takes from the host's loop. */
    public static final int MAX_COUNT = 512;

    /** The position of a constant is its code. */
    public enum Operation {
        LIST,
        CREATE,
        JOIN,
        REMOVE,
        DISCARD,
        LEAD,
        REPLACE,
        MARK,
        STANDING,
        /** Is refused. It keeps the codes of the later operations. */
        HOSTS,
        INVENTORY,
        RECORD,
        GONE,
        LED_GROUPS,
        INIT,
        CLAIM,
        ENDED
    }

    public static CallFrame of(final Operation operation, final int groupId, final int count, final List<Integer> ids) {
        return new CallFrame(operation, groupId, count, 0, 0, 0, ids, List.of());
    }

    public byte[] encode() {
        final int idBytes = 1 + ids.size() * Integer.BYTES;
        final int valueBytes = Short.BYTES + values.size() * Long.BYTES;
        final ByteBuffer out = ByteBuffer.allocate(5 * Integer.BYTES + Long.BYTES + idBytes + valueBytes)
                .order(ByteOrder.LITTLE_ENDIAN);
        out.putInt(operation.ordinal())
                .putInt(groupId)
                .putInt(count)
                .putInt(fromId)
                .putInt(toId)
                .putLong(index);
        HostPage.putIds(out, ids);
        out.putShort((short) values.size());
        values.forEach(out::putLong);
        return out.array();
    }

    /** @throws IllegalArgumentException if the bytes are not a call that this release knows */
    public static CallFrame decode(final byte[] bytes) {
        final ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        try {
            final int code = in.getInt();
            if (code < 0 || code >= Operation.values().length) {
                throw new IllegalArgumentException(
                        "operation not known to this host: operation=" + code + "; upgrade the host");
            }
            final CallFrame frame = new CallFrame(
                    Operation.values()[code],
                    in.getInt(),
                    in.getInt(),
                    in.getInt(),
                    in.getInt(),
                    in.getLong(),
                    HostPage.getIds(in),
                    Stream.generate(in::getLong)
                            .limit(in.hasRemaining() ? in.getChar() : 0)
                            .toList());
            if (frame.groupId < 0
                    || frame.count < 0
                    || frame.count > MAX_COUNT
                    || (!frame.values.isEmpty() && frame.values.size() != frame.count)) {
                throw new IllegalArgumentException(
                        "bad range of groups: first=" + frame.groupId + ", count=" + frame.count);
            }
            return frame;
        } catch (final BufferUnderflowException e) {
            throw new IllegalArgumentException("request to the host is too short: length=" + bytes.length, e);
        }
    }
}
