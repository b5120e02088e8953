package io.balsa.simulation.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.RunTrace;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.settings.SimLoad;
import io.balsa.testing.QuietNodes;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import io.balsa.testing.Thoroughness;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Cuts the power at each disk operation in turn, or lets each read fail, while a node installs a snapshot. The node receives and publishes
 * the snapshot, makes its log continue after it, and loads it. Afterwards, the node has either the old or the new state, and catches up.
 * All checkers are active.
 */
@ExtendWith(QuietNodes.class)
@Slow
class SnapshotInstallCrashTest {
    private static final long SEED = 11;
    private static final long STEP_NS = 1_000_000L;
    private static final long BOUND_NS = 60_000_000_000L;
    /** Distance between the disk operations at which the power is cut. */
    private static final int OPERATIONS_BETWEEN = Thoroughness.cases(3, 1);

    @Thorough
    @ParameterizedTest
    @EnumSource(Survival.class)
    void shouldCatchUpWhenThePowerIsCutDuringTheInstallationOfASnapshot(final Survival survival) {
        assertThat(cutEverywhere(SimMachine::comeBack, survival)).isGreaterThan(12);
    }

    /** Its log has never had an entry. */
    @Thorough
    @ParameterizedTest
    @EnumSource(Survival.class)
    void shouldCatchUpWhenThePowerIsCutWhileAnEmptyNodeInstallsItsFirstSnapshot(final Survival survival) {
        assertThat(cutEverywhere(SimMachine::startEmpty, survival)).isGreaterThan(12);
    }

    @Test
    void shouldCatchUpWhenAnyReadFailsWhileASnapshotIsInstalled() {
        int read = 1;
        while (isHitWhileInstalling(SimMachine::comeBack, failRead(read), SimDisk::hasFailed)) {
            read++;
        }
        assertThat(read).isGreaterThan(3);
    }

    private static Consumer<SimMachine> failRead(final int read) {
        return machine -> machine.disk().failReadAfter(read);
    }

    /** Returns the number of disk operations of an installation. */
    private static int cutEverywhere(final Consumer<SimMachine> start, final Survival survival) {
        int operation = 1 + survival.ordinal() % OPERATIONS_BETWEEN;
        while (isCutWhileInstalling(start, operation, survival)) {
            operation += OPERATIONS_BETWEEN;
        }
        return operation;
    }

    private static boolean isCutWhileInstalling(
            final Consumer<SimMachine> start, final int operation, final Survival survival) {
        return isHitWhileInstalling(start, machine -> machine.cutPowerAtOperation(operation, survival), disk -> false);
    }

    /** Returns whether the node ended before it had installed the snapshot, or the disk error occurred anyway. */
    private static boolean isHitWhileInstalling(
            final Consumer<SimMachine> start, final Consumer<SimMachine> fault, final Predicate<SimDisk> isHit) {
        final SimCluster cluster = new SimCluster(SEED, 3, 2, 0, SimLoad.of(500_000), RunTrace.NONE);
        cluster.start();
        run(cluster, () -> cluster.leader() != null && commitIndex(cluster) > 20);
        final SimMachine away = cluster.machine(leaderId(cluster) % 3 + 1);
        away.retire();
        while (!isLogCutBehind(cluster, 100)) {
            final long target = commitIndex(cluster) + 100;
            run(cluster, () -> commitIndex(cluster) > target);
            cluster.operator().takeSnapshot(leaderId(cluster));
        }
        start.accept(away);
        run(cluster, () -> away.isRunning() && nodeOf(away).raft().pendingSnapshotIndex() > 0);

        final SimDisk disk = away.disk();
        final long offeredIndex = nodeOf(away).raft().pendingSnapshotIndex();
        fault.accept(away);
        run(cluster, () -> away.disk() != disk || nodeOf(away).appliedIndex() >= offeredIndex);
        final boolean hit = away.disk() != disk || isHit.test(disk);

        disk.heal();
        final long target = commitIndex(cluster) + 20;
        run(cluster, () -> away.isRunning() && nodeOf(away).appliedIndex() > target);
        return hit;
    }

    private static boolean isLogCutBehind(final SimCluster cluster, final long index) {
        return nodeOf(Objects.requireNonNull(cluster.leader())).raft().baseIndex() > index;
    }

    private static int leaderId(final SimCluster cluster) {
        return Objects.requireNonNull(cluster.leader()).nodeId();
    }

    private static long commitIndex(final SimCluster cluster) {
        final SimMachine leader = cluster.leader();
        return leader == null ? 0 : nodeOf(leader).raft().commitIndex();
    }

    private static SteppedNode nodeOf(final SimMachine machine) {
        return Objects.requireNonNull(machine.node());
    }

    private static void run(final SimCluster cluster, final BooleanSupplier isDone) {
        final long endNs = cluster.scheduler().nowNs() + BOUND_NS;
        while (!isDone.getAsBoolean()) {
            assertThat(cluster.scheduler().nowNs()).as("simulated time").isLessThan(endNs);
            cluster.scheduler().runUntil(cluster.scheduler().nowNs() + STEP_NS);
        }
    }
}
