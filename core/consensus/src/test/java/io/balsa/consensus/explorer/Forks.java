package io.balsa.consensus.explorer;

import io.balsa.consensus.OriginReport;
import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.simulation.Message;
import io.balsa.consensus.simulation.SimulatedLog;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The properties that remain when lost disks have forked the history. The properties of the paper are broken from the start then.
 *
 * <p>The value of an entry depends on all earlier entries, so a log that mixes two histories is visible. The first value is the origin.
 */
final class Forks {
    private Forks() {}

    /** Returns the positive value that a leader gives to its entry at {@code index}. */
    static long valueAt(final SimulatedLog log, final long index, final long term, final int leaderId) {
        return ObjectGraph.mix(index == 1 ? 0 : log.valueAt(index - 1), term << 8 | leaderId) >>> 1;
    }

    static OriginReport originOf(final SimulatedLog log, final long commitIndex) {
        return log.lastIndex() == 0
                ? OriginReport.NONE
                : new OriginReport(log.valueAt(1), 1, log.termAt(1), commitIndex > 0, 0);
    }

    /** Checks the step of a node from {@code before} to {@code node}. */
    static void check(final ExploredNode before, final ExploredNode node, final ExploredNode[] nodes) {
        final SimulatedLog log = node.log();
        for (int index = 1; index <= log.lastIndex(); index++) {
            Violation.unless(
                    continuesLog(log, index, nodes.length),
                    "mixed histories: node %d has an entry %d of another log",
                    node.id(),
                    index);
        }
        final RaftStatus was = before.raft().status();
        final RaftStatus is = node.raft().status();
        if (is.commitIndex() > was.commitIndex() && !node.raft().isLeader()) {
            Violation.unless(
                    Arrays.stream(nodes)
                            .anyMatch(other -> other.id() != node.id()
                                    && Math.min(
                                                    other.raft().commitIndex(),
                                                    other.log().commonPrefix(log))
                                            >= is.commitIndex()),
                    "false commit: node %d commits an entry %d that no other node has committed",
                    node.id(),
                    is.commitIndex());
        }
        if (was.commitIndex() > 0) {
            checkOrigin(node, "votes for", was.votedFor(), is.votedFor(), nodes);
            checkOrigin(node, "follows", was.leaderId(), is.leaderId(), nodes);
        }
    }

    /** The election after a transfer ignores leases. So a leader that the node must not follow must not start one. */
    static void checkTransfer(final ExploredNode before, final Message message, final ExploredNode node) {
        final RaftStatus was = before.raft().status();
        if (message instanceof Message.WithOrigin sent
                && sent.message() instanceof Message.TimeoutNow order
                && node.raft().term() > was.term()) {
            Violation.unless(
                    was.commitIndex() == 0
                            || before.log().valueAt(1) == sent.origin().number(),
                    "node %d campaigns for another history: node %d lacks its committed origin",
                    node.id(),
                    order.from());
            Violation.unless(
                    order.term() > was.term() || was.leaderId() == 0 || was.leaderId() == order.from(),
                    "node %d campaigns for a rival: it follows node %d, not node %d",
                    node.id(),
                    was.leaderId(),
                    order.from());
        }
    }

    private static boolean continuesLog(final SimulatedLog log, final int index, final int nodeCount) {
        return IntStream.rangeClosed(1, nodeCount)
                .anyMatch(leaderId -> log.valueAt(index) == valueAt(log, index, log.termAt(index), leaderId));
    }

    private static void checkOrigin(
            final ExploredNode node, final String verb, final int oldId, final int newId, final ExploredNode[] nodes) {
        Violation.unless(
                newId == 0 || newId == oldId || nodes[newId - 1].log().commonPrefix(node.log()) > 0,
                "node %d %s another history: node %d lacks its committed origin",
                node.id(),
                verb,
                newId);
    }
}
