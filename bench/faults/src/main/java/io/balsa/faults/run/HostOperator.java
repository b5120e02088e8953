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
import java.util.stream.Collectors;

/** Watches the groups of hosts, and gives their replicas reasons to move. It repairs nothing. Threading: any, but one thread drains. */
public final class HostOperator {
    private final HostAdmin admin;
    private final Map<Integer, List<Integer>> voters = new HashMap<>();
    private long moves;
    private int drainedId;

    public HostOperator(final Site site) {
        admin = HostAdmin.of(ClientConfig.of(site.clientAddresses()));
    }

    public HostAdmin admin() {
        return admin;
    }

    /** Empties a host, or ends the drain before. Placement then gives that host its share again. */
    public void drainOrReadmit(final int hostId) {
        if (drainedId == 0) {
            drainedId = hostId;
            admin.drain(hostId, line -> {});
        } else {
            admin.readmit(drainedId, line -> {});
            drainedId = 0;
        }
    }

    /** Asks all hosts, and counts the moves since the last call. A restart would hide a replica that has stopped, so it fails the run. */
    public HostSurvey survey() {
        final HostSurvey survey = admin.survey();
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

    /** Returns a lower bound, because a replica can come and go between two surveys. */
    public synchronized long moves() {
        return moves;
    }

    /** Returns the number of groups that were ever seen with a leader. */
    public synchronized int groups() {
        return voters.size();
    }
}
