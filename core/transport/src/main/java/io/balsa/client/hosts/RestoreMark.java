package io.balsa.client.hosts;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a host has under the id of a group: the answer to {@link RestoreCall.Step#CLAIM}. The fields are sent in this order, big endian.
 *
 * @param origin number of the origin of its replica or its tombstone, 0 for none
 * @param lastIndex the last entry of the replica, or the index at which the log of a tombstone began
 * @param hasLoss whether the replica may lack entries that it has acknowledged
 * @param pieceBytes most bytes of a file that the host takes in one call
 * @param originTerm term of that origin
 * @param isDissolved whether the tombstone says that the group was removed from all hosts
 * @param members as they will be after a running change; no voters if the host knows none
 * @param childIds the groups that have split off, as far as the replica knows. They fill the rest of the answer; older hosts send none
 */
public record RestoreMark(
        long origin,
        long lastIndex,
        long lastTerm,
        boolean hasLoss,
        int pieceBytes,
        long originTerm,
        boolean isDissolved,
        RestoreMembers members,
        List<Integer> childIds) {

    public byte[] encode() {
        final byte[] tail = members.encode();
        final ByteBuffer out = ByteBuffer.allocate(
                        4 * Long.BYTES + 2 + (1 + childIds.size()) * Integer.BYTES + tail.length)
                .putLong(origin)
                .putLong(lastIndex)
                .putLong(lastTerm)
                .put((byte) (hasLoss ? 1 : 0))
                .putInt(pieceBytes)
                .putLong(originTerm)
                .put((byte) (isDissolved ? 1 : 0))
                .put(tail);
        childIds.forEach(out::putInt);
        return out.array();
    }

    public static RestoreMark decode(final byte[] bytes) {
        final ByteBuffer in = ByteBuffer.wrap(bytes);
        return new RestoreMark(
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.get() != 0,
                in.getInt(),
                in.getLong(),
                in.get() != 0,
                RestoreMembers.decode(in),
                Stream.generate(in::getInt)
                        .limit(in.remaining() / Integer.BYTES)
                        .toList());
    }
}
