package io.balsa.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.consensus.membership.Membership;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.Moment;
import io.balsa.simulation.RunTrace;
import io.balsa.simulation.fault.Fault;
import io.balsa.simulation.fault.FaultKind;
import io.balsa.simulation.network.SimConnection;
import io.balsa.simulation.run.FaultInjector;
import io.balsa.simulation.settings.SimLoad;
import io.balsa.testing.QuietNodes;
import io.balsa.testing.Slow;
import java.util.List;
import java.util.Objects;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Machines lose their disks, addresses and power, and return. */
@ExtendWith(QuietNodes.class)
class SimMachineTest {
    private static final long SECOND_NS = 1_000_000_000L;

    private final SimCluster cluster = new SimCluster(7, 3, 1, 0, SimLoad.of(5_000_000), RunTrace.NONE);

    private void pass(final double seconds) {
        cluster.scheduler().runUntil(cluster.scheduler().nowNs() + (long) (seconds * SECOND_NS));
    }

    private SimMachine leader() {
        return Objects.requireNonNull(cluster.leader());
    }

    private boolean isLearner(final SimMachine machine) {
        final Membership members =
                Objects.requireNonNull(leader().node()).raft().membership();
        return members.contains(machine.nodeId()) && !members.isVoter(machine.nodeId());
    }

    @Test
    void shouldBecomeAMemberWithAnEmptyDiskWhenReplaced() {
        cluster.start();
        pass(2);
        final SimMachine lost = leader();
        final long appliedIndex = Objects.requireNonNull(lost.node()).appliedIndex();

        lost.replace();
        assertThat(lost.isRunning()).isFalse();
        pass(0.2);
        assertThat(lost.isBeingReplaced()).isTrue();
        pass(3);

        assertThat(lost.isBeingReplaced()).isFalse();
        assertThat(Objects.requireNonNull(leader().node()).raft().membership().voters())
                .containsExactly(1, 2, 3);
        assertThat(Objects.requireNonNull(lost.node()).appliedIndex()).isGreaterThan(appliedIndex);
    }

    /** A node first returns as a learner. */
    @Slow
    @Test
    void shouldBecomeAVoterAgainWhenItsDiskIsLostDuringItsReturn() {
        cluster.start();
        pass(2);
        final SimMachine lost = cluster.machine(1 + leader().nodeId() % 3);
        lost.replace();
        while (!isLearner(lost)) {
            pass(0.001);
        }
        lost.retire();
        pass(1);
        assertThat(isLearner(lost)).as("no request waits for it").isTrue();

        lost.replace();
        pass(4);

        assertThat(lost.isBeingReplaced()).isFalse();
        assertThat(Objects.requireNonNull(leader().node()).raft().membership().voters())
                .containsExactly(1, 2, 3);
    }

    /** Otherwise, the other node could become leader through the vote of an empty disk, without entries that this node helped to commit. */
    @Test
    void shouldKeepItsDiskUntilTheOtherNodesKnowOfItsRemoval() {
        cluster.start();
        pass(2);
        final SimMachine leaving = leader();
        final SimMachine unaware = cluster.machine(1 + leaving.nodeId() % 3);
        unaware.pause(true);

        final SimDisk disk = leaving.disk();

        leaving.renew();
        pass(1);
        assertThat(leaving.disk()).isSameAs(disk);

        unaware.pause(false);
        pass(4);
        assertThat(leaving.isBeingReplaced()).isFalse();
    }

    @Test
    void shouldNotBeReachableAtANewAddressWhileOtherNodesHaveOldSettings() {
        cluster.start();
        pass(1);
        final SimConnection connection = cluster.network().connection(1, 3);
        assertThat(connection.isUp()).isTrue();

        cluster.settings().move(1);
        cluster.machine(1).restart(0);
        pass(1);
        assertThat(connection.isUp()).isFalse();

        cluster.machine(3).restart(0);
        pass(1);
        assertThat(connection.isUp()).isTrue();
    }

    @Test
    void shouldRunAtOnceWhenAllFaultsEnd() {
        final FaultInjector injector = new FaultInjector(cluster);
        final Fault crash = new Fault(FaultKind.CRASH, Moment.NONE, SECOND_NS, 0, 2, 1, 100 * SECOND_NS, 0);
        final Fault cut = new Fault(FaultKind.PARTITION, Moment.NONE, SECOND_NS, 0, 1, 1, 100 * SECOND_NS, 1);
        injector.plan(List.of(crash, cut));
        cluster.start();
        pass(2);
        assertThat(cluster.machine(2).isRunning()).isFalse();
        assertThat(cluster.network().connection(1, 3).isCutBothWays()).isTrue();

        injector.calm();

        assertThat(cluster.machine(2).isRunning()).isTrue();
        assertThat(cluster.network().connection(1, 3).isCutBothWays()).isFalse();
    }

    /** A host writes some files in futures, which catch all errors. If it is idle, no later operation ends its process. */
    @Test
    void shouldRebootWhenAllFaultsEndIfItsPowerCutWasCaught() {
        cluster.start();
        pass(1);
        final SimMachine machine = cluster.machine(1);
        final SteppedNode before = machine.node();
        machine.cutPowerAtOperation(1, Survival.ALL);
        final ThrowingCallable sync = () -> machine.disk().syncDirectory(machine.dataDirectory());
        assertThatThrownBy(sync).isInstanceOf(SimDisk.PowerCut.class);

        machine.heal();

        assertThat(machine.node()).isNotNull().isNotSameAs(before);
        assertThatCode(sync).doesNotThrowAnyException();
    }

    @Test
    void shouldEndItsProcessInTheNextStepIfItsPowerCutWasCaught() {
        cluster.start();
        pass(1);
        final SimMachine machine = cluster.machine(1);
        // Without a majority, the node writes nothing.
        List.of(2, 3).forEach(id -> cluster.machine(id).retire());
        pass(2);
        final SteppedNode before = machine.node();
        machine.cutPowerAtOperation(1, Survival.ALL);
        assertThatThrownBy(() -> machine.disk().syncDirectory(machine.dataDirectory()))
                .isInstanceOf(SimDisk.PowerCut.class);

        pass(0.5);

        assertThat(machine.node()).isNotNull().isNotSameAs(before);
    }

    @Test
    void shouldKeepItsProcessWhenAllFaultsEndBeforeOrLongAfterAPowerCut() {
        cluster.start();
        final SimMachine early = cluster.machine(1);
        final SimMachine late = cluster.machine(2);
        final SteppedNode cut = early.node();
        early.cutPowerAtOperation(1, Survival.ALL);
        pass(2);
        late.cutPowerAtOperation(1, Survival.ALL);
        final List<SteppedNode> before = List.of(early.node(), late.node());

        for (int times = 0; times < 2; times++) {
            cluster.machines().forEach(SimMachine::heal);
            pass(1);
        }

        assertThat(List.of(early.node(), late.node())).isEqualTo(before).doesNotContain(cut);
    }

    @Test
    void shouldStayDownUntilTheLongerOfTwoPowerCutsEnds() {
        cluster.start();
        pass(1);
        final SimMachine machine = cluster.machine(1);

        machine.cutPower(Survival.ALL, 2 * SECOND_NS);
        machine.cutPower(Survival.ALL, SECOND_NS);
        pass(1.5);
        assertThat(machine.isRunning()).isFalse();

        pass(1);
        assertThat(machine.isRunning()).isTrue();
    }
}
