package io.balsa.node.replica;

import io.balsa.apply.ApplyMemory;
import io.balsa.apply.ApplyPool;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.network.NetworkCounters;
import io.balsa.node.replica.members.Addresses;
import io.balsa.node.snapshot.SnapshotThread;
import io.balsa.node.status.StageRecorder;
import java.util.function.LongSupplier;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * What a host lends to a replica. The host creates, runs and closes all of it.
 *
 * @param timeMs time of day of this machine, in milliseconds since 1970
 * @param replies takes the answers to clients
 * @param gatewayId identifies the requests that came through the host's client port
 * @param applyPool null if all state machines run in the duty cycle
 * @param slowPool takes over a state machine that delays the other groups; null if it must stay in the duty cycle
 * @param turnGapNs longest time that an awake replica waits for its next tick
 * @param replyBytes memory that a replica reserves for stored replies at its start
 */
public record HostServices(
        NanoClock clock,
        LongSupplier timeMs,
        EgressRing replies,
        long gatewayId,
        SnapshotThread snapshots,
        Addresses addresses,
        NetworkCounters networkCounters,
        StageRecorder stageTimes,
        ApplyMemory applyMemory,
        @Nullable ApplyPool applyPool,
        @Nullable ApplyPool slowPool,
        long turnGapNs,
        long replyBytes) {
    /** Returns these services with a view of the egress ring for one group. */
    public HostServices forGroup(final int groupId) {
        return new HostServices(
                clock,
                timeMs,
                replies.forGroup(groupId),
                gatewayId,
                snapshots,
                addresses,
                networkCounters,
                stageTimes,
                applyMemory,
                applyPool,
                slowPool,
                turnGapNs,
                replyBytes);
    }
}
