package io.balsa.client;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a host with the setting {@code placement} reports about it.
 *
 * @param actingHostId the host that places the replicas of the cluster now, 0 if this host knows none
 * @param activity what placement does or waits for, as text for an operator; may be empty unless this host acts
 * @param missedMs the hosts that this one does not hear or sees restart again and again, each with the milliseconds of that trouble; null if
 *     this host hears no majority
 */
public record PlacementReport(
        int actingHostId, String activity, @Nullable Map<Integer, Long> missedMs) {
    /** Creates a report without the later components. */
    public PlacementReport(final int actingHostId, final String activity) {
        this(actingHostId, activity, null);
    }
}
