package io.balsa.client;

/**
 * Answer of the leader to a {@link SnapshotRequest}.
 *
 * @param address client address of the leader, {@code host:port}
 * @param nodeId id of the leader
 * @param index any snapshot at this index or later contains everything that was acknowledged before the request. The
 *     leader takes such a snapshot now. In the leader's status, {@link StatusReport#snapshotIndex} shows when the
 *     snapshot is complete, and {@link StatusReport#failedSnapshotIndex} shows whether it has failed
 */
public record SnapshotPromise(String address, int nodeId, long index) {}
