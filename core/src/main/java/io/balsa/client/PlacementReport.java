package io.balsa.client;

/**
 * What a host with the setting {@code placement} reports about it.
 *
 * @param actingHostId the host that places the replicas of the cluster now, 0 if this host knows none
 * @param activity what placement does or waits for, as text for an operator; may be empty unless this host acts
 */
public record PlacementReport(int actingHostId, String activity) {}
