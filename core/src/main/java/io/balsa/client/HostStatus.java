package io.balsa.client;

import java.util.List;

/**
 * What a host reports about itself.
 *
 * @param hostId node id of the host
 * @param address client address at which it answered
 * @param zone its setting {@code zone}, 0 for none
 * @param uptimeMs time since the host started
 * @param cpuNs processor time of its process
 * @param replicas its replicas, sorted by group
 */
public record HostStatus(
        int hostId, String address, int zone, long uptimeMs, long cpuNs, List<ReplicaReport> replicas) {}
