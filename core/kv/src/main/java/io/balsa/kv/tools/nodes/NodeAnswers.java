package io.balsa.kv.tools.nodes;

import io.balsa.client.ClientException;
import io.balsa.client.StatusProbe;
import io.balsa.client.StatusReport;
import io.balsa.codec.sbe.client.NodeRole;
import io.balsa.tools.ClusterException;
import io.balsa.tools.Polling;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Asks the node processes of a cluster for their status, and waits for their answers. If waiting fails, the message of the
 * {@link ClusterException} includes the last lines of a node's log.
 */
record NodeAnswers(long clusterId) {
    private static final Duration PROBE_TIMEOUT = Duration.ofMillis(500);
    private static final int LOG_TAIL_LINES = 15;

    /** Returns the status of a node; empty if the node does not answer. */
    Optional<StatusReport> status(final NodeProcess node) {
        try {
            return Optional.of(StatusProbe.ask(node.member().clientAddress(), clusterId, PROBE_TIMEOUT));
        } catch (final ClientException e) {
            return Optional.empty();
        }
    }

    /** Waits until a node answers. */
    void await(final NodeProcess node, final Duration timeout) {
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        while (status(node).isEmpty()) {
            checkRuns(node);
            if (System.nanoTime() - deadlineNs >= 0) {
                throw new ClusterException(withLogTail(
                                "a running node did not answer within " + timeout.toMillis() + " ms: node="
                                        + node.member().nodeId() + ", address="
                                        + node.member().clientAddress(),
                                node)
                        + System.lineSeparator() + "wait longer, or check that the node is reachable at this address");
            }
            Polling.pause();
        }
    }

    /**
     * Waits until the {@code awaited} nodes report the same leader, and that leader has applied an entry. Returns the leader's id.
     *
     * @param nodes all nodes in the folder
     */
    int awaitLeader(final List<NodeProcess> awaited, final List<NodeProcess> nodes, final Duration timeout) {
        if (awaited.isEmpty()) {
            // All nodes may have exited already, for example because the JVM rejected its flags.
            throw new ClusterException(withLogTail("no node is running", nodes.get(0)));
        }
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        while (true) {
            awaited.forEach(NodeAnswers::checkRuns);
            final int leaderId = commonLeader(awaited, nodes);
            if (leaderId != 0) {
                return leaderId;
            }
            if (System.nanoTime() - deadlineNs >= 0) {
                throw new ClusterException(withLogTail(
                        "no leader within " + timeout.toMillis() + " ms: nodes running=" + awaited.size() + " of "
                                + nodes.size() + ", answers="
                                + awaited.stream().map(this::describeAnswer).toList(),
                        awaited.get(0)));
            }
            Polling.pause();
        }
    }

    private String describeAnswer(final NodeProcess node) {
        return "node " + node.member().nodeId() + " at " + node.member().clientAddress() + ": "
                + status(node)
                        .map(report -> report.role() + " with leaderId=" + report.leaderId())
                        .orElse("no answer");
    }

    private static void checkRuns(final NodeProcess node) {
        if (!node.isRunning()) {
            throw new ClusterException(
                    withLogTail("a node stopped: node=" + node.member().nodeId(), node));
        }
    }

    private int commonLeader(final List<NodeProcess> awaited, final List<NodeProcess> nodes) {
        int leaderId = 0;
        boolean leads = false;
        for (final NodeProcess node : awaited) {
            final Optional<StatusReport> answer = status(node);
            if (answer.isEmpty() || answer.get().leaderId() == 0) {
                return 0;
            }
            final StatusReport report = answer.get();
            if (leaderId != 0 && leaderId != report.leaderId()) {
                return 0;
            }
            leaderId = report.leaderId();
            // Do not ask a leader that is in another folder or on another machine. Trust the local nodes that report
            // this leader.
            final boolean isElsewhere =
                    nodes.stream().noneMatch(own -> own.member().nodeId() == report.leaderId());
            leads |= (report.role() == NodeRole.LEADER || isElsewhere) && report.appliedIndex() > 0;
        }
        return leads ? leaderId : 0;
    }

    private static String withLogTail(final String message, final NodeProcess node) {
        return message + ", log=" + node.logFile() + System.lineSeparator() + "    "
                + String.join(System.lineSeparator() + "    ", node.logTail(LOG_TAIL_LINES));
    }
}
