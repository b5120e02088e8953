package io.balsa.client.hosts;

import io.balsa.client.HostSurvey;
import io.balsa.client.ReplicaReport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The disk space and the heap that each host can still spare, while a plan gives it groups. A replica that moves away frees nothing yet. */
final class Room {
    private static final class Spare {
        private long diskBytes;
        private long heapBytes;
    }

    private final Map<Integer, Spare> spares = new HashMap<>();

    Room(final HostSurvey survey) {
        survey.hosts().forEach((id, host) -> {
            of(id).diskBytes = host.spareDiskBytes();
            of(id).heapBytes = host.spareHeapBytes();
        });
        // A host has counted the groups that move to it, but not the voters that it gets back after a loss.
        survey.groups()
                .values()
                .forEach(replicas -> replicas.stream()
                        .filter(replica -> replica.appliedIndex() == 0
                                && replicas.get(0).voters().contains(replica.hostId()))
                        .forEach(replica -> take(replicas.get(0), replica.hostId(), 1)));
    }

    /** Returns what a host lacks for a group, or the empty text. The group must fit twice, because it may have to load a further snapshot. */
    String lack(final List<ReplicaReport> replicas, final int hostId) {
        final boolean lacksDisk = replicas.get(0).sizeBytes() * 2 >= of(hostId).diskBytes;
        final boolean lacksHeap = replicas.get(0).heapBytes() * 2 >= of(hostId).heapBytes;
        return (!lacksDisk && !lacksHeap) || isWorkingMember(replicas, hostId) ? "" : lacksDisk ? "disk space" : "heap";
    }

    /** @param sign 1 if the host gets the group, -1 if the plan takes that back */
    void add(final List<ReplicaReport> replicas, final int hostId, final int sign) {
        if (!isWorkingMember(replicas, hostId) && !replicas.get(0).voters().contains(hostId)) {
            take(replicas.get(0), hostId, sign);
        }
    }

    private void take(final ReplicaReport group, final int hostId, final int sign) {
        of(hostId).diskBytes -= sign * group.sizeBytes();
        of(hostId).heapBytes -= sign * group.heapBytes();
    }

    private static boolean isWorkingMember(final List<ReplicaReport> replicas, final int hostId) {
        return replicas.get(0).hasMember(hostId)
                && replicas.stream()
                        .anyMatch(replica ->
                                replica.hostId() == hostId && replica.problem().isEmpty());
    }

    private Spare of(final int hostId) {
        return spares.computeIfAbsent(hostId, id -> new Spare());
    }
}
