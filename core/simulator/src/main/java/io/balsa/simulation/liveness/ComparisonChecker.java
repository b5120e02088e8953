package io.balsa.simulation.liveness;

import static io.balsa.simulation.SimViolation.require;

import io.balsa.disk.Disk;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.service.ComparedMachine;
import io.balsa.simulation.service.ServiceMachines;
import io.balsa.simulation.service.TypedRegisters;
import io.balsa.statemachine.StateHash;
import io.balsa.statemachine.StateMachine;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives the nodes a typed state machine, and checks how they compare their states. A node with a wrong hash must be reported and
 * quarantined, and then answers no query. No other node may be, and a majority always stays in service.
 *
 * <p>Threading: one thread.
 */
public final class ComparisonChecker implements ServiceMachines {
    static final String PROPERTY = "replicas that differ are quarantined";

    /** Which hashes are wrong until {@link #cure}. */
    private enum Errors {
        NONE,
        OF_ONE_NODE,
        /** Like a service that sometimes saves equal states as unequal bytes. */
        NOW_AND_THEN
    }

    /** A quarantine as it was last seen. */
    private record Seen(SteppedNode node, long index, long queryCount) {}

    private static final int WRONG_ID = 1;
    private static final int ENTRIES_BETWEEN = 10;
    private static final int MOST_RESPONSE_BYTES = 1 << 17;
    private static final long STEP_NS = 20_000_000L;
    private static final long BOUND_NS = 20_000_000_000L;

    private final SimCluster cluster;
    private final Errors errors;
    private final Map<Integer, Seen> quarantines = new HashMap<>();

    private boolean isCured;
    private boolean wasCompared;
    private boolean wasReported;

    public ComparisonChecker(final SimCluster cluster) {
        this.cluster = cluster;
        errors = Errors.values()[cluster.random("wrong state", 0).below(Errors.values().length)];
    }

    @Override
    public StateMachine create(final int nodeId, final int build, final StateMachine registers, final Disk disk) {
        final StateMachine typed = new TypedRegisters(registers, MOST_RESPONSE_BYTES);
        return errors == Errors.NONE ? typed : new ComparedMachine(typed, index -> isWrong(nodeId, index) ? 1 : 0);
    }

    private boolean isWrong(final int nodeId, final long index) {
        return !isCured && (errors == Errors.OF_ONE_NODE ? nodeId == WRONG_ID : StateHash.mix(index, nodeId) % 3 == 0);
    }

    @Override
    public long entriesBetweenComparisons() {
        return ENTRIES_BETWEEN;
    }

    /** Checks the current reports and quarantines of the running nodes. */
    public void look() {
        for (final SimMachine machine : cluster.machines()) {
            final SteppedNode node = machine.node();
            final Seen before = quarantines.remove(machine.nodeId());
            if (node != null) {
                lookAt(machine.nodeId(), node, before);
            }
        }
        require(
                2 * quarantines.size() < cluster.machines().size(),
                PROPERTY,
                "no majority is left in service: quarantined=%s",
                quarantines.keySet());
    }

    private void lookAt(final int nodeId, final SteppedNode node, final @Nullable Seen before) {
        final long index = node.replica().local().store().quarantine().index();
        final long queryCount = node.replica().applier().queryCount();
        if (index != 0) {
            quarantines.put(nodeId, new Seen(node, index, queryCount));
            require(
                    before == null
                            || !before.node.equals(node)
                            || before.index != index
                            || before.queryCount == queryCount,
                    PROPERTY,
                    "node=%d answers queries in its quarantine",
                    nodeId);
        }
        wasCompared |= node.comparedIndex() > 0;
        if (errors == Errors.NONE || (errors == Errors.OF_ONE_NODE && nodeId != WRONG_ID)) {
            final long count = node.differentStates();
            require(count <= (errors == Errors.NONE ? 0 : 1), PROPERTY, "node=%d reports a right replica", nodeId);
            require(!node.replica().applier().isQuarantined(), PROPERTY, "node=%d is right, but quarantined", nodeId);
            wasReported |= count > 0;
        }
    }

    /** Without faults, waits for the quarantine of the wrong node. Then makes all hashes right, and waits until all nodes serve. */
    public void cure() {
        final int nodeCount = cluster.settings().nodeCount();
        if (errors == Errors.OF_ONE_NODE && nodeCount > 1) {
            await(
                    () -> nodeCount == 2 ? wasReported : quarantines.containsKey(WRONG_ID),
                    "the wrong node is not found");
        }
        isCured = true;
        final long curedIndex = cluster.checkers().committed().lastIndex();
        await(() -> cluster.machines().stream().allMatch(each -> isInService(each, curedIndex)), "a quarantine lasts");
    }

    /** A hash from before the cure can still start a quarantine, until a later one has been compared. */
    private boolean isInService(final SimMachine machine, final long curedIndex) {
        final SteppedNode node = machine.node();
        return errors == Errors.NONE
                || cluster.settings().nodeCount() == 1
                || (node != null
                        && node.comparedIndex() > curedIndex + ENTRIES_BETWEEN
                        && node.differentStates() == 0
                        && !node.replica().applier().isQuarantined());
    }

    private void await(final BooleanSupplier condition, final String failure) {
        final long endNs = cluster.scheduler().nowNs() + BOUND_NS;
        for (look(); !condition.getAsBoolean(); look()) {
            require(cluster.scheduler().nowNs() < endNs, PROPERTY, "%s:%s", failure, LivenessChecker.describe(cluster));
            cluster.scheduler().runUntil(cluster.scheduler().nowNs() + STEP_NS);
        }
    }

    /** Checks the whole run, after the cluster has worked without faults. */
    public void check() {
        look();
        final boolean isEnough = cluster.settings().nodeCount() > 1
                && cluster.checkers().committed().lastIndex() > 10 * ENTRIES_BETWEEN;
        require(!isEnough || wasCompared, PROPERTY, "the nodes never compare their states");
    }
}
