package io.balsa.simulation.liveness;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * In the calm, requests of an operator must succeed: another leader, one voter less, and the same voter added again.
 *
 * <p>Threading: one thread.
 */
final class CalmOperator {
    private static final long STEP_NS = 20_000_000L;
    /** Time for several elections, as for everything in the calm. */
    private static final long BOUND_NS = 3_000_000_000L;

    private final SimCluster cluster;

    CalmOperator(final SimCluster cluster) {
        this.cluster = cluster;
    }

    /** Makes each request in turn. With a single node, it requests no other leader and removes no voter. */
    void run() {
        if (leading().raft().membership().isJoint()) {
            leaveJoint();
        }
        final SteppedNode leading = leading();
        final int leaderId = leading.raft().leaderId();
        final Membership members = leading.raft().membership();
        final int otherId = Arrays.stream(members.voters())
                .filter(voterId -> voterId != leaderId && !members.isWitness(voterId))
                .findFirst()
                .orElse(leaderId);
        if (otherId != leaderId) {
            succeed("for another leader", node -> cluster.requests().lead(node, otherId));
        }
        if (otherId != leaderId && 2 * members.witnesses().length < members.voters().length) {
            succeed("for a voter less", node -> change(node, MembershipChange.of(Operation.REMOVE, leaderId)));
            upgrade(cluster.machine(leaderId));
            succeed("for a voter more", node -> change(node, MembershipChange.of(Operation.ADD_VOTER, leaderId)));
        }
    }

    /** The other nodes may meanwhile have activated a version of commands that this node does not support. */
    private void upgrade(final SimMachine machine) {
        if (cluster.settings().builds().isOutdated(machine.nodeId())) {
            cluster.settings().builds().upgrade(machine.nodeId());
            machine.restart(STEP_NS);
        }
    }

    /** The leader may have left it meanwhile, by itself or for an earlier request. */
    void leaveJoint() {
        succeed(
                "to leave a joint membership",
                leader -> leader.raft().membership().isJoint()
                        ? change(leader, MembershipChange.leaveJoint())
                        : CompletableFuture.completedFuture(null));
    }

    private CompletableFuture<?> change(final SteppedNode node, final MembershipChange change) {
        return cluster.requests().change(node, change);
    }

    /** A new leader rejects requests for a moment, so repeat the request until it is accepted. */
    void succeed(final String what, final Function<SteppedNode, CompletableFuture<?>> request) {
        final long endNs = cluster.scheduler().nowNs() + BOUND_NS;
        CompletableFuture<?> asked = request.apply(leading());
        pass(endNs, what, asked);
        while (!asked.isDone() || asked.isCompletedExceptionally()) {
            if (asked.isDone()) {
                asked = request.apply(leading());
            }
            pass(endNs, what, asked);
        }
        cluster.requests().check();
    }

    /** Returns the leader. After the leader was removed, there may be none for a moment. */
    SteppedNode leading() {
        final long endNs = cluster.scheduler().nowNs() + BOUND_NS;
        while (true) {
            final SimMachine leader = cluster.leader();
            final SteppedNode node = leader == null ? null : leader.node();
            if (node != null) {
                return node;
            }
            pass(endNs, "for anything without a leader", CompletableFuture.completedFuture(null));
        }
    }

    private void pass(final long endNs, final String what, final CompletableFuture<?> asked) {
        if (cluster.scheduler().nowNs() > endNs) {
            final String outcome = asked.handle((done, refused) -> refused == null ? "" : refused.getMessage())
                    .getNow("no answer");
            throw new SimViolation(
                    LivenessChecker.PROPERTY,
                    "an operator asks in vain " + what + ", though all is calm: " + outcome + ";"
                            + LivenessChecker.describe(cluster));
        }
        cluster.scheduler().runUntil(cluster.scheduler().nowNs() + STEP_NS);
    }
}
