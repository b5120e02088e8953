package io.balsa.faults.run;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.HostAdmin;
import io.balsa.client.HostSurvey;
import io.balsa.client.ReplicaReport;
import io.balsa.faults.hard.Term;
import io.balsa.simulation.SimViolation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Watches the groups of hosts, and gives their replicas reasons to move. It repairs nothing. Threading: any, but one thread drains. */
public final class HostOperator {
    private final Site site;
    private final boolean hasPlacement;
    private final Map<Integer, List<Integer>> voters = new HashMap<>();
    private long moves;
    private int drainedId;

    /** @param hasPlacement false if only this operator moves the replicas */
    public HostOperator(final Site site, final boolean hasPlacement) {
        this.hasPlacement = hasPlacement;
        this.site = site;
    }

    public HostAdmin admin() {
        return HostAdmin.of(ClientConfig.of(site.clientAddresses()));
    }

    public boolean hasPlacement() {
        return hasPlacement;
    }

    /** Ends the drain before, and empties a host. With placement, which needs time to fill a host, a call does only one of these. */
    public void move(final int hostId) {
        final boolean drains = drainedId == 0 || !hasPlacement;
        settle();
        if (drains) {
            drainedId = hostId;
            admin().drain(hostId, line -> {});
        }
    }

    /** Without placement, only the operator completes the moves that a fault has interrupted. */
    public void endMoves() {
        if (!hasPlacement) {
            Patience.insist("a last balance succeeds", this::settle);
        }
    }

    /** Lets each host have its share again. */
    void settle() {
        if (drainedId != 0) {
            admin().readmit(drainedId, line -> {});
        }
        drainedId = 0;
        if (!hasPlacement) {
            admin().balance(line -> {});
        }
    }

    /** Asks all hosts, and counts the moves since the last call. A restart would hide a replica that has stopped, so it fails the run. */
    public HostSurvey survey() {
        final HostSurvey survey = admin().survey();
        survey.groups().forEach(this::onGroup);
        return survey;
    }

    private synchronized void onGroup(final int groupId, final List<ReplicaReport> replicas) {
        for (final ReplicaReport replica : replicas) {
            SimViolation.require(!replica.problem().startsWith("stopped by"), "crash", "%s", replica);
        }
        final ReplicaReport leader = replicas.get(0);
        if (leader.isLeader() && !leader.isJoint()) {
            final List<Integer> before =
                    Objects.requireNonNullElse(voters.put(groupId, leader.voters()), leader.firstMembers());
            moves += before.containsAll(leader.voters()) ? 0 : 1;
        }
    }

    /** Returns the leader of a group; 0 if none is known. */
    public int leaderOf(final int groupId) {
        final List<ReplicaReport> replicas = survey().groups().get(groupId);
        return replicas == null ? 0 : replicas.get(0).leaderId();
    }

    /** Returns the term of each group. All hosts must answer. */
    public Map<Integer, Term> terms() {
        final HostSurvey survey = survey();
        if (!survey.silentHosts().isEmpty()) {
            throw new ClientException("hosts do not answer: " + survey.silentHosts());
        }
        final Map<Integer, Term> terms = new HashMap<>();
        survey.groups()
                .forEach((groupId, replicas) -> terms.put(
                        groupId,
                        new Term(
                                replicas.stream()
                                        .mapToLong(ReplicaReport::term)
                                        .max()
                                        .orElseThrow(),
                                replicas.stream().anyMatch(ReplicaReport::isLeader))));
        return terms;
    }

    /** Returns an empty text if all hosts answer, and each group is healthy. */
    public static String problemOf(final HostSurvey survey) {
        return survey.silentHosts().isEmpty()
                ? survey.groups().keySet().stream()
                        .filter(groupId -> !survey.problemOf(groupId).isEmpty())
                        .map(groupId -> "group " + groupId + ": " + survey.problemOf(groupId))
                        .collect(Collectors.joining("; "))
                : "silent=" + survey.silentHosts();
    }

    /** Returns the groups of which a host has a replica, even if they have ended. */
    public static Set<Integer> storedIds(final HostSurvey survey) {
        return survey.hosts().values().stream()
                .flatMap(host -> host.replicas().stream())
                .map(ReplicaReport::groupId)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns a lower bound, because a replica can come and go between two surveys. */
    public synchronized long moves() {
        return moves;
    }

    /** Returns the number of groups that were ever seen with a leader, and whose id is below a limit. */
    public synchronized long groupsBelow(final int limitId) {
        return voters.keySet().stream().filter(id -> id < limitId).count();
    }
}
