package io.balsa.bench.cluster;

import io.balsa.client.StatusReport;
import io.balsa.codec.sbe.client.NodeRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks whether nodes can be measured as one cluster: all of them answer, and all follow one leader among them. */
final class LeaderCheck {
    private LeaderCheck() {}

    /** Returns why the cluster cannot be measured and what to do, in one line; empty if the cluster can be measured. */
    static Optional<String> problem(final List<NodeAnswer> answers) {
        final List<StatusReport> reports = new ArrayList<>();
        final List<NodeAnswer> silent = new ArrayList<>();
        for (final NodeAnswer answer : answers) {
            final StatusReport report = answer.report();
            if (report == null) {
                silent.add(answer);
            } else {
                reports.add(report);
            }
        }
        if (reports.isEmpty()) {
            return Optional.of("no node answers: addresses="
                    + answers.stream().map(NodeAnswer::address).collect(Collectors.joining(",")) + ", first="
                    + silent.get(0).failure() + "; are these the client ports of a running cluster?");
        }
        if (!silent.isEmpty()) {
            return Optional.of(
                    "a node does not answer: address=" + silent.get(0).address() + ", cause="
                            + silent.get(0).failure() + "; start it, or name only running nodes");
        }
        final List<Long> clusters =
                reports.stream().map(StatusReport::clusterId).distinct().toList();
        if (clusters.size() > 1) {
            return Optional.of("the nodes belong to different clusters: clusterIds=" + clusters
                    + "; name the nodes of one cluster only");
        }
        return leaderProblem(reports);
    }

    private static Optional<String> leaderProblem(final List<StatusReport> reports) {
        final List<Integer> nodes = reports.stream().map(StatusReport::nodeId).toList();
        final List<Integer> leaders =
                reports.stream().map(StatusReport::leaderId).distinct().toList();
        if (leaders.size() > 1 || leaders.get(0) == 0) {
            return Optional.of("the nodes do not follow one common leader: nodes=" + nodes + ", leaders=" + leaders
                    + "; check that a majority of the nodes is running, and that the nodes can reach each other");
        }
        if (!nodes.contains(leaders.get(0))) {
            return Optional.of("the leader is not among the nodes: leader=" + leaders.get(0) + ", nodes=" + nodes
                    + "; add its address");
        }
        final boolean serves =
                reports.stream().anyMatch(report -> report.role() == NodeRole.LEADER && report.appliedIndex() > 0);
        return serves
                ? Optional.empty()
                : Optional.of("the leader has not applied any entry yet: leader=" + leaders.get(0) + ", nodes=" + nodes
                        + "; check that a majority of the nodes is running");
    }
}
