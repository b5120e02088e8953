package io.balsa.client;

import io.balsa.codec.sbe.client.NodeRole;
import io.balsa.codec.sbe.client.SyncMode;
import io.balsa.monitoring.TimeDistribution;

/**
 * The status of a node. All counters start at 0 when the node's process starts.
 *
 * @param clusterId id of its cluster
 * @param nodeId id of the node
 * @param role role of the node in its cluster
 * @param term current term
 * @param leaderId id of the leader that the node knows, 0 for none
 * @param firstIndex index of the oldest log entry it keeps
 * @param lastIndex index of the newest log entry
 * @param commitIndex highest index known to be committed
 * @param appliedIndex highest index applied
 * @param snapshotIndex index of the newest complete snapshot, 0 for none
 * @param failedSnapshotIndex index of the last failed snapshot; 0 if none has failed since a snapshot was last
 *     requested. A later successful snapshot does not reset this value, so compare it with {@code snapshotIndex}
 * @param syncMode when the node syncs log writes to disk
 * @param processId process id in the operating system
 * @param uptimeMs time since the start, in milliseconds
 * @param cpuNs CPU time of the process, in nanoseconds
 * @param allocatedBytes heap bytes allocated by the agents' threads
 * @param gcCount number of garbage collections
 * @param syncs number of log syncs
 * @param slowSyncs number of syncs that took longer than 10 ms
 * @param slowSyncNs total time of the slow syncs, in nanoseconds
 * @param mappedBytes bytes of the log files that are mapped into memory; the kernel keeps the most recently used parts in RAM
 * @param offHeapBytes memory outside the heap: the append buffer and the offset index of the log, and the replies kept
 *     for clients. The value does not include the memory of the state machine
 * @param commands number of commands applied
 * @param queries number of queries answered
 * @param elections number of terms in which the node was leader
 * @param badPeerFrames number of damaged or meaningless frames on the peer port
 * @param badClientFrames number of damaged or meaningless frames on the client port
 * @param connections number of current client connections
 * @param dataDirectory directory of its files
 * @param logOrigin random number that identifies the log, 0 for none. If two nodes have different numbers, their logs were started
 *     separately
 * @param commandVersion active version of commands, according to the entries that the node has applied
 * @param newestCommandVersion newest version of commands that the node supports. A new version becomes active once all members support it
 * @param commitTimes commit latencies: the time that a majority needed to store a command. The node measures them only
 *     while it is the leader
 * @param syncTimes durations of the log syncs
 * @param stateAgeNs time since the node's state was last known to be up to date, in nanoseconds; -1 if not known
 * @param stateDifference members whose state differs from this node's state
 * @param zone zone of the node, 0 for none
 * @param needsTwoZones whether commits need voters in two zones, according to the entries that the node has applied
 * @param isWitness whether the node runs as a witness. A witness has no state, and its command versions have no meaning
 * @param voterCount number of voters, including witnesses, according to the entries that the node has applied; 0 if not known
 * @param witnessCount number of witnesses among these voters
 * @param isRejoining whether the node has lost entries or has joined, and does not vote before it has caught up; false if not known
 */
