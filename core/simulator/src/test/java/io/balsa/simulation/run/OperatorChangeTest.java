package io.balsa.simulation.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.consensus.Refusal;
import io.balsa.consensus.Role;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.node.ChangeException;
import io.balsa.node.RaftNode;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.RunTrace;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.settings.SimLoad;
import io.balsa.testing.QuietNodes;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Requests of an operator take effect, or are rejected with a reason. */
@ExtendWith(QuietNodes.class)
class OperatorChangeTest {
    private static final long SECOND_NS = 1_000_000_000L;

    private static SimCluster started(final int nodeCount) {
        final SimCluster cluster = new SimCluster(7, nodeCount, 1, 0, SimLoad.of(5_000_000), RunTrace.NONE);
        cluster.start();
        pass(cluster);
        return cluster;
    }

    private static void pass(final SimCluster cluster) {
        cluster.scheduler().runUntil(cluster.scheduler().nowNs() + 2 * SECOND_NS);
    }

    private static SimMachine leader(final SimCluster cluster) {
        return Objects.requireNonNull(cluster.leader());
    }

    private static RaftNode node(final SimMachine machine) {
        return Objects.requireNonNull(machine.node()).node();
    }

    @Test
    void shouldReturnTheMembershipWhenAVoterIsRemoved() {
        final SimCluster cluster = started(3);
        final int removedId = leader(cluster).nodeId() % 3 + 1;

        final CompletableFuture<Membership> done =
                node(leader(cluster)).changeMembership(MembershipChange.of(Operation.REMOVE, removedId));
        pass(cluster);

        assertThat(done).isCompleted();
        assertThat(done.join().contains(removedId)).isFalse();
        assertThat(node(leader(cluster)).status().membership()).isEqualTo(done.join());
    }

    @Test
    void shouldEndTheJointMembershipWhenTwoVotersChangeTogether() {
        final SimCluster cluster = started(5);
        final int leaderId = leader(cluster).nodeId();
        final MembershipChange change = MembershipChange.builder()
                .remove(leaderId % 5 + 1)
                .remove((leaderId + 1) % 5 + 1)
                .build();

        final CompletableFuture<Membership> done = node(leader(cluster)).changeMembership(change);
        pass(cluster);

        assertThat(done.join().isJoint()).isFalse();
        assertThat(done.join().voters()).hasSize(3);
    }

    @Test
    void shouldRejectARequestWithAReasonWhenTheNodeIsNotTheLeader() {
        final SimCluster cluster = started(3);
        final SimMachine follower = cluster.machine(leader(cluster).nodeId() % 3 + 1);

        final CompletableFuture<Membership> change =
                node(follower).changeMembership(MembershipChange.of(Operation.REMOVE, 1));
        final CompletableFuture<Void> transfer = node(follower).transferLeadership(1);
        pass(cluster);

        for (final CompletableFuture<?> refused : new CompletableFuture<?>[] {change, transfer}) {
            assertThatThrownBy(refused::join)
                    .hasCauseInstanceOf(ChangeException.class)
                    .cause()
                    .hasMessageContaining("reason=NOT_LEADER")
                    .extracting("refusal")
                    .isEqualTo(Refusal.NOT_LEADER);
        }
    }

    @Test
    void shouldHaveANewLeaderAfterATransfer() {
        final SimCluster cluster = started(3);
        final int targetId = leader(cluster).nodeId() % 3 + 1;

        final CompletableFuture<Void> done = node(leader(cluster)).transferLeadership(targetId);
        pass(cluster);

        assertThat(done).isCompleted();
        assertThat(leader(cluster).nodeId()).isEqualTo(targetId);
    }

    @Test
    void shouldAnswerAtOnceWhenANewVoterIsRemovedBeforeItVotes() {
        final SimCluster cluster = started(3);
        final int joiningId = leader(cluster).nodeId() % 3 + 1;
        final RaftNode leader = node(leader(cluster));
        final CompletableFuture<Membership> gone =
                leader.changeMembership(MembershipChange.of(Operation.REMOVE, joiningId));
        pass(cluster);
        assertThat(gone).isCompleted();
        cluster.machine(joiningId).pause(true);
        final CompletableFuture<Membership> added =
                leader.changeMembership(MembershipChange.of(Operation.ADD_VOTER, joiningId));
        cluster.scheduler().runUntil(cluster.scheduler().nowNs() + SECOND_NS / 100);
        assertThat(leader.status().membership().isLearner(joiningId)).isTrue();

        final CompletableFuture<Membership> removed =
                leader.changeMembership(MembershipChange.of(Operation.REMOVE, joiningId));
        cluster.scheduler().runUntil(cluster.scheduler().nowNs() + SECOND_NS / 100);

        assertThat(removed).isCompleted();
        assertThatThrownBy(added::join).hasMessageContaining("another change has removed the new voter");
    }

