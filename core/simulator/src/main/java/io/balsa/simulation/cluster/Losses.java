package io.balsa.simulation.cluster;

import io.balsa.node.SteppedNode;
import io.balsa.simulation.fault.Effect;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Decides which nodes may lose acknowledged data: never more than a majority can tolerate. Once a node has recovered all of its data,
 * another one may lose some. This shows whether the recovery was complete.
 *
 * <p>Threading: one thread.
 */
public final class Losses {
    private final SimCluster cluster;
    private final Set<Integer> lacking = new LinkedHashSet<>();
    private boolean isAnyWholeAgain;
    private boolean doMembersChange;

    public Losses(final SimCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the node that loses data: the requested one if allowed, or one that has already lost some, or 0. */
    public int strike(final int nodeId) {
        forgetWhole();
        final int struck = lacking.isEmpty() || mayLack(nodeId)
                ? nodeId
                : lacking.iterator().next();
        if (!mayLack(struck)) {
            return 0;
        }
        if (lacking.add(struck) && isAnyWholeAgain) {
            cluster.effects().on(Effect.LOST_AFTER_ANOTHER);
        }
        if (doMembersChange) {
            cluster.effects().on(Effect.LOST_AMONG_OTHER_MEMBERS);
        }
        return struck;
    }

    /** Returns whether a node may be removed and start again with an empty disk. All other nodes must then have their data. */
    public boolean mayBeRenewed(final int nodeId) {
        return cluster.machines().stream()
                        .allMatch(machine -> machine.node() != null && hasSettledMembers(machine.node()))
                && mayMembersChange()
                && lacking.add(nodeId);
    }

    /** Returns whether the membership may change now. With few voters, one that has lost data could form a quorum. */
    public boolean mayMembersChange() {
        forgetWhole();
        doMembersChange |= lacking.isEmpty();
        return lacking.isEmpty();
    }

    private void forgetWhole() {
        for (final SimMachine machine : cluster.machines()) {
            if (lacking.contains(machine.nodeId()) && machine.damage().isWhole()) {
                lacking.remove(machine.nodeId());
                isAnyWholeAgain |= machine.damage().hasLost();
            }
        }
    }

    private boolean mayLack(final int nodeId) {
        if (cluster.settings().isWitness(cluster.settings().nodeCount())
                && !cluster.settings().isWitness(nodeId)) {
            // A full node may have the only copy of an entry.
            return false;
        }
        final Set<Integer> all = new LinkedHashSet<>(lacking);
        all.add(nodeId);
        final int nodeCount = cluster.settings().nodeCount();
        return isMinority(all, IntStream.rangeClosed(1, nodeCount).toArray())
                && ((!doMembersChange && cluster.settings().haveAllFounded())
                        || cluster.machines().stream().allMatch(machine -> isSettled(machine, all)));
    }

    /** Returns whether the membership of the node is certain, and only a minority of its voters lacks data. */
    private static boolean isSettled(final SimMachine machine, final Set<Integer> all) {
        final SteppedNode node = machine.node();
        return node != null
                && hasSettledMembers(node)
                && isMinority(all, node.raft().membership().voters());
    }

    private static boolean hasSettledMembers(final SteppedNode node) {
        return node.raft().unappliedMembershipIndex() == 0
                && !node.raft().membership().isJoint();
    }

    private static boolean isMinority(final Set<Integer> nodes, final int[] voters) {
        final long count = IntStream.of(voters).filter(nodes::contains).count();
        return 2 * count < voters.length;
    }
}
