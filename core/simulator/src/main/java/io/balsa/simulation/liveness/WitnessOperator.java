package io.balsa.simulation.liveness;

import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * An operator who adds the witnesses, and adds nodes again that faults have removed.
 *
 * <p>After the faults, all nodes must become voters. Then each one is switched off in turn, and the others must commit without it. The only
 * exception is a witness with a longer log than all remaining full nodes: the cluster may then wait.
 *
 * <p>Threading: one thread.
 */
public final class WitnessOperator {
    static final String PROPERTY = "a witness replaces a lost node";

    private static final long STEP_NS = 20_000_000L;
    private static final double REQUEST_NS = 200e6;
    /** Under load, a returning member first gets many entries. */
    private static final long BOUND_NS = 10_000_000_000L;
    /** The order of logs in elections. */
    private static final Comparator<RaftStatus> BY_LOG =
            Comparator.comparingLong(RaftStatus::lastTerm).thenComparingLong(RaftStatus::lastIndex);

    private final SimCluster cluster;
    private final SimRandom random;
    private final long stormNs;

    /** Chooses the witnesses, and plans requests until the end of the faults. Call this before the start of the cluster. */
    public WitnessOperator(final SimCluster cluster, final long stormNs) {
        this.cluster = cluster;
        this.stormNs = stormNs;
        random = cluster.random("witnesses", 0);
        cluster.settings().useWitnesses();
        cluster.machines().forEach(SimMachine::configure);
        planRequest();
    }

    private void planRequest() {
        cluster.scheduler().after(1 + random.exponential(REQUEST_NS), () -> {
            if (cluster.scheduler().nowNs() < stormNs) {
                final SimMachine leader = cluster.leader();
                final SteppedNode node = leader == null ? null : leader.node();
                final int nodeId = 1 + random.below(cluster.settings().nodeCount());
                if (node != null && !node.raft().membership().isVoter(nodeId)) {
                    final CompletableFuture<?> unused = add(node, nodeId);
                }
                planRequest();
            }
        });
    }

    private CompletableFuture<?> add(final SteppedNode leading, final int nodeId) {
        final Operation operation = cluster.settings().isWitness(nodeId) ? Operation.ADD_WITNESS : Operation.ADD_VOTER;
        return cluster.requests().change(leading, MembershipChange.of(operation, nodeId));
    }

    /** Called when the faults end. Afterwards, all nodes are voters and run. */
    public void loseEachNode() {
        final CalmOperator operator = new CalmOperator(cluster);
        awaitCommit("although all nodes run");
        await(() -> cluster.requests().unansweredBy(operator.leading()) == null, "a request never ends");
        final Membership members = operator.leading().raft().membership();
        if (members.isJoint() && !members.autoLeave()) {
            operator.leaveJoint();
        }
        for (final SimMachine machine : cluster.machines()) {
            operator.succeed("for node " + machine.nodeId(), node -> add(node, machine.nodeId()));
        }
        if (cluster.machines().size() > 2) {
            cluster.machines().forEach(this::lose);
        }
    }

    private void lose(final SimMachine lost) {
        awaitCommit("although all nodes run");
        await(
                () -> cluster.machines().stream()
                        .allMatch(machine -> machine.damage().isWhole()),
                "a node stays behind");
        lost.retire();
        // The last messages of the lost node arrive.
        pass(STEP_NS);
        if (BY_LOG.compare(longestLog(false), longestLog(true)) >= 0 || cluster.leader() != null) {
            awaitCommit("without node " + lost.nodeId());
        }
        lost.comeBack();
    }

    /** Returns the running node with the longest log, among the full nodes or among all. */
    private RaftStatus longestLog(final boolean withWitnesses) {
        final List<RaftStatus> logs = cluster.machines().stream()
                .filter(machine -> withWitnesses || !cluster.settings().isWitness(machine.nodeId()))
                .map(SimMachine::node)
                .filter(Objects::nonNull)
                .map(SteppedNode::raft)
                .toList();
        return Collections.max(logs, BY_LOG);
    }

    private void awaitCommit(final String circumstances) {
        final long committed = cluster.checkers().committed().lastIndex();
        await(() -> cluster.checkers().committed().lastIndex() > committed, "nothing is committed " + circumstances);
    }

    private void await(final BooleanSupplier condition, final String otherwise) {
        final long endNs = cluster.scheduler().nowNs() + BOUND_NS;
        while (!condition.getAsBoolean()) {
            if (cluster.scheduler().nowNs() >= endNs) {
                throw new SimViolation(PROPERTY, otherwise + ":" + LivenessChecker.describe(cluster));
            }
            pass(STEP_NS);
        }
    }

    private void pass(final long ns) {
        cluster.scheduler().runUntil(cluster.scheduler().nowNs() + ns);
    }
}
