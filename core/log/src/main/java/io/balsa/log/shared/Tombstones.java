package io.balsa.log.shared;

import io.balsa.codec.EntryFrame;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The states of removed groups. They are kept for ever, so each is only its record, packed: a bit for each byte, and the bytes that are not
 * zero. Each id has a <em>row</em> that never moves. The row is empty while the group has joined again.
 *
 * <p>Threading: one owner.
 */
final class Tombstones {
    private static final byte[] EMPTY = {};

    private final Int2IntHashMap rows = new Int2IntHashMap(-1);
    private final List<byte[]> states = new ArrayList<>();
    private final LongArrayList positions = new LongArrayList();
    private final Records records = new Records();
    private final UnsafeBuffer payload = new UnsafeBuffer(0, 0);
    private final PagePool pool;

    Tombstones(final PagePool pool) {
        this.pool = pool;
    }

    /** Adds or replaces a tombstone whose record is written. */
    void put(final StoredGroup group) {
        if (!rows.containsKey(group.id)) {
            rows.put(group.id, states.size());
            states.add(EMPTY);
            positions.addLong(0);
        }
        states.set(rows.get(group.id), pack(records.encode(group, 0, payload)));
        positions.setLong(rows.get(group.id), group.statePosition);
    }

    /** Called when a newer state replaces a tombstone, if there is one. */
    void supersede(final int groupId) {
        if (contains(groupId)) {
            states.set(rows.get(groupId), EMPTY);
        }
    }

    boolean contains(final int groupId) {
        return rows.containsKey(groupId) && states.get(rows.get(groupId)).length > 0;
    }

    /** Returns a copy of a tombstone. */
    StoredGroup get(final int groupId) {
        return at(rows.get(groupId));
    }

    int[] ids() {
        return rows.keySet().stream()
                .mapToInt(Integer::intValue)
                .filter(this::contains)
                .sorted()
                .toArray();
    }

    int rowCount() {
        return states.size();
    }

    /** Returns whether a row has a tombstone whose record is before a position. */
    boolean isBefore(final int row, final long position) {
        return positions.getLong(row) < position && states.get(row).length > 0;
    }

    /** Returns a copy of the tombstone in a row. */
    StoredGroup at(final int row) {
        unpack(states.get(row));
        final StoredGroup group = new StoredGroup(payload.getInt(0, EntryFrame.BYTE_ORDER), pool);
        records.decode(payload, 0, group);
        group.statePosition = positions.getLong(row);
        return group;
    }

    private byte[] pack(final int length) {
        final byte[] packed = new byte[2 * length];
        int end = 0;
        int maskAt = 0;
        for (int i = 0; i < length; i++) {
            if (i % Byte.SIZE == 0) {
                maskAt = end++;
            }
            if (payload.getByte(i) != 0) {
                packed[maskAt] |= (byte) (1 << (i % Byte.SIZE));
                packed[end++] = payload.getByte(i);
            }
        }
        return Arrays.copyOf(packed, end);
    }

    private void unpack(final byte[] packed) {
        int length = 0;
        int at = 0;
        while (at < packed.length) {
            final int mask = packed[at++];
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                payload.putByte(length++, (mask & (1 << bit)) == 0 ? 0 : packed[at++]);
            }
        }
    }
}