    /** The commit index is not on disk. The remaining node must not ask the removed one for its vote. */
    @Test
    void shouldBecomeLeaderAloneAfterAPowerCutWhenTheOtherVoterWasRemoved() {
        final SimCluster cluster = started(2);
        final SimMachine left = leader(cluster);
        final SimMachine gone = cluster.machine(3 - left.nodeId());
        final CompletableFuture<Membership> done =
                node(left).changeMembership(MembershipChange.of(Operation.REMOVE, gone.nodeId()));
        pass(cluster);
        assertThat(done).isCompleted();

        gone.cutPower(Survival.ALL, Long.MAX_VALUE / 2);
        left.cutPower(Survival.FORCED_ONLY, SECOND_NS / 10);
        pass(cluster);

        final SteppedNode node = Objects.requireNonNull(left.node());
        assertThat(node.raft().role()).isEqualTo(Role.LEADER);
        assertThat(node.raft().membership().voters()).containsExactly(left.nodeId());
    }

    /** Until the remaining nodes know that the change is committed, they wait for the votes of the removed ones. */
    @Slow
    @Test
    void shouldHaveALeaderWhenRemovedNodesIncludingTheLeaderAreSwitchedOffAtOnce() {
        final SimCluster cluster = started(5);
        final SimMachine leader = leader(cluster);
        final List<SimMachine> others =
                cluster.machines().stream().filter(machine -> machine != leader).toList();
        change(cluster, replacement(List.of(), others.subList(2, 4)));

        final List<SimMachine> removed = List.of(leader, others.get(0));
        final CompletableFuture<Void> switchedOff = node(leader)
                .changeMembership(replacement(others.subList(2, 4), removed))
                .thenRun(() -> cluster.scheduler().after(0, () -> removed.forEach(SimMachine::retire)));
        pass(cluster);
        pass(cluster);

        assertThat(switchedOff).isCompleted();
        assertThat(others.subList(1, 4)).contains(leader(cluster));
    }

    @Test
    void shouldBecomeLeaderAloneWhenTheOtherNodeRemovedItselfAndIsSwitchedOff() {
        final SimCluster cluster = started(2);
        final SimMachine removed = leader(cluster);

        final CompletableFuture<Void> switchedOff = node(removed)
                .changeMembership(MembershipChange.of(Operation.REMOVE, removed.nodeId()))
                .thenRun(() -> cluster.scheduler().after(0, removed::retire));
        pass(cluster);

        assertThat(switchedOff).isCompleted();
        assertThat(leader(cluster).nodeId()).isEqualTo(3 - removed.nodeId());
    }

    /** Two of three voters are a majority, so the new voter must already know that it is one. */
    @Test
    void shouldHaveALeaderWhenTheOldOneLosesPowerAfterAddingAVoter() {
        final SimCluster cluster = started(3);
        final SimMachine leader = leader(cluster);
        final int addedId = leader.nodeId() % 3 + 1;
        change(cluster, MembershipChange.of(Operation.REMOVE, addedId));

        addThenCutPower(cluster, leader, MembershipChange.of(Operation.ADD_VOTER, addedId));

        assertThat(leader(cluster)).isNotSameAs(leader);
    }

    @Test
    void shouldHaveALeaderWhenTheOldOneLosesPowerAfterAddingTwoVoters() {
        final SimCluster cluster = started(4);
        final SimMachine leader = leader(cluster);
        final List<SimMachine> added = cluster.machines().stream()
                .filter(machine -> machine != leader)
                .limit(2)
                .toList();
        change(cluster, replacement(List.of(), added));

        addThenCutPower(cluster, leader, replacement(added, List.of()));

        assertThat(leader(cluster)).isNotSameAs(leader);
    }

    /** A voter that has just joined loses its disk in a power cut of all machines. Only the others know that it had entries. */
    @Test
    void shouldRememberANewVoterWhenAllMachinesLosePower() {
        final SimCluster cluster = started(3);

        cluster.machines().forEach(machine -> machine.cutPower(Survival.FORCED_ONLY, Long.MAX_VALUE / 2));

        assertThat(cluster.machines()).allMatch(machine -> machine.directory().remembers(machine.nodeId() % 3 + 1, 0));
    }

