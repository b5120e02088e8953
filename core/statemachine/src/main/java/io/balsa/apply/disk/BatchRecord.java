package io.balsa.apply.disk;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.balsa.apply.call.CallEffects;
import io.balsa.codec.FrameChecksum;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.LogCursor;
import io.balsa.statemachine.StateHash;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The record of one batch of entries, as read from a state machine. Numbers are little endian.
 *
 * <pre>
 *   0        4        8            16            24            32           40             48
 *   +--------+--------+------------+-------------+-------------+------------+--------------+-------------+
 *   | CRC32C | format | cluster id | incarnation | first index | last index | entries hash | CallEffects |
 *   +--------+--------+------------+-------------+-------------+------------+--------------+-------------+
 * </pre>
 *
 * <p>The checksum covers all later bytes. The incarnation identifies the data directory that wrote the record.
 */
final class BatchRecord {
    static final int HEAD_LENGTH = 48;

    private static final int FORMAT = 1;
    private static final int FORMAT_OFFSET = 4;
    private static final int CLUSTER_OFFSET = 8;
    private static final int INCARNATION_OFFSET = 16;
    private static final int FIRST_INDEX_OFFSET = 24;
    private static final int LAST_INDEX_OFFSET = 32;
    private static final int HASH_OFFSET = 40;

    private final UnsafeBuffer bytes;

    private BatchRecord(final UnsafeBuffer bytes) {
        this.bytes = bytes;
    }

    /** Returns null if the record is missing, damaged or of another format. */
    static @Nullable BatchRecord of(final byte @Nullable [] stored) {
        if (stored == null || stored.length < HEAD_LENGTH) {
            return null;
        }
        final UnsafeBuffer bytes = new UnsafeBuffer(stored);
        final int checksum = new FrameChecksum().compute(bytes, FORMAT_OFFSET, stored.length - FORMAT_OFFSET);
        return bytes.getInt(0, LITTLE_ENDIAN) == checksum && bytes.getInt(FORMAT_OFFSET, LITTLE_ENDIAN) == FORMAT
                ? new BatchRecord(bytes)
                : null;
    }

    /** Writes the head in front of the effects. */
    static void seal(
            final CallEffects effects,
            final FrameChecksum checksum,
            final StorageIdentity writer,
            final long firstIndex,
            final long lastIndex,
            final long entriesHash) {
        final UnsafeBuffer bytes = effects.bytes();
        bytes.putInt(FORMAT_OFFSET, FORMAT, LITTLE_ENDIAN);
        bytes.putLong(CLUSTER_OFFSET, writer.clusterId(), LITTLE_ENDIAN);
        bytes.putLong(INCARNATION_OFFSET, writer.incarnation(), LITTLE_ENDIAN);
        bytes.putLong(FIRST_INDEX_OFFSET, firstIndex, LITTLE_ENDIAN);
        bytes.putLong(LAST_INDEX_OFFSET, lastIndex, LITTLE_ENDIAN);
        bytes.putLong(HASH_OFFSET, entriesHash, LITTLE_ENDIAN);
        bytes.putInt(0, checksum.compute(bytes, FORMAT_OFFSET, effects.position() - FORMAT_OFFSET), LITTLE_ENDIAN);
    }

    /** Adds an entry to the hash of a batch, which starts at 0. Terms alone are not enough: a cluster that has lost data uses them again. */
    static long hash(final long before, final LogCursor entry) {
        final DirectBuffer buffer = entry.buffer();
        final int end = entry.payloadOffset() + entry.payloadLength();
        long hash = StateHash.mix(before, entry.term());
        int offset = entry.payloadOffset();
        for (; offset <= end - Long.BYTES; offset += Long.BYTES) {
            hash = StateHash.mix(hash, buffer.getLong(offset, LITTLE_ENDIAN));
        }
        return StateHash.mix(hash, buffer, offset, end - offset);
    }

    byte[] bytes() {
        return bytes.byteArray();
    }

    long clusterId() {
        return bytes.getLong(CLUSTER_OFFSET, LITTLE_ENDIAN);
    }

    long incarnation() {
        return bytes.getLong(INCARNATION_OFFSET, LITTLE_ENDIAN);
    }

    long firstIndex() {
        return bytes.getLong(FIRST_INDEX_OFFSET, LITTLE_ENDIAN);
    }

    long lastIndex() {
        return bytes.getLong(LAST_INDEX_OFFSET, LITTLE_ENDIAN);
    }

    long entriesHash() {
        return bytes.getLong(HASH_OFFSET, LITTLE_ENDIAN);
    }
}
