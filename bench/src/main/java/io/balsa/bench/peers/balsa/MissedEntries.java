package io.balsa.bench.peers.balsa;

import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.client.HostAdmin;
import io.balsa.client.HostSurvey;
import io.balsa.client.ReplicaReport;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** What the groups have committed while a host was down. Threading: one thread. */
public final class MissedEntries {
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final int hostId;
    private final Supplier<List<ReplicaReport>> allGroups;
    private final IntFunction<List<ReplicaReport>> oneGroup;

    /** For each group, the commit index that the host has not been seen to apply yet. */
    private final NavigableMap<Integer, Long> owed = new TreeMap<>();

    MissedEntries(
            final int hostId,
            final int groups,
            final Supplier<List<ReplicaReport>> allGroups,
            final IntFunction<List<ReplicaReport>> oneGroup) {
        this.hostId = hostId;
        this.allGroups = allGroups;
        this.oneGroup = oneGroup;
        allGroups.get().forEach(replica -> owed.merge(replica.groupId(), replica.commitIndex(), Math::max));
        if (owed.size() < groups) {
            throw new IllegalStateException(
                    "the hosts do not report all groups: found=" + owed.size() + ", expected=" + groups);
        }
    }

    /** Asks the other hosts. The first node is 0. */
    public static MissedEntries of(final PeerSetup setup, final int node) {
        final HostAdmin admin = HostAdmin.of(GroupsPort.config(setup));
        return new MissedEntries(
                node + 1, setup.groups(), () -> replicasOf(admin.survey()), id -> replicasOf(admin.survey(id)));
    }

    private static List<ReplicaReport> replicasOf(final HostSurvey survey) {
        return survey.groups().values().stream().flatMap(List::stream).toList();
    }

    /** Waits until the host has applied them. It mostly asks for one group, because a survey of all groups disturbs the load. */
    public void awaitApplied() {
        while (!owed.isEmpty()) {
            final int groupId = owed.lastKey();
            Patience.await("host " + hostId + " to catch up in group " + groupId, PATIENCE, () -> {
                removeApplied(oneGroup.apply(groupId));
                return !owed.containsKey(groupId);
            });
            if (!owed.isEmpty()) {
                removeApplied(allGroups.get());
            }
        }
    }

    private void removeApplied(final List<ReplicaReport> replicas) {
        for (final ReplicaReport replica : replicas) {
            if (replica.hostId() == hostId && replica.appliedIndex() >= owed.getOrDefault(replica.groupId(), 0L)) {
                owed.remove(replica.groupId());
            }
        }
    }
}
