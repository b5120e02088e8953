package io.balsa.consensus;

import static io.balsa.consensus.ScriptedRaft.ELECTION_TICKS;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests witnesses: voters that store indexes, terms and votes, but no payloads. The rules of the paper in 5.3 and 5.4 apply to them as to
 * any voter.
 */
class WitnessTest {
    /** Two full copies and a witness. */
    private static final Membership WITNESS_3 = Membership.ofVoters(1, 2, 3).withWitnesses(3);

    private static final Membership WITNESS_1 = Membership.ofVoters(1, 2, 3).withWitnesses(1);

    // ---- the leader

    @Test
    void shouldCountTheAcknowledgementOfAWitness() {
        final ScriptedRaft leader = leader(WITNESS_3);
        leader.raft().propose(1);
        assertThat(leader.settle()).contains("append to=3 term=1 prev=1/1 entries=2..2@1 commit=1 round=0");

        leader.accept(3, 2).settle();

        assertThat(leader.raft().commitIndex()).isEqualTo(2);
    }

    @Test
    void shouldCountAWitnessThatVotesOrConfirmsARead() {
        final ScriptedRaft node =
                ScriptedRaft.of(WITNESS_3, 0, 0, settings -> settings).candidate();

        node.raft().onVoteReply(3, 1, false, true);
        assertThat(node.raft().isLeader()).isTrue();
        node.acceptAll();
        node.raft().requestRead();
        node.settle();
        node.raft().onHeartbeatReply(3, 1, 1);

        assertThat(node.drain("read")).containsExactly("read-ready 1 at 1");
    }

    @Test
    void shouldNotTransferLeadershipToAWitness() {
        final ScriptedRaft leader = leader(WITNESS_3);

        assertThat(leader.raft().transferLeadership(3)).isEqualTo(Refusal.WITNESS);

        assertThat(leader.raft().transferLeadership(2)).isZero();
    }

    @Test
    void shouldAddAWitnessThatIsNewOrWasALearner() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(2);

        leader.change(MembershipChange.of(Operation.ADD_WITNESS, 3));
        leader.change(MembershipChange.of(Operation.ADD_LEARNER, 4));
        leader.change(MembershipChange.builder().addVoter(5).addWitness(4).build());

