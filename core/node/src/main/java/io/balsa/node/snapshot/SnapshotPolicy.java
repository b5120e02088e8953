package io.balsa.node.snapshot;

/**
 * The settings of a node that decide when it takes snapshots, and how it transfers them.
 *
 * @param nodeId id of this node
 * @param everyEntries number of applied entries between two snapshots; 0 for snapshots only on request
 * @param mostLogBytes length of the log, in bytes, at which a snapshot is taken even if {@code everyEntries} is not reached. Each member
 *     uses a different limit, from 50% to 100% of this value. The limit is at least the length of the member's last snapshot
 * @param tailEntries how many entries the log keeps before the index of the oldest snapshot, so that followers can catch up
 * @param segmentBytes length of a log segment in bytes
 * @param leastRoomBytes minimum free room in a log that cannot grow, in bytes; with less room, the log counts as full
 * @param writeBytesPerSecond maximum speed at which a snapshot is written
 * @param prefersFollowers whether the node asks followers for the parts of a snapshot before it asks the leader
 * @param electionTimeoutNs shortest election timeout; the node waits at least this long for a part of a snapshot
 * @param maxResponseBytes maximum length of a response, which limits the length of the parts that are sent to clients
 * @param isWitness whether this node is a witness, whose snapshots have no state
 * @param tickNs duration of a tick
 */
public record SnapshotPolicy(
        int nodeId,
        long everyEntries,
        long mostLogBytes,
        long tailEntries,
        int segmentBytes,
        int leastRoomBytes,
        long writeBytesPerSecond,
        boolean prefersFollowers,
        long electionTimeoutNs,
        int maxResponseBytes,
        boolean isWitness,
        long tickNs) {}
