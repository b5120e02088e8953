package io.balsa.simulation.run;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.consensus.membership.MembershipChange.Transition;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.Moment;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.settings.AddressSettings;
import java.util.concurrent.CompletableFuture;

/** Requests membership changes and leadership transfers from the leader. Rejections are allowed. */
final class MembershipFaults {
    private static final Operation[] OPERATIONS = {Operation.ADD_VOTER, Operation.ADD_LEARNER, Operation.REMOVE};
    private static final Transition[] TRANSITIONS = Transition.values();

    private final SimCluster cluster;

    MembershipFaults(final SimCluster cluster) {
        this.cluster = cluster;
    }

    /** Requests one or two changes at once; {@code choice} selects them. */
    void change(final long choice) {
        final SimMachine leader = cluster.leader();
        final SteppedNode node = leader == null ? null : leader.node();
        if (leader == null || node == null) {
            return;
        }
        final int nodes = cluster.settings().nodeCount();
        final Membership now = node.raft().membership();
        if (now.isJoint() && !now.autoLeave()) {
            final CompletableFuture<Membership> unused = cluster.requests().change(node, MembershipChange.leaveJoint());
            return;
        }
        final MembershipChange.Builder change = MembershipChange.builder();
        long rest = choice;
        for (int i = 1 + (int) (choice & 1); i > 0; i--) {
            rest >>= 2;
            final int subject = 1 + (int) (rest / 4 % nodes);
            if (!mayChange(subject, node)) {
                return;
            }
            change.add(OPERATIONS[(int) (rest % OPERATIONS.length)], subject);
            cluster.machine(subject).comeBack();
            rest >>= 4;
        }
        change.transition(TRANSITIONS[(int) (rest % TRANSITIONS.length)]);
        final CompletableFuture<Void> unused =
                cluster.requests().change(node, change.build()).thenAccept(this::tellRemoved);
    }

    /** If nodes do not announce their addresses, an operator first adds the address to the settings of all nodes. */
    private boolean mayChange(final int nodeId, final SteppedNode leading) {
        final AddressSettings addresses = cluster.settings().addresses();
        return addresses == null
                ? cluster.machines().stream().allMatch(machine -> machine.knows(nodeId))
                : nodeId != addresses.anchorId() && leading.addressOf(nodeId) != null;
    }

    /** A removed node may be switched off at once, even if it is the leader that reports the removal. */
    private void tellRemoved(final Membership next) {
        for (final SimMachine machine : cluster.machines()) {
            if (machine.isRunning() && !next.contains(machine.nodeId())) {
                cluster.moments().on(Moment.REMOVED, machine.nodeId());
            }
        }
    }

    /** Tells the leader to transfer its leadership to a node, or first to another one and then at once to this one. */
    void transfer(final int targetId, final int firstId) {
        final SimMachine leader = cluster.leader();
        final SteppedNode node = leader == null ? null : leader.node();
        if (leader != null && node != null && leader.nodeId() != targetId) {
            if (firstId != targetId && firstId != leader.nodeId()) {
                final CompletableFuture<Void> unused = cluster.requests().lead(node, firstId);
            }
            final CompletableFuture<Void> unused = cluster.requests().lead(node, targetId);
        }
    }
}
