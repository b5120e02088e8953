package io.balsa.client;

import io.balsa.client.hosts.Inventory;
import io.balsa.client.hosts.Leftovers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
    private final List<HostStatus> reports;
    private final List<String> silent;
    private final SortedMap<Integer, List<Integer>> unseen = new TreeMap<>();
    private final Inventory inventory;
    private final Set<Integer> silentIds;
    private final Set<Integer> keeperIds;

    /**
     * Combines reports.
     *
     * @param silent see {@link #silentHosts}
     */
    public HostSurvey(final Collection<HostStatus> reports, final List<String> silent) {
        this(reports, silent, Map.of(), Inventory.EMPTY, Set.of());
    }

    /** @param keeperIds the hosts that have shown an inventory. The rows of any other host that answers may be outdated */
    HostSurvey(
            final Collection<HostStatus> reports,
            final List<String> silentAddresses,
            final Map<Integer, String> silentHosts,
            final Inventory inventory,
            final Set<Integer> keeperIds) {
        silent = Stream.concat(silentHosts.values().stream(), silentAddresses.stream())
                .toList();
        silentIds = silentHosts.keySet();
        this.inventory = inventory;
        this.keeperIds = keeperIds;
        for (final HostStatus host : reports) {
            host.replicas()
                    .forEach(replica -> groups.computeIfAbsent(replica.groupId(), id -> new ArrayList<>())
                            .add(replica));
        }
        final Set<Integer> answeringIds =
                reports.stream().map(HostStatus::hostId).collect(Collectors.toSet());
        groups.entrySet()
                .removeIf(
                        group -> inventory.hasEnded(group.getKey()) && isBeyondWrites(group.getValue(), answeringIds));
        this.reports = List.copyOf(reports);
        for (final HostStatus host : reports) {
            final List<ReplicaReport> living = host.replicas().stream()
                    .filter(replica -> groups.containsKey(replica.groupId()))
                    .toList();
            hosts.put(host.hostId(), host.with(host.address(), living));
        }
        groups.replaceAll(
                (id, replicas) -> replicas.stream().sorted(BEST_INFORMED_FIRST).toList());
        inventory
                .hostIds()
                .filter(id -> keeperIds.contains(id) || !hosts.containsKey(id))
                .flatMap(inventory::groupsOf)
                .filter(id -> !groups.containsKey(id))
                .forEach(id -> unseen.put(id, inventory.holdersOf(id).boxed().toList()));
    }

    /** The end of an id proves nothing about a replica. But a group takes no write once half of its voters have shown that they lack it. */
    private static boolean isBeyondWrites(final List<ReplicaReport> replicas, final Set<Integer> answeringIds) {
        final Set<Integer> lackingIds = new TreeSet<>(answeringIds);
        replicas.forEach(replica -> lackingIds.remove(replica.hostId()));
        return replicas.stream()
                .allMatch(replica -> !replica.isJoint()
                        && 2
                                        * replica.voters().stream()
                                                .filter(lackingIds::contains)
                                                .count()
                                >= replica.voters().size());
    }

    /** Drops the unseen groups that an earlier survey did not miss, unless all their hosts are silent. Only before this object is shared. */
    HostSurvey confirmedBy(final HostSurvey earlier) {
        unseen.entrySet()
                .removeIf(group -> !earlier.unseen.containsKey(group.getKey()) && answersAny(group.getValue()));
        return this;
    }

    /** Returns a survey that also has the replicas that are left of ended groups. */
    HostSurvey withEnded() {
        return new HostSurvey(reports, silent);
    }

    /**
     * Returns the groups that have ended since an earlier survey, or were ending during it. A later group may have taken such an id.
     *
     * @hidden only backups use it
     */
    public List<Integer> endedSince(final HostSurvey earlier) {
        return Stream.concat(
                        inventory.endedSince(earlier.inventory).boxed(),
                        earlier.groups.keySet().stream().filter(earlier.inventory::hasEnded))
                .toList();
    }

    boolean answersAny(final List<Integer> hostIds) {
        return hostIds.stream().anyMatch(hosts::containsKey);
    }

    /** Returns whether a host is one of the {@link #silentHosts}. */
    boolean misses(final int hostId) {
        return silentIds.contains(hostId);
    }

    Inventory inventory() {
        return inventory;
    }

    Set<Integer> keeperIds() {
        return keeperIds;
    }

    /** Returns the hosts that answered, by id. */
    public SortedMap<Integer, HostStatus> hosts() {
        return Collections.unmodifiableSortedMap(hosts);
    }

    /** Returns the hosts that get no replica until they are {@linkplain HostAdmin#readmit readmitted}, in ascending order. They may have stopped. */
    public List<Integer> drainedHosts() {
        return inventory.hostIds().filter(inventory::isDrained).boxed().toList();
    }

    /**
     * Fails if a group would get a new replica on a drained host.
     *
     * @hidden only the calls that create groups use it
     */
    public void checkNotDrained(final int groupId, final List<Integer> hostIds) {
        final String refusal = inventory.whyDrained(groupId, hostIds.stream().mapToInt(id -> id));
        if (refusal != null) {
            throw new ClientException(refusal);
        }
    }

    /** Returns a message for each host that did not answer. The cluster remembers a host until it is drained. */
    public List<String> silentHosts() {
        return silent;
    }

    /**
     * Returns the groups that should exist, but are not among the {@link #groups}. Each has the ids of its hosts, which are silent or have lost
     * their replicas. The cluster remembers a group until it is removed.
     */
    public SortedMap<Integer, List<Integer>> unseenGroups() {
        return Collections.unmodifiableSortedMap(unseen);
    }

    /** Returns the replicas by group id, without ended groups that can take no write. The first replica of each list is the leader, or else the one with the highest term. */
    public SortedMap<Integer, List<ReplicaReport>> groups() {
        return Collections.unmodifiableSortedMap(groups);
    }

    /** Returns what is wrong with a group; empty if it has a leader and all its members can serve. */
    public String problemOf(final int groupId) {
        return join(problemsOf(groupId).map(Problem::text));
    }

    /** Like {@link #problemOf(int)}, but accepts impaired replicas, and that the replicas of some hosts do not run. */
    public String problemOf(final int groupId, final Set<Integer> ignoredHostIds) {
        return join(problemsOf(groupId, ignoredHostIds).stream().map(Problem::text));
    }

    /**
     * Returns what an operator can do about {@link #problemOf(int)}; empty for a healthy group.
     *
     * @hidden only the command line uses it
     */
    public String adviceFor(final int groupId) {
        return join(problemsOf(groupId).map(Problem::advice).distinct());
    }

    private record Problem(String text, String advice) {}

    private static String join(final Stream<String> texts) {
        return texts.collect(Collectors.joining("; "));
    }

    private Stream<Problem> problemsOf(final int groupId) {
        final List<ReplicaReport> replicas = groups.getOrDefault(groupId, List.of());
        final List<Problem> problems = new ArrayList<>(problemsOf(groupId, Set.of()));
        for (final ReplicaReport replica : replicas) {
            final Impairment impairment = replica.impairment();
            if (impairment != null
                    && replica.problem().isEmpty()
                    && replicas.get(0).hasMember(replica.hostId())) {
                final Impairment.Cause cause = impairment.cause();
                problems.add(new Problem("host " + replica.hostId() + ": " + cause.text(), cause.advice()));
            }
        }
        return problems.stream();
    }

    private List<Problem> problemsOf(final int groupId, final Set<Integer> ignoredHostIds) {
        final List<ReplicaReport> replicas = groups.get(groupId);
        if (replicas == null) {
            return List.of(problemOfUnseen(groupId));
        }
        final ReplicaReport first = replicas.get(0);
        final List<Problem> problems = new ArrayList<>();
        if (!first.isLeader()) {
            problems.add(new Problem(
                    "no leader", "start a majority of the voters, or if they are lost, run: backup recover-group"));
        } else if (first.isJoint()) {
            problems.add(new Problem("the voters are changing", "wait until the change is complete"));
        }
        final Set<Integer> missing = new TreeSet<>(first.voters());
        missing.removeAll(ignoredHostIds);
        for (final ReplicaReport replica : replicas) {
            missing.remove(replica.hostId());
            if (!replica.problem().isEmpty() && ignoredHostIds.contains(replica.hostId())) {
                continue;
            }
            if (Leftovers.differ(replica, first)) {
                problems.add(new Problem(
                        "host " + replica.hostId() + " has another group with this id",
                        "follow docs/operate/failures.md#two-groups-with-one-id"));
            } else if (!replica.problem().isEmpty()) {
                problems.add(new Problem(
                        "host " + replica.hostId() + ": " + replica.problem(),
                        "if a replica stays stopped, do what the log of its host says;"
                                + " otherwise restart that host, or remove and join the replica"));
            }
        }
        missing.forEach(id -> problems.add(problemOfMissing(id)));
        return List.copyOf(problems);
    }

    private Problem problemOfUnseen(final int groupId) {
        final String reasons = join(unseen.getOrDefault(groupId, List.of()).stream()
                .map(id -> "host " + id + (hosts.containsKey(id) ? " has lost its replica" : " does not answer")));
        return new Problem(
                reasons.isEmpty() ? "no host has it" : "no replica found: " + reasons,
                "start its hosts, or if all replicas are lost, restore or remove the group");
    }

    private Problem problemOfMissing(final int hostId) {
        return hosts.containsKey(hostId)
                ? new Problem(
                        "host " + hostId + " has no replica",
                        "repeat an interrupted remove, or if the replica stays missing, run: cluster hosts readmit "
                                + hostId)
                : new Problem("host " + hostId + " does not answer", "start host " + hostId + ", or drain it");
    }
}
