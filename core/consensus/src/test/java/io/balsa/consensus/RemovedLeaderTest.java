package io.balsa.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import org.junit.jupiter.api.Test;

/** A removed leader manages the group until the change is committed, and no longer (dissertation, 4.2.2). */
class RemovedLeaderTest {
    private static final MembershipChange REMOVE_SELF = MembershipChange.of(Operation.REMOVE, 1);

    @Test
    void shouldRejectProposalsWhenARemovedLeaderStaysLeader() {
        final ScriptedRaft leader = ScriptedRaft.of(3, settings -> settings.stepDownOnRemoval(false))
                .leader()
                .accept(2, 1);
        leader.settle();
        assertThat(leader.raft().proposeMembership(REMOVE_SELF, 0)).isEqualTo(2);
        leader.settle();
        leader.accept(2, 2).settle();

        leader.raft().applyMembership(2, Membership.ofVoters(2, 3));

        assertThat(leader.raft().isLeader()).isTrue();
        assertThat(leader.raft().propose(1)).isEqualTo(Refusal.NOT_A_MEMBER);
        assertThat(leader.raft().proposeMembership(MembershipChange.of(Operation.ADD_VOTER, 1), 0))
                .isEqualTo(Refusal.NOT_A_MEMBER);
        assertThat(Refusal.name(Refusal.NOT_A_MEMBER)).isEqualTo("NOT_A_MEMBER");
    }

    @Test
    void shouldStepDownWhenItsRemovalIsAppliedAndNotBefore() {
        final ScriptedRaft leader = ScriptedRaft.ofNew(3).leader().accept(2, 1);
        leader.settle();
        leader.raft().proposeMembership(REMOVE_SELF, 0);
        leader.settle();
        leader.accept(2, 2).settle();
        assertThat(leader.raft().commitIndex()).isEqualTo(2);
        assertThat(leader.raft().isLeader()).isTrue();

        leader.raft().applyMembership(2, Membership.ofVoters(2, 3));

        assertThat(leader.raft().role()).isEqualTo(Role.FOLLOWER);
        assertThat(leader.raft().status().isPromotable()).isFalse();
    }

    /** A node that has another membership entry knows that the previous one is committed. */
    @Test
    void shouldProposeAnEmptyChangeWhenARemovedLeaderStaysLeader() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3, settings -> settings.stepDownOnRemoval(false));
        leader.change(REMOVE_SELF);

        final long index = leader.raft().proposeMembership(MembershipChange.of(Operation.UPDATE, 0), 0);

        assertThat(index).isEqualTo(3);
        leader.settle();
        leader.accept(2, index).settle();
        assertThat(leader.raft().commitIndex()).as("1 of 2").isEqualTo(2);
        leader.accept(3, index).settle();
        assertThat(leader.raft().commitIndex()).isEqualTo(3);
    }

    /** It steps down once it has applied the change, and sends nothing afterwards. */
    @Test
    void shouldSendTheCommitIndexAtOnceWhenAMembershipChangeIsCommitted() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3, settings -> settings.eagerCommit(false));
        leader.raft().proposeMembership(REMOVE_SELF, 0);
        leader.settle();

        leader.accept(2, 2);

        assertThat(leader.drain("append"))
                .containsExactly(
                        "append to=2 term=1 prev=2/1 entries=none commit=2 round=0",
                        "append to=3 term=1 prev=2/1 entries=none commit=2 round=0");
    }
}
