package io.balsa.bench.peers.balsa;

import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.client.HostAdmin;
import io.balsa.client.HostSurvey;
import io.balsa.client.ReplicaReport;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** What the groups have committed while a host was down. Threading: one thread. */
public final class MissedEntries {
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final HostAdmin admin;
    private final int hostId;

    /** For each group, the commit index that the host has not been seen to apply yet. */
    private final NavigableMap<Integer, Long> owed = new TreeMap<>();

    /** Asks the other hosts. The first node is 0. */
    public MissedEntries(final PeerSetup setup, final int node) {
        admin = HostAdmin.of(GroupsPort.config(setup));
        hostId = node + 1;
        admin.surveyWithout(hostId).groups().values().stream()
                .flatMap(List::stream)
                .forEach(replica -> owed.merge(replica.groupId(), replica.commitIndex(), Math::max));
        if (owed.size() < setup.groups()) {
            throw new IllegalStateException(
                    "the hosts do not report all groups: found=" + owed.size() + ", expected=" + setup.groups());
        }
    }

    /** Waits until the host has applied them. It mostly asks for one group, because a survey of all groups disturbs the load. */
    public void awaitApplied() {
        while (!owed.isEmpty()) {
            final int groupId = owed.lastKey();
            Patience.await("host " + hostId + " to catch up in group " + groupId, PATIENCE, () -> {
                removeApplied(admin.survey(groupId));
                return !owed.containsKey(groupId);
            });
            removeApplied(admin.survey());
        }
    }

    private void removeApplied(final HostSurvey survey) {
        for (final List<ReplicaReport> replicas : survey.groups().values()) {
            for (final ReplicaReport replica : replicas) {
                if (replica.hostId() == hostId && replica.appliedIndex() >= owed.getOrDefault(replica.groupId(), 0L)) {
                    owed.remove(replica.groupId());
                }
            }
        }
    }
}
