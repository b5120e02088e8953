package io.balsa.bench.cluster;

import io.balsa.client.StatusReport;
import io.balsa.tools.ClusterException;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;

/**
 * The resources that the nodes have used since their start. The difference between two readings is the cost of a load.
 *
 * @param leaderId the leader at the time of the reading
 * @param cpuNs CPU time of all node processes
 * @param allocatedBytes heap bytes allocated by the agent threads of each node, by node id; negative if the node does not count them
 * @param syncs syncs of the log on all nodes
 * @param collections garbage collections on all nodes
 */
public record ClusterUsage(int leaderId, long cpuNs, Map<Integer, Long> allocatedBytes, long syncs, long collections) {
    private static final long UNKNOWN = -1;

    /**
     * Adds up the reports of all nodes.
     *
     * @param oneProcess whether all nodes share one process; its processor time and garbage collections are then counted once
     * @throws ClusterException if no node is the leader
     */
    public static ClusterUsage of(final List<StatusReport> reports, final boolean oneProcess) {
        int leaderId = 0;
        long cpuNs = 0;
        final Map<Integer, Long> allocatedBytes = new TreeMap<>();
        long syncs = 0;
        long collections = 0;
        for (final StatusReport report : reports) {
            syncs += report.syncs();
            cpuNs = oneProcess ? report.cpuNs() : cpuNs + report.cpuNs();
            collections = oneProcess ? report.gcCount() : collections + report.gcCount();
            if (report.leaderId() == report.nodeId()) {
                leaderId = report.nodeId();
            }
            // Every node allocates while it starts. It reports 0 only if its JVM does not count.
            allocatedBytes.put(report.nodeId(), report.allocatedBytes() > 0 ? report.allocatedBytes() : UNKNOWN);
        }
        if (leaderId == 0) {
            throw new ClusterException("there is no leader");
        }
        return new ClusterUsage(leaderId, cpuNs, allocatedBytes, syncs, collections);
    }

    /** Returns the heap allocated by the agent threads of the leader. */
    public long leaderAllocatedBytes() {
        return Math.max(0, allocatedBytes.getOrDefault(leaderId, 0L));
    }

    /** Returns the mean of the bytes that the nodes have allocated; empty unless every node has counted them. */
    public OptionalDouble meanAllocatedBytes() {
        return allocatedBytes.values().stream().anyMatch(bytes -> bytes < 0)
                ? OptionalDouble.empty()
                : allocatedBytes.values().stream().mapToLong(Long::longValue).average();
    }

    /**
     * Returns the resources used since an earlier reading. The allocated bytes are subtracted for each node separately, because the leader
     * may have changed.
     */
    public ClusterUsage since(final ClusterUsage earlier) {
        final Map<Integer, Long> allocatedMeanwhile = new TreeMap<>(allocatedBytes);
        earlier.allocatedBytes.forEach((nodeId, bytes) ->
                allocatedMeanwhile.merge(nodeId, bytes, (now, then) -> now < 0 || then < 0 ? UNKNOWN : now - then));
        return new ClusterUsage(
                leaderId,
                cpuNs - earlier.cpuNs,
                allocatedMeanwhile,
                syncs - earlier.syncs,
                collections - earlier.collections);
    }
}
