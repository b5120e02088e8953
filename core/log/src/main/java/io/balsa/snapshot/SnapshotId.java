package io.balsa.snapshot;

/**
 * Identifies a snapshot file in messages between nodes.
 *
 * @param index index of the last log entry that the snapshot includes
 * @param term term of that entry
 * @param writer incarnation (random number of the data directory) of the node that created the file. Files that other nodes created can
 *     have the same index but different bytes
 * @param length length of the file in bytes
 */
public record SnapshotId(long index, long term, long writer, long length) {}
