package io.balsa.simulation.command;

import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.Role;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.settings.SimLoad;
import io.balsa.simulation.trace.RecordedTrace;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * A run that is told as a story. It alternates between waiting for a condition, adding an explanation and causing an event. The network is
 * slow, so that the arrows show the time. All checkers are active.
 *
 * <p>Threading: one thread.
 */
final class ShowCase {
    private static final long MILLI_NS = 1_000_000L;
    private static final long LATENCY_NS = 3 * MILLI_NS;
    private static final long STEP_NS = MILLI_NS / 10;
    private static final long BOUND_NS = 20_000 * MILLI_NS;

    private final RecordedTrace trace;
    private final SimCluster cluster;
    private CompletableFuture<?> asked = CompletableFuture.completedFuture(null);

    /**
     * Starts a run.
     *
     * @param thinkMs average time between two requests of a client, in milliseconds
     */
    ShowCase(final long seed, final int nodeCount, final int clientCount, final double thinkMs, final String intro) {
        trace = new RecordedTrace(intro);
        cluster = new SimCluster(seed, nodeCount, clientCount, 0, SimLoad.of(thinkMs * MILLI_NS), trace);
        cluster.weather().delay(LATENCY_NS);
        cluster.start();
    }

    RecordedTrace trace() {
        return trace;
    }

    /** Adds an explanation for the reader. */
    ShowCase say(final String text) {
        trace.note(cluster.scheduler().nowNs(), text);
        return this;
    }

    /** Advances the time. */
    ShowCase pass(final long ms) {
        cluster.scheduler().runUntil(cluster.scheduler().nowNs() + ms * MILLI_NS);
        return this;
    }

    /** Advances the time until a condition holds. */
    ShowCase until(final String what, final BooleanSupplier condition) {
        final long endNs = cluster.scheduler().nowNs() + BOUND_NS;
        while (!condition.getAsBoolean()) {
            if (asked.isCompletedExceptionally()) {
                throw new IllegalStateException("the leader refuses the change: " + asked);
            }
            if (cluster.scheduler().nowNs() > endNs) {
                throw new IllegalStateException("the story does not go on: waiting until " + what);
            }
            cluster.scheduler().runUntil(cluster.scheduler().nowNs() + STEP_NS);
        }
        return this;
    }

    /** Advances the time until a node has a role. */
    ShowCase untilAnyIs(final Role role) {
        return until("a node is " + role, () -> any(raft -> raft.role() == role));
    }

    /** Advances the time until all running nodes have the same leader. */
    ShowCase untilAllFollow() {
        return until("all follow", this::doAllFollow);
    }

    /** Advances the time until this number of new entries is committed on all running nodes. */
    ShowCase untilCommitted(final long more) {
        final long target = leader().commitIndex() + more;
        return until("index " + target + " is committed", () -> all(raft -> raft.commitIndex() >= target));
    }

    /** Advances the time until the leader has committed this number of new entries. */
    ShowCase untilCommittedByMajority(final long more) {
        final long target = leader().commitIndex() + more;
        return until("index " + target + " is committed", () -> leader().commitIndex() >= target);
    }

    /** Returns the id of the leader with the highest term, 0 if there is none. */
    int leaderId() {
        final SimMachine machine = cluster.leader();
        return machine == null ? 0 : machine.nodeId();
    }

    /** Returns the id of a node that is not the leader. */
    int followerId() {
        return leaderId() == 1 ? 2 : 1;
    }

    boolean doAllFollow() {
        return leaderId() != 0 && all(raft -> raft.leaderId() == leaderId());
    }

    boolean isUp(final int nodeId) {
        return cluster.machine(nodeId).isRunning();
    }

    RaftStatus leader() {
        return node(leaderId()).raft();
    }

    SteppedNode node(final int nodeId) {
        return Objects.requireNonNull(cluster.machine(nodeId).node());
    }

    boolean any(final Predicate<RaftStatus> condition) {
        return cluster.machines().stream()
                .map(SimMachine::node)
                .anyMatch(node -> node != null && condition.test(node.raft()));
    }

    boolean all(final Predicate<RaftStatus> condition) {
        return cluster.machines().stream()
                .map(SimMachine::node)
                .allMatch(node -> node == null || condition.test(node.raft()));
    }

    // ---- events

    /** Cuts the power of a node, which returns after {@code downMs}. */
    ShowCase crash(final int nodeId, final long downMs) {
        cluster.machine(nodeId).cutPower(Survival.FORCED_ONLY, downMs * MILLI_NS);
        return this;
    }

    /** Disconnects a node from all others, or connects it again. */
    ShowCase isolate(final int nodeId, final boolean begins) {
        final StringBuilder others = new StringBuilder();
        for (final SimMachine machine : cluster.machines()) {
            final int other = machine.nodeId();
            if (other != nodeId) {
                others.append(' ').append(other);
                cluster.network().cut(nodeId, other, begins);
                cluster.network().cut(other, nodeId, begins);
            }
        }
        trace.onFault(
                cluster.scheduler().nowNs(),
                0,
                begins ? "partition" : "heal",
                begins ? nodeId + " |" + others : "all hear each other again");
        return this;
    }

    /** Sets the fraction of lost messages, from 0 to 1. */
    ShowCase drop(final double probability) {
        cluster.weather().drop(probability);
        return this;
    }

    /** Tells the leader to write a snapshot. */
    ShowCase takeSnapshot() {
        cluster.operator().takeSnapshot(leaderId());
        trace.onFault(cluster.scheduler().nowNs(), leaderId(), "snapshot", "the leader is asked for a snapshot");
        return this;
    }

    /** Tells the leader to change the membership. */
    ShowCase change(final MembershipChange change, final String text) {
        trace.onFault(cluster.scheduler().nowNs(), leaderId(), "membership", text);
        asked = node(leaderId()).node().changeMembership(change);
        return this;
    }
}
