package io.balsa.apply;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.balsa.consensus.membership.Membership;
import io.balsa.snapshot.SnapshotSource;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A group that a split has created. Snapshots of its parent list it, so that its id stays used, and a backup finds it.
 *
 * <pre>
 *   0        4            8         16               20
 *   +--------+------------+---------+----------------+----------------+
 *   | -4     | group id   | index   | member count   | member ids ... |      little endian
 *   +--------+------------+---------+----------------+----------------+
 * </pre>
 *
 * <p>In a snapshot, these records come between the clock and the events. Older releases reject them, see {@link OwnerImage}.
 *
 * @param index index of the command that has split the parent
 * @param memberIds the voters and learners at that index
 */
public record ChildGroup(int groupId, long index, List<Integer> memberIds) {
    private static final int MARK = -4;
    private static final int HEADER_LENGTH = 16;

    byte[] encode() {
        final ByteBuffer bytes = ByteBuffer.allocate(HEADER_LENGTH + Integer.BYTES * (1 + memberIds.size()))
                .order(LITTLE_ENDIAN);
        bytes.putInt(MARK).putInt(groupId).putLong(index).putInt(memberIds.size());
        memberIds.forEach(bytes::putInt);
        return bytes.array();
    }

    static ChildGroup decode(final byte[] encoded) {
        final ByteBuffer bytes = ByteBuffer.wrap(encoded).order(LITTLE_ENDIAN).position(HEADER_LENGTH);
        return new ChildGroup(bytes.getInt(4), bytes.getLong(8), readMembers(bytes::getInt));
    }

    /** Reads the children from the start of a snapshot's state, without loading it. */
    public static List<ChildGroup> listedIn(final SnapshotSource source) {
        final UnsafeBuffer header = new UnsafeBuffer(new byte[HEADER_LENGTH]);
        SessionImage.read(source, header, HEADER_LENGTH);
        if (ClockImage.isIn(header)) {
            ClockImage.skip(source, header);
            SessionImage.read(source, header, HEADER_LENGTH);
        }
        return load(source, header);
    }

    /** @param header the first 16 bytes of the next part of a snapshot; on return, those of the part after the children */
    static List<ChildGroup> load(final SnapshotSource source, final UnsafeBuffer header) {
        final List<ChildGroup> children = new ArrayList<>();
        while (header.getInt(0, LITTLE_ENDIAN) == MARK) {
            children.add(new ChildGroup(
                    header.getInt(4, LITTLE_ENDIAN), header.getLong(8, LITTLE_ENDIAN), readMembers(() -> {
                        SessionImage.read(source, header, Integer.BYTES);
                        return header.getInt(0, LITTLE_ENDIAN);
                    })));
            SessionImage.read(source, header, HEADER_LENGTH);
        }
        return List.copyOf(children);
    }

    private static List<Integer> readMembers(final IntSupplier numbers) {
        final int count = numbers.getAsInt();
        SessionImage.require(count >= 0 && count <= Membership.MAX_MEMBERS, "memberCount", count);
        return IntStream.range(0, count).mapToObj(slot -> numbers.getAsInt()).toList();
    }
}