        assertThat(leader.raft().membership().witnesses()).containsExactly(3, 4);
        assertThat(leader.raft().membership().isVoter(4)).isTrue();
    }

    @Test
    void shouldNameTheReasonWhenAWitnessIsRejected() {
        final ScriptedRaft leader = leader(WITNESS_3);

        assertThat(leader.raft().proposeMembership(MembershipChange.of(Operation.ADD_WITNESS, 2), 0))
                .isEqualTo(Refusal.WITNESS);
        assertThat(leader.raft().proposeMembership(MembershipChange.of(Operation.ADD_VOTER, 3), 0))
                .isEqualTo(Refusal.WITNESS);
        assertThat(ScriptedRaft.settledLeader(1)
                        .change(MembershipChange.of(Operation.ADD_WITNESS, 2))
                        .raft()
                        .proposeMembership(MembershipChange.of(Operation.ADD_WITNESS, 3), 0))
                .isEqualTo(Refusal.TOO_MANY_WITNESSES);
    }

    /** No data may be lost with a zone, but a witness stores no data. */
    @Test
    void shouldNotCountTheZoneOfAWitnessWithGroupCommit() {
        final Membership membership = Membership.ofVoters(1, 2, 3, 4, 5).withWitnesses(5);
        final ScriptedRaft leader = leader(membership);
        leader.raft().groupCommit(true);
        leader.raft().zone(1, 1);
        leader.raft().zone(2, 1);
        leader.raft().zone(3, 1);
        leader.raft().zone(4, 2);
        leader.raft().zone(5, 3);
        leader.raft().propose(1);
        leader.settle();

        leader.accept(2, 2).accept(5, 2).settle();
        assertThat(leader.raft().commitIndex()).isEqualTo(1);
        leader.accept(4, 2).settle();

        assertThat(leader.raft().commitIndex()).isEqualTo(2);
    }

    // ---- no witness has a longer log than all voters that can lead

    @Test
    void shouldElectALeaderWhenTheLastOneHasLostAnEntryThatItHadNotSynced() {
        final DirectGroup group = new DirectGroup(Membership.ofVoters(1, 2).withWitnesses(2));
        group.elect(1);
        group.slowSyncs(1, 5);
        group.leader().propose(1);
        group.exchange();

        group.cutPower(1);
        group.run(10 * ELECTION_TICKS);

        assertThat(group.leaderIds()).containsExactly(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"REMOVE", "ADD_LEARNER"})
    void shouldElectALeaderWhenTheLastOneGaveUpItsVoteWhileItsSuccessorWasBehind(final Operation operation) {
        final DirectGroup group = new DirectGroup(WITNESS_3);
        group.elect(1);
        group.withholdAppends(2);
        group.propose(MembershipChange.of(operation, 1));
        group.exchange();

        group.withholdAppends(0);
        group.run(10 * ELECTION_TICKS);

        assertThat(group.leaderIds()).containsExactly(2);
    }

    @Test
    void shouldSendAWitnessOnlyWhatARemainingVoterHasWhenTheLeaderIsOutgoing() {
        final ScriptedRaft leader = leader(WITNESS_3)
                .change(MembershipChange.builder()
                        .remove(1)
                        .transition(MembershipChange.Transition.EXPLICIT)
                        .build());
        leader.raft().propose(2);
        assertThat(leader.settle()).noneMatch(line -> line.startsWith("append to=3"));

        leader.accept(2, 3);

        assertThat(leader.drain("append to=3"))
                .containsExactly("append to=3 term=1 prev=2/1 entries=3..3@1 commit=2 round=0");
    }

    @Test
    void shouldSendAWitnessItsOwnEntriesAgainWhenItsRemovalWasReplaced() {
        final ScriptedRaft node = leader(WITNESS_3);
        node.raft().proposeMembership(MembershipChange.of(Operation.REMOVE, 1), 0);
        node.settle();
        node.raft().onAppendRequest(2, 2, 1, 1, 2, 1, 1, 0);
        node.settle();

        node.leader().accept(3, 2);

        assertThat(node.drain("append to=3"))
                .containsExactly("append to=3 term=3 prev=2/2 entries=3..3@3 commit=1 round=0");
    }

    // ---- the witness

    @Test
    void shouldNeverCampaignWhenItIsAWitness() {
        final ScriptedRaft node = ScriptedRaft.of(WITNESS_1, 0, 0, settings -> settings);

        node.tick(5 * ELECTION_TICKS).raft().campaign();
        node.raft().onTimeoutNow(2, 1);

        assertThat(node.raft().role()).isEqualTo(Role.FOLLOWER);
        assertThat(node.raft().status().isPromotable()).isFalse();
    }

    /** The terms in its log are sufficient to reject a candidate without committed entries. */
    @Test
    void shouldVoteAccordingToTheTermsOfItsLogWhenItIsAWitness() {
        final ScriptedRaft node = ScriptedRaft.of(WITNESS_1, 2, 0, settings -> settings.priority(5), 1, 2);

        node.raft().onVoteRequest(2, 3, false, false, 0, 9, 1);
        assertThat(node.settle()).contains("vote-reply to=2 term=3 refused");
        node.raft().onVoteRequest(3, 4, false, false, 0, 2, 2);

        assertThat(node.settle())
                .as("its priority does not matter, because it cannot become leader")
                .contains("hard-state term=4 vote=3", "vote-reply to=3 term=4 granted");
    }

    @Test
    void shouldAcknowledgeEntriesOnceTheirMetadataIsDurable() {
        final ScriptedRaft node = ScriptedRaft.of(WITNESS_1, 0, 0, settings -> settings);
        node.raft().onAppendRequest(2, 1, 0, 0, 1, 3, 0, 0);

        assertThat(node.drain("append-reply")).isEmpty();

        assertThat(node.sync().drain()).containsExactly("append-reply to=2 term=1 index=3 round=0");
    }

    private static ScriptedRaft leader(final Membership membership) {
        return ScriptedRaft.of(membership, 0, 0, settings -> settings).leader().acceptAll();
    }
}