public record StatusReport(
        long clusterId,
        int nodeId,
        NodeRole role,
        long term,
        int leaderId,
        long firstIndex,
        long lastIndex,
        long commitIndex,
        long appliedIndex,
        long snapshotIndex,
        long failedSnapshotIndex,
        SyncMode syncMode,
        long processId,
        long uptimeMs,
        long cpuNs,
        long allocatedBytes,
        long gcCount,
        long syncs,
        long slowSyncs,
        long slowSyncNs,
        long mappedBytes,
        long offHeapBytes,
        long commands,
        long queries,
        long elections,
        long badPeerFrames,
        long badClientFrames,
        int connections,
        String dataDirectory,
        long logOrigin,
        int commandVersion,
        int newestCommandVersion,
        TimeDistribution commitTimes,
        TimeDistribution syncTimes,
        long stateAgeNs,
        StateDifference stateDifference,
        int zone,
        boolean needsTwoZones,
        boolean isWitness,
        int voterCount,
        int witnessCount,
        boolean isRejoining) {
    /** Creates the report of a node that is not rejoining. */
    public StatusReport(
            final long clusterId,
            final int nodeId,
            final NodeRole role,
            final long term,
            final int leaderId,
            final long firstIndex,
            final long lastIndex,
            final long commitIndex,
            final long appliedIndex,
            final long snapshotIndex,
            final long failedSnapshotIndex,
            final SyncMode syncMode,
            final long processId,
            final long uptimeMs,
            final long cpuNs,
            final long allocatedBytes,
            final long gcCount,
            final long syncs,
            final long slowSyncs,
            final long slowSyncNs,
            final long mappedBytes,
            final long offHeapBytes,
            final long commands,
            final long queries,
            final long elections,
            final long badPeerFrames,
            final long badClientFrames,
            final int connections,
            final String dataDirectory,
            final long logOrigin,
            final int commandVersion,
            final int newestCommandVersion,
            final TimeDistribution commitTimes,
            final TimeDistribution syncTimes,
            final long stateAgeNs,
            final StateDifference stateDifference,
            final int zone,
            final boolean needsTwoZones,
            final boolean isWitness,
            final int voterCount,
            final int witnessCount) {
        this(
                clusterId,
                nodeId,
                role,
                term,
                leaderId,
                firstIndex,
                lastIndex,
                commitIndex,
                appliedIndex,
                snapshotIndex,
                failedSnapshotIndex,
                syncMode,
                processId,
                uptimeMs,
                cpuNs,
                allocatedBytes,
                gcCount,
                syncs,
                slowSyncs,
                slowSyncNs,
                mappedBytes,
                offHeapBytes,
                commands,
                queries,
                elections,
                badPeerFrames,
                badClientFrames,
                connections,
                dataDirectory,
                logOrigin,
                commandVersion,
                newestCommandVersion,
                commitTimes,
                syncTimes,
                stateAgeNs,
                stateDifference,
                zone,
                needsTwoZones,
                isWitness,
                voterCount,
                witnessCount,
                false);
    }

    /**
     * Creates the report of a node that is not a witness. Log origin, command versions, latencies, state age, state
     * differences, zones and voters are left empty.
     */
    public StatusReport(
            final long clusterId,
            final int nodeId,
            final NodeRole role,
            final long term,
            final int leaderId,
            final long firstIndex,
            final long lastIndex,
            final long commitIndex,
            final long appliedIndex,
            final long snapshotIndex,
            final long failedSnapshotIndex,
            final SyncMode syncMode,
            final long processId,
            final long uptimeMs,
            final long cpuNs,
            final long allocatedBytes,
            final long gcCount,
            final long syncs,
            final long slowSyncs,
            final long slowSyncNs,
            final long mappedBytes,
            final long offHeapBytes,
            final long commands,
            final long queries,
            final long elections,
            final long badPeerFrames,
            final long badClientFrames,
            final int connections,
            final String dataDirectory) {
        this(
                clusterId,
                nodeId,
                role,
                term,
                leaderId,
                firstIndex,
                lastIndex,
                commitIndex,
                appliedIndex,
                snapshotIndex,
                failedSnapshotIndex,
                syncMode,
                processId,
                uptimeMs,
                cpuNs,
                allocatedBytes,
                gcCount,
                syncs,
                slowSyncs,
                slowSyncNs,
                mappedBytes,
                offHeapBytes,
                commands,
                queries,
                elections,
                badPeerFrames,
                badClientFrames,
                connections,
                dataDirectory,
                0,
                0,
                0,
                TimeDistribution.EMPTY,
                TimeDistribution.EMPTY,
                -1,
                StateDifference.NONE,
                0,
                false,
                false,
                0,
                0);
    }
}
