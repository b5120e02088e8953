package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.Key;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a range in its database.
 *
 * <pre>
 *   row                      value
 *   0 'h'                    the {@link Head}
 *   0 'c' id of a call       its claim
 *   0 'l' id of an attempt   its lock
 *   0 'x'                    the {@link Clears}, unless they are empty
 *   1 key 0 1                | version * 2: 8 | value |    the top row of a key with a value
 *   2 key 0 1                | version * 2 + 1: 8 |        the top row of a deleted key
 *   3 key 0 1 until: 8       a former top row              an old row: the value that version `until` has replaced
 *   4 key 0 1                nothing                       the key has got a value since a clear that still waits
 * </pre>
 *
 * The first byte names the <em>area</em> of a row. Formats 1 and 2 have all top rows and old rows in area 1. After the change to format 3,
 * a sweep deletes or moves those that do not belong there.
 *
 * <p>A zero byte in a key is stored as 0 255, so rows sort like their keys. Numbers are big-endian. A get of the newest version reads one row
 * by its name, which needs no iterator and lets RocksDB use its filters.
 */
final class Layout {
    static final byte[] HEAD = {0, 'h'};
    static final byte[] CLEARS = {0, 'x'};
    static final byte CLAIMS = 'c';
    static final byte LOCKS = 'l';

    static final byte LIVE = 1;
    static final byte DELETED = 2;
    static final byte OLD = 3;
    static final byte REWRITTEN = 4;

    private Layout() {}

    static byte[] rowOf(final byte kind, final Id id) {
        return ByteBuffer.allocate(2 + 2 * Long.BYTES)
                .put((byte) 0)
                .put(kind)
                .putLong(id.version())
                .putLong(id.nonce())
                .array();
    }

    /** Returns the row of a key in an area. The rows of all lower keys in that area are below it. */
    static byte[] row(final byte area, final Key key) {
        if (key.isEnd()) {
            return new byte[] {(byte) (area + 1)};
        }
        int length = 3;
        for (final byte value : key.bytes()) {
            length += value == 0 ? 2 : 1;
        }
        final byte[] row = new byte[length];
        int at = 0;
        row[at++] = area;
        for (final byte value : key.bytes()) {
            row[at++] = value;
            if (value == 0) {
                row[at++] = -1;
            }
        }
        row[at + 1] = 1;
        return row;
    }

    /** Returns the same row in another area. */
    static byte[] inArea(final byte area, final byte[] row) {
        final byte[] moved = row.clone();
        moved[0] = area;
        return moved;
    }

    static byte[] oldRow(final byte[] topRow, final long untilVersion) {
        return ByteBuffer.allocate(topRow.length + Long.BYTES)
                .put(topRow)
                .putLong(untilVersion)
                .array();
    }

    /** Returns the length of the top row that belongs to a row. */
    private static int topLength(final byte[] row) {
        int at = 1;
        while (row[at] != 0 || row[at + 1] != 1) {
            at += row[at] == 0 ? 2 : 1;
        }
        return at + 2;
    }

    static boolean isTop(final byte[] row) {
        return topLength(row) == row.length;
    }

    /** Returns a bound between the rows of a key and those of all higher keys. */
    static byte[] afterKeyOf(final byte[] row) {
        final byte[] bound = Arrays.copyOf(row, topLength(row));
        bound[bound.length - 1]++;
        return bound;
    }

    /** Returns a bound between the top row and the old rows of a key. */
    static byte[] afterTopOf(final byte[] oldRow) {
        return oldRow(Arrays.copyOf(oldRow, oldRow.length - Long.BYTES), 0);
    }

    static Key keyOf(final byte[] row) {
        final int end = topLength(row) - 2;
        final byte[] key = new byte[end];
        int length = 0;
        for (int at = 1; at < end; at += row[at] == 0 ? 2 : 1) {
            key[length++] = row[at];
        }
        return Key.of(Arrays.copyOf(key, length));
    }

    static long untilVersionOf(final byte[] oldRow) {
        return ByteBuffer.wrap(oldRow).getLong(oldRow.length - Long.BYTES);
    }

    static byte[] stamped(final long version, final byte @Nullable [] value) {
        return value == null
                ? ByteBuffer.allocate(Long.BYTES).putLong(2 * version + 1).array()
                : ByteBuffer.allocate(Long.BYTES + value.length)
                        .putLong(2 * version)
                        .put(value)
                        .array();
    }

    static long versionOf(final byte[] stamped) {
        return ByteBuffer.wrap(stamped).getLong() >>> 1;
    }

    static boolean isDeleted(final byte[] stamped) {
        return (stamped[Long.BYTES - 1] & 1) != 0;
    }

    static byte @Nullable [] valueOf(final byte[] stamped) {
        return isDeleted(stamped) ? null : Arrays.copyOfRange(stamped, Long.BYTES, stamped.length);
    }
}
