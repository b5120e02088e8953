package io.balsa.kv.tools.cluster;

import io.balsa.client.ClientException;
import io.balsa.client.HostSurvey;
import io.balsa.client.PipelinedClient;
import io.balsa.client.ReplicaReport;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import io.balsa.client.StatusReport;
import io.balsa.codec.sbe.client.NodeRole;
import io.balsa.kv.tools.nodes.ClusterMembers;
import io.balsa.kv.tools.nodes.ClusterSurvey;
import io.balsa.tools.ClusterException;
import io.balsa.tools.Polling;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** The verdict of {@code status --check}. Each member must show that it serves; a member that says nothing is a problem. */
final class StatusCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int SHOWN_PROBLEMS = 10;

    private StatusCheck() {}

    /** @throws ClusterException if the nodes have a problem */
    static void checkNodes(final ClusterSurvey survey, final ClusterMembers members) {
        final List<String> problems = new ArrayList<>(survey.notesOnMissingAddresses());
        known(survey)
                .filter(node -> node.report() == null)
                .forEach(node -> problems.add("node " + node.nodeId() + " does not answer"));
        final StatusReport leader = survey.reports().stream()
                .filter(report -> report.role() == NodeRole.LEADER)
                .max(Comparator.comparingLong(StatusReport::term))
                .orElse(null);
        if (leader == null) {
            problems.add("no leader");
            problems.addAll(survey.impairments());
        } else {
            problems.addAll(nodes(survey, "does not follow the leader", report -> !follows(report, leader)));
        }
        problems.addAll(nodes(survey, "does not vote before it has caught up", StatusReport::isRejoining));
        problems.addAll(nodes(
                survey,
                "has another state than some members",
                report -> report.stateDifference().members() > 0));
        requireNone(problems);
        requireNone(commitProblems(members));
    }

    /** Leaves out each silent address that belongs to no member. A client's settings may still have it after a move or a removal. */
    private static Stream<ClusterSurvey.Node> known(final ClusterSurvey survey) {
        return survey.nodes().stream().filter(node -> node.nodeId() != 0);
    }

    private static boolean follows(final StatusReport report, final StatusReport leader) {
        return report.clusterId() == leader.clusterId()
                && report.leaderId() == leader.nodeId()
                && report.term() == leader.term();
    }

    /** A status shows a full disk or a stalled sync only after a write. So this opens a session, which is a write that needs no rights. */
    private static List<String> commitProblems(final ClusterMembers members) {
        try (PipelinedClient client = new PipelinedClient(
                members.clientConfig().requestTimeout(TIMEOUT).build(), new NoReplies())) {
            client.awaitConnected();
        } catch (final ClientException e) {
            return List.of(String.valueOf(e.getMessage()));
        }
        final long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        ClusterSurvey survey = members.surveyRunning();
        final long index = survey.reports().stream()
                .mapToLong(StatusReport::commitIndex)
                .max()
                .orElseThrow();
        while (true) {
            final List<String> late = known(survey)
                    .filter(node -> node.report() == null || node.report().appliedIndex() < index)
                    .map(node -> "node " + node.nodeId() + " has not applied entry " + index + " in time")
                    .toList();
            if (late.isEmpty() || System.nanoTime() - deadlineNs >= 0) {
                return Stream.concat(survey.impairments().stream(), late.stream())
                        .toList();
            }
            Polling.pause();
            survey = members.surveyRunning();
        }
    }

    private static List<String> nodes(
            final ClusterSurvey survey, final String problem, final Predicate<StatusReport> hasIt) {
        return survey.reports().stream()
                .filter(hasIt)
                .map(report -> "node " + report.nodeId() + " " + problem)
                .toList();
    }

    /**
     * @param groupId the only group that counts; null for all groups and all hosts
     * @throws ClusterException if there is a problem
     */
    static void checkHosts(final HostSurvey survey, final @Nullable Integer groupId) {
        final List<String> problems = new ArrayList<>(groupId == null ? survey.silentHosts() : List.of());
        survey.unseenGroups().keySet().forEach(id -> problems.add("group " + id + ": " + survey.problemOf(id)));
        for (final int id : groupId == null ? survey.groups().keySet() : List.of(groupId)) {
            final String problem = survey.problemOf(id);
            (problem.isEmpty() ? absentMembers(survey.groups().getOrDefault(id, List.of())) : Stream.of(problem))
                    .forEach(text -> problems.add("group " + id + ": " + text));
        }
        requireNone(problems);
    }

    /** @param replicas the leader first */
    private static Stream<String> absentMembers(final List<ReplicaReport> replicas) {
        final ReplicaReport leader = replicas.get(0);
        return Stream.concat(leader.voters().stream(), leader.learners().stream())
                .filter(hostId -> replicas.stream()
                        .noneMatch(replica -> replica.hostId() == hostId
                                && replica.leaderId() == leader.hostId()
                                && replica.term() == leader.term()))
                .map(hostId -> "host " + hostId + " does not follow the leader");
    }

    /** The client sends no requests. */
    private static final class NoReplies implements ReplyHandler {
        @Override
        public void onCommandReply(
                final long id,
                final ResponseStatus status,
                final DirectBuffer body,
                final int offset,
                final int length) {}

        @Override
        public void onQueryReply(
                final long id,
                final ResponseStatus status,
                final DirectBuffer body,
                final int offset,
                final int length) {}
    }

    static void requireNone(final List<String> problems) {
        if (!problems.isEmpty()) {
            throw new ClusterException("the cluster is not healthy: problems=" + problems.size() + "; "
                    + String.join("; ", problems.subList(0, Math.min(problems.size(), SHOWN_PROBLEMS))));
        }
    }
}