    private static void addThenCutPower(
            final SimCluster cluster, final SimMachine leader, final MembershipChange change) {
        final CompletableFuture<Void> added = node(leader)
                .changeMembership(change)
                .thenRun(() ->
                        cluster.scheduler().after(0, () -> leader.cutPower(Survival.FORCED_ONLY, Long.MAX_VALUE / 2)));
        pass(cluster);
        pass(cluster);
        assertThat(added).isCompleted();
    }

    private static Membership change(final SimCluster cluster, final MembershipChange change) {
        final CompletableFuture<Membership> done = node(leader(cluster)).changeMembership(change);
        pass(cluster);
        return done.join();
    }

    private static MembershipChange replacement(final List<SimMachine> joining, final List<SimMachine> leaving) {
        final MembershipChange.Builder change = MembershipChange.builder();
        joining.forEach(machine -> change.addVoter(machine.nodeId()));
        leaving.forEach(machine -> change.remove(machine.nodeId()));
        return change.build();
    }

    /** The second transfer replaces the first one. */
    @Test
    void shouldReportEachResultWhenTwoTransfersAreRequestedAtOnce() {
        final SimCluster cluster = started(3);
        final SimMachine leader = leader(cluster);
        final int firstId = leader.nodeId() % 3 + 1;
        final int secondId = firstId % 3 + 1;

        final CompletableFuture<Void> first = node(leader).transferLeadership(firstId);
        final CompletableFuture<Void> second = node(leader).transferLeadership(secondId);
        pass(cluster);

        assertThat(first).isCompletedExceptionally();
        assertThat(second).isCompleted();
        assertThat(leader(cluster).nodeId()).isEqualTo(secondId);
    }

    /**
     * With two voters, both are needed for a majority. The leader could no longer commit anything, not even the removal of the new voter.
     */
    @Test
    void shouldRejectAVoterThatIsNotConnected() {
        final SimCluster cluster = started(2);
        final SimMachine leader = leader(cluster);
        final SimMachine absent = cluster.machine(3 - leader.nodeId());
        change(cluster, MembershipChange.of(Operation.REMOVE, absent.nodeId()));
        absent.retire();
        pass(cluster);

        final CompletableFuture<Membership> refused =
                node(leader).changeMembership(MembershipChange.of(Operation.ADD_VOTER, absent.nodeId()));
        pass(cluster);

        assertThatThrownBy(refused::join)
                .hasCauseInstanceOf(ChangeException.class)
                .hasMessageContaining("reason=NOT_CONNECTED, absentId=" + absent.nodeId());
        assertThat(change(cluster, MembershipChange.of(Operation.ADD_LEARNER, absent.nodeId()))
                        .learners())
                .containsExactly(absent.nodeId());
    }

    /** Its disk is empty, but the leader remembers that it had entries. So it does not answer before the leader was confirmed. */
    @Test
    void shouldContinueWhenAFormerMemberReturnsAsAVoterWithAnEmptyDisk() {
        final SimCluster cluster = started(2);
        final SimMachine leader = leader(cluster);
        final SimMachine former = cluster.machine(3 - leader.nodeId());
        change(cluster, MembershipChange.of(Operation.REMOVE, former.nodeId()));
        former.retire();
        pass(cluster);

        former.startEmpty();
        final CompletableFuture<Membership> added =
                node(leader).changeMembership(MembershipChange.of(Operation.ADD_VOTER, former.nodeId()));
        pass(cluster);

        assertThat(added).isCompleted();
        assertThat(leader(cluster)).isSameAs(leader);
        assertThat(Objects.requireNonNull(former.node()).raft().mayVote()).isTrue();
    }

    /** To become leader again, it needs the vote of the emptied node, which does not vote before it has caught up. */
    @Thorough
    @Test
    void shouldHaveALeaderWhenTheOnlyVoterLosesPowerWhileAnEmptiedFormerMemberBecomesAVoter() {
        for (long afterNs = 1_000_000; afterNs < 60_000_000; afterNs += 3_000_000) {
            final SimCluster cluster = started(2);
            final SimMachine leader = leader(cluster);
            final SimMachine former = cluster.machine(3 - leader.nodeId());
            change(cluster, MembershipChange.of(Operation.REMOVE, former.nodeId()));
            former.retire();
            pass(cluster);
            former.startEmpty();
            pass(cluster);

            final CompletableFuture<Membership> unused =
                    node(leader).changeMembership(MembershipChange.of(Operation.ADD_VOTER, former.nodeId()));
            cluster.scheduler().runUntil(cluster.scheduler().nowNs() + afterNs);
            leader.cutPower(Survival.FORCED_ONLY, SECOND_NS / 10);
            pass(cluster);
            pass(cluster);

            assertThat(cluster.leader()).as("power cut after %d ns", afterNs).isNotNull();
        }
    }
}
