package io.balsa.snapshot;

import io.balsa.codec.StoredRecord;

/**
 * The settings of snapshots.
 *
 * @param chunkLength bytes per chunk in new files, from {@value #MIN_CHUNK_LENGTH} to {@value #MAX_CHUNK_LENGTH}; must be a multiple of the
 *     sector size. A chunk is checked, requested and sent as one unit
 * @param retainedCount number of snapshots to keep, including the newest one, at least 1
 * @param sendBytesPerSecond maximum bandwidth for sending snapshots to all nodes together, at least {@code chunkLength}
 */
public record SnapshotConfig(int chunkLength, int retainedCount, long sendBytesPerSecond) {
    /** Minimum length of a chunk in bytes. */
    public static final int MIN_CHUNK_LENGTH = 4 * 1024;
    /** Maximum length of a chunk in bytes. A file that specifies a longer chunk is damaged. */
    public static final int MAX_CHUNK_LENGTH = 256 * 1024;

    /** Checks the ranges. */
    public SnapshotConfig {
        if (!isChunkLength(chunkLength)) {
            throw new IllegalArgumentException("chunk length out of range: chunkLength=" + chunkLength + ", min="
                    + MIN_CHUNK_LENGTH + ", max=" + MAX_CHUNK_LENGTH + ", multiple of=" + StoredRecord.LENGTH);
        }
        if (retainedCount < 1) {
            throw new IllegalArgumentException(
                    "at least one snapshot must be kept: retainedCount=" + retainedCount + ", min=1");
        }
        if (sendBytesPerSecond < chunkLength) {
            throw new IllegalArgumentException("bandwidth is lower than one chunk per second: sendBytesPerSecond="
                    + sendBytesPerSecond + ", chunkLength=" + chunkLength);
        }
    }

    /** Returns the default settings: chunks of 128 KiB, two snapshots to keep, and 64 MiB per second. */
    public static SnapshotConfig defaults() {
        return new SnapshotConfig(128 * 1024, 2, 64L << 20);
    }

    /** Returns whether a chunk can have this length. */
    static boolean isChunkLength(final int length) {
        return length >= MIN_CHUNK_LENGTH && length <= MAX_CHUNK_LENGTH && length % StoredRecord.LENGTH == 0;
    }
}
