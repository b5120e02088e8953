package io.balsa.simulation.liveness;

import static io.balsa.simulation.SimViolation.require;

import io.balsa.disk.Disk;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.service.ComparedMachine;
import io.balsa.simulation.service.ServiceMachines;
import io.balsa.simulation.service.TypedRegisters;
import io.balsa.statemachine.StateMachine;

/**
 * Gives the nodes a typed state machine, and checks how they compare their states. In half of the runs, one node has a wrong hash, and the
 * nodes must report it. They must never report a node whose state is right.
 *
 * <p>Threading: one thread.
 */
public final class ComparisonChecker implements ServiceMachines {
    static final String PROPERTY = "replicas that differ are reported";

    private static final int ENTRIES_BETWEEN = 10;
    private static final int MOST_RESPONSE_BYTES = 1 << 17;

    private final SimCluster cluster;
    /** 0 for none. */
    private final int wrongId;

    private boolean wasCompared;
    private boolean wasReported;

    public ComparisonChecker(final SimCluster cluster) {
        this.cluster = cluster;
        wrongId = cluster.random("wrong state", 0).below(2);
    }

    @Override
    public StateMachine create(final int nodeId, final int build, final StateMachine registers, final Disk disk) {
        final StateMachine typed = new TypedRegisters(registers, MOST_RESPONSE_BYTES);
        return wrongId == 0 ? typed : new ComparedMachine(typed, 0, nodeId == wrongId ? 0 : Long.MAX_VALUE);
    }

    @Override
    public long entriesBetweenComparisons() {
        return ENTRIES_BETWEEN;
    }

    /** Checks the current reports of the running nodes. */
    public void look() {
        for (final SimMachine machine : cluster.machines()) {
            final SteppedNode node = machine.node();
            if (node != null && machine.nodeId() != wrongId) {
                final long count = node.differentStates();
                require(count <= (wrongId == 0 ? 0 : 1), PROPERTY, "node=%d reports a right replica", machine.nodeId());
                wasReported |= count > 0;
                wasCompared |= node.comparedIndex() > 0;
            }
        }
    }

    /** Checks the whole run, after the cluster has worked without faults. */
    public void check() {
        look();
        final boolean isEnough = cluster.settings().nodeCount() > 1
                && cluster.checkers().committed().lastIndex() > 10 * ENTRIES_BETWEEN;
        require(!isEnough || wasCompared, PROPERTY, "the nodes never compare their states");
        require(!isEnough || wrongId == 0 || wasReported, PROPERTY, "no node reports node=%d", wrongId);
    }
}
