package io.balsa.rocksdb;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The keys of one state machine: all keys of a database, or those that begin with the id of its group. */
record KeySpace(int groupId) {
    static final KeySpace ALL = new KeySpace(-1);

    private static final byte[] EMPTY = {};

    /** Returns the lowest key above the given one. */
    static byte[] after(final byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    /** Returns a key of the service as the database stores it. */
    byte[] stored(final byte[] key) {
        return groupId < 0 ? key : prefixed(groupId, key);
    }

    /** Reverses {@link #stored}. */
    byte[] plain(final byte[] stored) {
        return groupId < 0 ? stored : Arrays.copyOfRange(stored, Integer.BYTES, stored.length);
    }

    /** Returns the lowest stored key. In the node's column family, it holds the head. */
    byte[] first() {
        return stored(EMPTY);
    }

    /** Returns the stored end of a range, or the end of this space for null. Null means that there is no end. */
    byte @Nullable [] end(final byte @Nullable [] untilExclusive) {
        return untilExclusive != null ? stored(untilExclusive) : groupId < 0 ? null : afterLast();
    }

    /** Returns the end of a group's keys. Keys are unsigned, so the overflow after the highest id does no harm. */
    byte[] afterLast() {
        return prefixed(groupId + 1, EMPTY);
    }

    byte[] ofRecord(final long index) {
        return stored(ByteBuffer.allocate(Long.BYTES).putLong(index).array());
    }

    private static byte[] prefixed(final int prefix, final byte[] key) {
        return ByteBuffer.allocate(Integer.BYTES + key.length)
                .putInt(prefix)
                .put(key)
                .array();
    }
}
