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
 * @param takesGroups false if its disk or its heap is too full for another replica, or if it is drained
 * @param placement null if its setting {@code placement} is off
 */
public record HostStatus(
        int hostId,
        String address,
        int zone,
        long uptimeMs,
        long cpuNs,
        List<ReplicaReport> replicas,
        boolean takesGroups,
        @Nullable PlacementReport placement) {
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
                hostId, newAddress, zone, uptimeMs, cpuNs, List.copyOf(newReplicas), takesGroups, placement);
    }
}
