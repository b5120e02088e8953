package io.balsa.client;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a host reports about itself.
 *
 * @param hostId node id of the host
 * @param address client address at which it answered
 * @param zone its setting {@code zone}, 0 for none
 * @param uptimeMs time since the host started
 * @param cpuNs processor time of its process
 * @param replicas its replicas, sorted by group
 * @param takesGroups false if its disk or its heap is too full for another replica, if its disk or a loop hangs, or if it is drained
 * @param placement null if its setting {@code placement} is off
 * @param spareDiskBytes the {@link ReplicaReport#sizeBytes} of further replicas that fit and leave room to work, at the last survey of all
 *     groups; {@link Long#MAX_VALUE} if unknown
 * @param spareHeapBytes the same for {@link ReplicaReport#heapBytes}
 */
public record HostStatus(
        int hostId,
        String address,
        int zone,
        long uptimeMs,
        long cpuNs,
        List<ReplicaReport> replicas,
        boolean takesGroups,
        @Nullable PlacementReport placement,
        long spareDiskBytes,
        long spareHeapBytes) {
    /** Creates the status of a host whose room is unknown. */
    public HostStatus(
            final int hostId,
            final String address,
            final int zone,
            final long uptimeMs,
            final long cpuNs,
            final List<ReplicaReport> replicas,
            final boolean takesGroups,
            final @Nullable PlacementReport placement) {
        this(hostId, address, zone, uptimeMs, cpuNs, replicas, takesGroups, placement, Long.MAX_VALUE, Long.MAX_VALUE);
    }

    /** Creates the status of a host that takes groups, and has no placement. */
    public HostStatus(
            final int hostId,
            final String address,
            final int zone,
            final long uptimeMs,
            final long cpuNs,
            final List<ReplicaReport> replicas) {
        this(hostId, address, zone, uptimeMs, cpuNs, replicas, true, null);
    }

    /** Returns a copy with another address and other replicas. */
    public HostStatus with(final String newAddress, final List<ReplicaReport> newReplicas) {
        return new HostStatus(
                hostId,
                newAddress,
                zone,
                uptimeMs,
                cpuNs,
                List.copyOf(newReplicas),
                takesGroups,
                placement,
                spareDiskBytes,
                spareHeapBytes);
    }
}
