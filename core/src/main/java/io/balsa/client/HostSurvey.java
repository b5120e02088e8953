package io.balsa.client;

import io.balsa.client.hosts.Leftovers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The hosts of a cluster and their groups. The hosts were asked one after the other, so their reports may disagree.
 *
 * <p>Threading: immutable.
 */
public final class HostSurvey {
    private static final Comparator<ReplicaReport> BEST_INFORMED_FIRST = Comparator.comparing(ReplicaReport::isLeader)
            .thenComparingLong(ReplicaReport::term)
            .thenComparingLong(ReplicaReport::appliedIndex)
            .reversed();

    private final SortedMap<Integer, HostStatus> hosts = new TreeMap<>();
    private final SortedMap<Integer, List<ReplicaReport>> groups = new TreeMap<>();
    private final List<String> silent;

    /**
     * Combines reports.
     *
     * @param silent see {@link #silentHosts}
     */
    public HostSurvey(final Collection<HostStatus> reports, final List<String> silent) {
        this.silent = List.copyOf(silent);
        for (final HostStatus host : reports) {
            hosts.put(host.hostId(), host);
            host.replicas().forEach(replica -> groups.computeIfAbsent(replica.groupId(), id -> new ArrayList<>())
                    .add(replica));
        }
        groups.replaceAll(
                (id, replicas) -> replicas.stream().sorted(BEST_INFORMED_FIRST).toList());
    }

    /** Returns the hosts that answered, by id. */
    public SortedMap<Integer, HostStatus> hosts() {
        return Collections.unmodifiableSortedMap(hosts);
    }

    /** Returns a message for each host that did not answer. */
    public List<String> silentHosts() {
        return silent;
    }

    /** Returns the replicas by group id. The first replica of each list is the leader, or else the one with the highest term. */
    public SortedMap<Integer, List<ReplicaReport>> groups() {
        return Collections.unmodifiableSortedMap(groups);
    }

    /** Returns what is wrong with a group; empty if it has a leader and all its members can serve. */
    public String problemOf(final int groupId) {
        final List<ReplicaReport> replicas = groups.getOrDefault(groupId, List.of());
        final List<String> problems = new ArrayList<>(List.of(problemOf(groupId, Set.of())));
        for (final ReplicaReport replica : replicas) {
            final Impairment impairment = replica.impairment();
            if (impairment != null
                    && replica.problem().isEmpty()
                    && replicas.get(0).hasMember(replica.hostId())) {
                problems.add(
                        "host " + replica.hostId() + ": " + impairment.cause().text());
            }
        }
        problems.remove("");
        return String.join("; ", problems);
    }

    /** Like {@link #problemOf(int)}, but accepts impaired replicas, and that the replicas of some hosts do not run. */
    public String problemOf(final int groupId, final Set<Integer> ignoredHostIds) {
        final List<ReplicaReport> replicas = groups.get(groupId);
        if (replicas == null) {
            return "no host has it";
        }
        final ReplicaReport first = replicas.get(0);
        final List<String> problems = new ArrayList<>();
        if (!first.isLeader() || first.isJoint()) {
            problems.add(first.isLeader() ? "the voters are changing" : "no leader");
        }
        final Set<Integer> missing = new TreeSet<>(first.voters());
        missing.removeAll(ignoredHostIds);
        for (final ReplicaReport replica : replicas) {
            missing.remove(replica.hostId());
            if (!replica.problem().isEmpty() && ignoredHostIds.contains(replica.hostId())) {
                continue;
            }
            if (Leftovers.differ(replica, first)) {
                problems.add("host " + replica.hostId() + " has another group with this id");
            } else if (!replica.problem().isEmpty()) {
                problems.add("host " + replica.hostId() + ": " + replica.problem());
            }
        }
        missing.forEach(
                id -> problems.add("host " + id + (hosts.containsKey(id) ? " has no replica" : " does not answer")));
        return String.join("; ", problems);
    }
}
