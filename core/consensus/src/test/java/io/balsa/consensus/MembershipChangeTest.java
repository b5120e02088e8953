package io.balsa.consensus;

import static io.balsa.consensus.ScriptedRaft.ELECTION_TICKS;
import static io.balsa.consensus.ScriptedRaft.HEARTBEAT_TICKS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.consensus.membership.MembershipChanger;
import io.balsa.consensus.progress.ProgressState;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests membership changes of one voter at a time: Raft paper, section 6; dissertation, 4.1 and 4.2. */
class MembershipChangeTest {
    private static final MembershipChange ADD_4 = MembershipChange.of(Operation.ADD_VOTER, 4);

    // ---- conditions for a proposal

    @Test
    void shouldAppendAMembershipEntryWhenTheChangeIsPossible() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);

        assertThat(leader.raft().proposeMembership(ADD_4, 0)).isEqualTo(2);

        assertThat(leader.raft().status().unappliedMembershipIndex()).isEqualTo(2);
        assertThat(leader.raft().membership()).as("until it is applied").isEqualTo(Membership.ofVoters(1, 2, 3));
        assertThat(leader.drain("append to")).hasSize(2);
    }

    @Test
    void shouldRejectAChangeWhenItIsNotTheLeader() {
        assertThat(ScriptedRaft.follower(1).raft().proposeMembership(ADD_4, 0)).isEqualTo(Refusal.NOT_LEADER);
    }

    /**
     * 4.1: only one change at a time. With two changes in progress, a majority before both and a majority after both might have no node in
     * common.
     */
    @Test
    void shouldRejectAChangeWhileAnotherOneIsNotApplied() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);
        final long index = leader.raft().proposeMembership(ADD_4, 0);
        leader.acceptAll();
        assertThat(leader.raft().commitIndex()).isEqualTo(index);

        assertThat(leader.raft().proposeMembership(MembershipChange.of(Operation.REMOVE, 2), 0))
                .isEqualTo(Refusal.MEMBERSHIP_PENDING);
        leader.raft().applyMembership(index, Membership.ofVoters(1, 2, 3, 4));

        assertThat(leader.raft().proposeMembership(MembershipChange.of(Operation.REMOVE, 2), 0))
                .isEqualTo(3);
    }

    /** The erratum to 4.1: before a leader has committed an entry of its own term, there may be another change that it does not know. */
    @Test
    void shouldRejectAChangeBeforeTheFirstCommitOfItsTerm() {
        final ScriptedRaft leader = ScriptedRaft.ofNew(3).leader();
        assertThat(leader.raft().proposeMembership(ADD_4, 0)).isEqualTo(Refusal.NO_OWN_TERM_COMMIT);

        leader.accept(2, 1).settle();

        assertThat(leader.raft().proposeMembership(ADD_4, 0)).isEqualTo(2);
    }

    @Test
    void shouldRejectAChangeWhileItsLogHasOneOfAnEarlierLeader() {
        final ScriptedRaft leader = ScriptedRaft.recovered(3, 1, 0, 1, 1);
        leader.raft().onMembershipEntry(2);
        leader.leader().acceptAll();

        assertThat(leader.raft().proposeMembership(ADD_4, 0)).isEqualTo(Refusal.MEMBERSHIP_PENDING);
    }

    @Test
    void shouldRejectAnImpossibleChange() {
        final ScriptedRaft alone = ScriptedRaft.settledLeader(1);
        assertThat(alone.raft().proposeMembership(MembershipChange.leaveJoint(), 0))
                .isEqualTo(Refusal.NOT_JOINT);
        assertThat(alone.raft().proposeMembership(MembershipChange.of(Operation.REMOVE, 1), 0))
                .isEqualTo(Refusal.NO_VOTERS);
        final ScriptedRaft full = ScriptedRaft.of(
                        Membership.ofVoters(IntStream.rangeClosed(1, 64).toArray()), 0, 0, settings -> settings)
                .leader()
                .acceptAll();
        assertThat(full.raft().proposeMembership(MembershipChange.of(Operation.ADD_LEARNER, 65), 0))
                .isEqualTo(Refusal.TOO_MANY_MEMBERS);

        assertThat(alone.raft().lastIndex()).as("nothing was appended").isEqualTo(1);
    }

    @Test
    void shouldAcceptAChangeWhenTooManyEntriesAreUncommitted() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(
                3, settings -> settings.maxUncommittedEntries(1).maxUncommittedBytes(1));
        leader.raft().propose(1, 1);
        assertThat(leader.raft().propose(1, 1)).isEqualTo(Refusal.BACK_PRESSURED);

        assertThat(leader.raft().proposeMembership(ADD_4, 1)).isPositive();
    }

    @Test
    void shouldRejectAChangeDuringALeadershipTransfer() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);
        leader.raft().transferLeadership(2);

        assertThat(leader.raft().proposeMembership(ADD_4, 0)).isEqualTo(Refusal.TRANSFERRING);

        assertThat(leader.raft().status().unappliedMembershipIndex()).isZero();
    }

    @Test
    void shouldContinueWhenAnAppliedChangeWasImpossible() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);
        final long index = leader.raft().proposeMembership(ADD_4, 0);
        leader.acceptAll();

        leader.raft().applyMembership(index, leader.raft().membership());

        assertThat(leader.raft().proposeMembership(ADD_4, 0)).isPositive();
    }

    // ---- effects of a change

    @Test
    void shouldProbeANewMember() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);
        final long index = leader.raft().proposeMembership(ADD_4, 0);
        leader.acceptAll();

        leader.raft().applyMembership(index, Membership.ofVoters(1, 2, 3, 4));

        assertThat(leader.drain("append to=4"))
                .containsExactly("append to=4 term=1 prev=1/1 entries=2..2@1 commit=2 round=0");
        leader.raft().onAppendReply(4, 1, true, 1, 0, 0, 0);
        assertThat(leader.drain()).containsExactly("append to=4 term=1 prev=0/0 entries=1..2@1 commit=2 round=0");
        assertThat(leader.accept(4, 2).progress(4).state()).isEqualTo(ProgressState.REPLICATE);
    }

    @Test
    void shouldOfferASnapshotToANewMemberWhenTheStartOfTheLogIsGone() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3).commit(5).snapshotAt(6);
        leader.raft().onCompacted(6);

        leader.addVoter(4);
        leader.raft().onAppendReply(4, 1, true, 6, 0, 0, 0);

        assertThat(leader.drain()).containsExactly("snapshot-offer to=4 term=1");
    }

    @Test
    void shouldKeepTheProgressOfMembersWhenOthersChange() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3).commit(2);

        leader.change(MembershipChange.of(Operation.REMOVE, 2));

        assertThat(leader.progress(3).matchIndex()).isEqualTo(leader.raft().lastIndex());
        assertThat(leader.progress(3).state()).isEqualTo(ProgressState.REPLICATE);
    }

    @Test
    void shouldNeedTheNewMajorityWhenTheMembershipGrows() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3).addVoter(4);
        leader.raft().propose(1);
        leader.settle();

        leader.accept(2, 3).settle();
        assertThat(leader.raft().commitIndex()).as("2 of 4").isEqualTo(2);
        leader.accept(4, 3).settle();

        assertThat(leader.raft().commitIndex()).isEqualTo(3);
    }

    /** A majority of the smaller membership may already have some entries. */
    @Test
    void shouldCommitTheEntriesOfTheNewMajorityWhenTheMembershipShrinks() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(2);
        final long index = leader.raft().proposeMembership(MembershipChange.of(Operation.REMOVE, 2), 0);
        leader.acceptAll();
        leader.raft().propose(1);
        leader.settle();
        assertThat(leader.raft().commitIndex()).isEqualTo(index);

        leader.raft().applyMembership(index, Membership.ofVoters(1));

        assertThat(leader.settle()).contains("commit " + (index + 1));
    }

    @Test
    void shouldSendNothingToARemovedMember() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3).change(MembershipChange.of(Operation.REMOVE, 3));

        leader.raft().propose(1);

        assertThat(leader.tick(HEARTBEAT_TICKS).settle()).noneMatch(line -> line.contains("to=3"));
        leader.raft().onAppendReply(3, 1, false, 9, 0, 0, 0);
        leader.raft().onHeartbeatReply(3, 1, 0);
        assertThat(leader.settle()).isEmpty();
    }

    /** 4.1: a new member gets time to answer before its silence counts. */
    @Test
    void shouldStayLeaderWhenANewMemberHasNotAnsweredYet() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(1, settings -> settings.checkQuorum(true));
        leader.tick(ELECTION_TICKS - 1).addVoter(2);

        assertThat(leader.tick(1).raft().isLeader()).isTrue();
        leader.tick(ELECTION_TICKS);

        assertThat(leader.raft().isLeader()).as("after a full election timeout").isFalse();
    }

    // ---- removal of the leader: dissertation, 4.2.2

    @Test
    void shouldStepDownWhenItsOwnRemovalIsCommitted() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);
        final long index = leader.raft().proposeMembership(MembershipChange.of(Operation.REMOVE, 1), 0);
        leader.settle();
        leader.accept(2, index).accept(3, index);
        assertThat(leader.settle())
                .as("the remaining nodes learn of the commit first")
                .contains("append to=2 term=1 prev=2/1 entries=none commit=2 round=0");

        leader.raft().applyMembership(index, Membership.ofVoters(2, 3));

        assertThat(leader.drain()).containsExactly("role FOLLOWER term=1 leader=0");
        assertThat(leader.tick(5 * ELECTION_TICKS).raft().role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void shouldStepDownWhenItIsDemoted() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);

        leader.change(MembershipChange.of(Operation.ADD_LEARNER, 1));

        assertThat(leader.raft().role()).isEqualTo(Role.FOLLOWER);
        assertThat(leader.raft().membership().isLearner(1)).isTrue();
    }

    /** 4.2.2: it may stay leader "not counting itself" until another node takes over. */
    @Test
    void shouldStayLeaderWithoutCountingItselfWhenTheSettingSaysSo() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3, settings -> settings.stepDownOnRemoval(false));
        final MembershipChange removal = MembershipChange.of(Operation.REMOVE, 1);
        final long index = leader.raft().proposeMembership(removal, 0);
        assertThat(leader.raft().propose(1)).isEqualTo(3);
        leader.settle();
        leader.accept(2, 2).accept(3, 2).settle();

        leader.raft()
                .applyMembership(index, MembershipChanger.apply(leader.raft().membership(), removal));

        assertThat(leader.raft().isLeader()).isTrue();
        assertThat(leader.raft().propose(1)).as("it no longer counts").isEqualTo(Refusal.NOT_A_MEMBER);
        leader.accept(2, 3).settle();
        assertThat(leader.raft().commitIndex()).as("1 of 2").isEqualTo(2);
        leader.accept(3, 3).settle();
        assertThat(leader.raft().commitIndex()).isEqualTo(3);
        leader.raft().requestRead();
        leader.settle();
        leader.raft().onHeartbeatReply(2, 1, 1);
        assertThat(leader.drain("read")).as("1 of 2").isEmpty();
        leader.raft().onHeartbeatReply(3, 1, 1);
        assertThat(leader.drain("read")).containsExactly("read-ready 1 at 3");
    }

    // ---- no campaign without a certain membership

    @ParameterizedTest
    @EnumSource(
            value = Role.class,
            names = {"PRE_CANDIDATE", "CANDIDATE"})
    void shouldStartItsElectionAgainWhenTheMembersChange(final Role role) {
        final ScriptedRaft node =
                ScriptedRaft.recovered(3, 1, 0, settings -> settings.preVote(role == Role.PRE_CANDIDATE), 1);
        node.candidate();
        assertThat(node.raft().role()).isEqualTo(role);

        assertThat(node.raft().installSnapshot(5, 1, Membership.ofVoters(1, 2, 3, 4)))
                .isTrue();

        assertThat(node.raft().role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void shouldNotCampaignBeforeACommittedMembershipIsApplied() {
        final ScriptedRaft node = ScriptedRaft.follower(1, 1, 1);
        node.raft().onMembershipEntry(2);
        assertThat(node.raft().status().isPromotable()).as("not committed").isTrue();

        node.raft().onHeartbeat(2, 1, 2, 0);
        node.tick(5 * ELECTION_TICKS).raft().campaign();
        node.raft().onTimeoutNow(2, 1);

        assertThat(node.raft().role()).isEqualTo(Role.FOLLOWER);
        node.raft().applyMembership(2, Membership.ofVoters(1, 2, 3, 4));
        assertThat(node.candidate().raft().role()).isEqualTo(Role.CANDIDATE);
    }

    @Test
    void shouldCampaignDespiteOneCommittedChangeWhileApplyingAwaitsALeader() {
        final ScriptedRaft node = ScriptedRaft.follower(1, 1, 1);
        node.raft().onMembershipEntry(2);
        node.raft().onHeartbeat(2, 1, 2, 0);

        node.raft().onApplyAwaitsLeader(true);
        assertThat(node.candidate().raft().role()).isEqualTo(Role.CANDIDATE);

        node.raft().onApplyAwaitsLeader(false);
        assertThat(node.raft().role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void shouldNotCampaignWithTwoUnappliedChangesEvenIfApplyingAwaitsALeader() {
        final ScriptedRaft node = ScriptedRaft.recovered(3, 1, 0, 1, 1, 1, 1);
        node.raft().onMembershipEntry(2);
        node.raft().onMembershipEntry(4);

        node.raft().onApplyAwaitsLeader(true);

        assertThat(node.raft().status().isPromotable()).isFalse();
    }

    /**
     * A leader proposes a change only after it has applied the previous one. So if a log has two changes, the first is committed. After a
     * restart, a node must not elect itself with the membership before both changes.
     */
    @Test
    void shouldTreatAnEarlierChangeAsCommittedWhenTheLogHasALaterOne() {
        final ScriptedRaft node = ScriptedRaft.recovered(3, 1, 0, 1, 1, 1, 1);

        node.raft().onMembershipEntry(2);
        assertThat(node.raft().commitIndex()).isZero();
        node.raft().onMembershipEntry(4);

        assertThat(node.raft().commitIndex()).isEqualTo(2);
        assertThat(node.raft().status().isPromotable()).isFalse();
        assertThat(node.drain()).contains("commit 2");
        node.raft().applyMembership(2, Membership.ofVoters(1, 2, 3, 4));
        assertThat(node.raft().status().isPromotable()).isTrue();
    }

    @Test
    void shouldForgetMembershipEntriesThatAreRemovedFromTheLog() {
        final ScriptedRaft node = ScriptedRaft.follower(1, 1, 1, 1);
        node.raft().onMembershipEntry(3);

        node.raft().onAppendRequest(3, 2, 2, 1, 2, 1, 0, 0);

        assertThat(node.raft().status().unappliedMembershipIndex()).isZero();
        node.raft().onMembershipEntry(3);
        assertThat(node.raft().status().unappliedMembershipIndex()).isEqualTo(3);
    }

    @Test
    void shouldStopWhenMembershipEntriesComeOutOfOrder() {
        final ScriptedRaft node = ScriptedRaft.follower(1, 1, 1, 1);
        node.raft().onMembershipEntry(2);

        assertThatThrownBy(() -> node.raft().onMembershipEntry(2)).isInstanceOf(InvariantViolation.class);
        assertThatThrownBy(() -> node.raft().applyMembership(3, Membership.ofVoters(1)))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("index=3, expected=2");
        final Raft other = ScriptedRaft.follower(1, 1).raft();
        assertThatThrownBy(() -> other.applyMembership(1, Membership.ofVoters(1)))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("index=1, expected=none");
    }

    @Test
    void shouldStopWhenAReportedMembershipEntryIsNotInTheLog() {
        final ScriptedRaft node = ScriptedRaft.follower(1, 1, 1);

        assertThatThrownBy(() -> node.raft().onMembershipEntry(3))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("index=3");
    }

    @Test
    void shouldStopWhenAnUncommittedMembershipIsApplied() {
        final ScriptedRaft node = ScriptedRaft.follower(1, 1, 1);
        node.raft().onMembershipEntry(2);

        assertThatThrownBy(() -> node.raft().applyMembership(2, Membership.ofVoters(1)))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("index=2, commitIndex=0");
    }
}
