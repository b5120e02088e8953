package io.balsa.kv.store;

import io.balsa.kv.history.HistoryLimits;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Byte layout of a store in a snapshot.
 *
 * <pre>
 *   format 1: the records of a store without revisions, as the first releases write and read them
 *   0               4               8                16
 *   +---------------+---------------+----------------+------------+
 *   | 1             | zero          | record count   | record ... |
 *   +---------------+---------------+----------------+------------+
 *   record
 *   +---------------+---------------+----------------+---------+-----------+
 *   | key length    | value length  | version        | key ... | value ... |
 *   +---------------+---------------+----------------+---------+-----------+
 *
 *   format 2: the records, the leases, and the history in pages
 *   0        4        8        16         24          32              40             64       72       80
 *   +--------+--------+--------+----------+-----------+---------------+--------------+--------+--------+
 *   | 2      | zero   | record | revision | compacted | first         | limits of    | page   | lease  |
 *   |        |        | count  |          | revision  | recorded one  | the history  | count  | count  |
 *   +--------+--------+--------+----------+-----------+---------------+--------------+--------+--------+
 *   80             88
 *   +--------------+------------+----------------------------------+-----------------------------------+----------+
 *   | system count | record ... | record of format 1, for leases...| record of format 1, for users ... | page ... |
 *   +--------------+------------+----------------------------------+-----------------------------------+----------+
 *   record
 *   0        4        8         16         24         32         40         48
 *   +--------+--------+---------+----------+----------+----------+----------+---------+-----------+
 *   | key    | value  | version | create   | mod      | change   | lease    | key ... | value ... |
 *   | length | length |         | revision | revision | count    |          |         |           |
 *   +--------+--------+---------+----------+----------+----------+----------+---------+-----------+
 *   page
 *   0        4        8                  16
 *   +--------+--------+------------------+------------+
 *   | change | zero   | time of the last | change ... |
 *   | count  |        | change           |            |
 *   +--------+--------+------------------+------------+
 *   change
 *   0          8        12       16
 *   +----------+--------+--------+-----------------------------------------+
 *   | revision | flags  | zero   | record before the change, as above ...  |
 *   +----------+--------+--------+-----------------------------------------+
 * </pre>
 *
 * <p>All fields are little endian. Records are in key order, so loading fills the pages of the tree one by one. If a key did not exist
 * before a change, the field "record before the change" has a key but no value. The value before a change can be a prefix of the value
 * after it ({@link ChangeLayout#SHARES_VALUE}). The snapshot then contains only the length of the earlier value.
 *
 * <p>Threading: stateless. Ownership: the caller keeps the buffers.
 */
final class SnapshotLayout {
    static final int PLAIN = 1;
    static final int WITH_HISTORY = 2;

    static final int PLAIN_HEADER_LENGTH = 16;
    static final int HEADER_LENGTH = 88;
    static final int PLAIN_RECORD_LENGTH = 16;
    static final int RECORD_LENGTH = 48;
    static final int PAGE_HEADER_LENGTH = 16;
    static final int CHANGE_LENGTH = 16 + RECORD_LENGTH;

    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private SnapshotLayout() {}

    /** Writes the header of a store. Returns its length. */
    static int putHeader(final MutableDirectBuffer target, final FrozenStore store) {
        target.putInt(0, store.isPlain() ? PLAIN : WITH_HISTORY, ORDER);
        target.putInt(4, 0, ORDER);
        target.putLong(8, store.current().size(), ORDER);
        if (store.isPlain()) {
            return PLAIN_HEADER_LENGTH;
        }
        target.putLong(16, store.revision(), ORDER);
        target.putLong(24, store.compactedRevision(), ORDER);
        target.putLong(32, store.firstRecorded(), ORDER);
        target.putLong(40, store.limits().revisions(), ORDER);
        target.putLong(48, store.limits().bytes(), ORDER);
        target.putLong(56, store.limits().ageMs(), ORDER);
        target.putLong(64, store.pages().size(), ORDER);
        target.putLong(72, store.leases().size(), ORDER);
        target.putLong(80, store.system().size(), ORDER);
        return HEADER_LENGTH;
    }

    static int format(final DirectBuffer buffer) {
        return buffer.getInt(0, ORDER);
    }

    static long recordCount(final DirectBuffer buffer) {
        return buffer.getLong(8, ORDER);
    }

    static long revision(final DirectBuffer buffer) {
        return buffer.getLong(16, ORDER);
    }

    static long compactedRevision(final DirectBuffer buffer) {
        return buffer.getLong(24, ORDER);
    }

    static HistoryLimits limits(final DirectBuffer buffer) {
        return new HistoryLimits(buffer.getLong(40, ORDER), buffer.getLong(48, ORDER), buffer.getLong(56, ORDER));
    }

    static long firstRecorded(final DirectBuffer buffer) {
        return buffer.getLong(32, ORDER);
    }

    static long pageCount(final DirectBuffer buffer) {
        return buffer.getLong(64, ORDER);
    }

    static long leaseCount(final DirectBuffer buffer) {
        return buffer.getLong(72, ORDER);
    }

    static long systemCount(final DirectBuffer buffer) {
        return buffer.getLong(80, ORDER);
    }

    static void putLengths(
            final MutableDirectBuffer target, final int offset, final int keyLength, final int valueLength) {
        target.putInt(offset, keyLength, ORDER);
        target.putInt(offset + 4, valueLength, ORDER);
    }

    static int keyLength(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset, ORDER);
    }

    static int valueLength(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + 4, ORDER);
    }

    static long version(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + 8, ORDER);
    }

    static void version(final MutableDirectBuffer target, final int offset, final long version) {
        target.putLong(offset + 8, version, ORDER);
    }

    /** Copies the version, the revisions, the change count and the lease from a {@link LeafEntry} into a record. */
    static void putEntry(
            final MutableDirectBuffer target, final int offset, final DirectBuffer page, final int payload) {
        version(target, offset, LeafEntry.version(page, payload));
        target.putLong(offset + 16, LeafEntry.createRevision(page, payload), ORDER);
        target.putLong(offset + 24, LeafEntry.modRevision(page, payload), ORDER);
        target.putLong(offset + 32, LeafEntry.changeCount(page, payload), ORDER);
        target.putLong(offset + 40, LeafEntry.leaseId(page, payload), ORDER);
    }

    /** Reads the version, the revisions, the change count and the lease of a record. */
    static void readEntry(final DirectBuffer buffer, final int offset, final EntryHead head) {
        head.version = version(buffer, offset);
        head.createRevision = buffer.getLong(offset + 16, ORDER);
        head.modRevision = buffer.getLong(offset + 24, ORDER);
        head.changeCount = buffer.getLong(offset + 32, ORDER);
        head.leaseId = buffer.getLong(offset + 40, ORDER);
        head.change = ChangeLog.NONE;
    }

    static void putPageHeader(
            final MutableDirectBuffer target, final int offset, final int changeCount, final long timeMs) {
        target.putInt(offset, changeCount, ORDER);
        target.putInt(offset + 4, 0, ORDER);
        target.putLong(offset + 8, timeMs, ORDER);
    }

    static int changeCount(final DirectBuffer buffer) {
        return buffer.getInt(0, ORDER);
    }

    static long timeMs(final DirectBuffer buffer) {
        return buffer.getLong(8, ORDER);
    }

    static void putChange(final MutableDirectBuffer target, final int offset, final long revision, final int flags) {
        target.putLong(offset, revision, ORDER);
        target.putInt(offset + 8, flags, ORDER);
        target.putInt(offset + 12, 0, ORDER);
    }

    static int changeFlags(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + 8, ORDER);
    }

    static long changeRevision(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset, ORDER);
    }
}
