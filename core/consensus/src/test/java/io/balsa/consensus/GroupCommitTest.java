package io.balsa.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import org.junit.jupiter.api.Test;

/** Tests commits that need a majority and two zones. This is an additional condition to the paper's rule (5.3), never a replacement. */
class GroupCommitTest {

    @Test
    void shouldCommitOnlyWhenAMajorityAndTwoZonesHaveTheEntry() {
        final ScriptedRaft leader = leaderInZones(1, 1, 1, 2, 2);
        leader.raft().propose(1);
        leader.settle();

        leader.accept(2, 2).accept(3, 2).settle();
        assertThat(leader.raft().commitIndex()).as("a majority in one zone").isEqualTo(1);
        leader.accept(5, 2).settle();

        assertThat(leader.raft().commitIndex()).isEqualTo(2);
    }

    @Test
    void shouldNotCommitWhenTwoZonesAreNotAMajority() {
        final ScriptedRaft leader = leaderInZones(1, 1, 1, 2, 2);
        leader.raft().propose(1);
        leader.settle();

        leader.accept(4, 2).settle();

        assertThat(leader.raft().commitIndex()).isEqualTo(1);
    }

    @Test
    void shouldCommitByMajorityWhenItIsDisabled() {
        final ScriptedRaft leader = leaderInZones(1, 1, 1, 2, 2);
        leader.raft().propose(1);
        leader.settle();
        leader.accept(2, 2).accept(3, 2).settle();
        assertThat(leader.raft().status().groupCommit()).isTrue();

        leader.raft().groupCommit(false);

        assertThat(leader.settle()).contains("commit 2");
        assertThat(leader.raft().status().groupCommit()).isFalse();
    }

    @Test
    void shouldKeepItsCommitIndexWhenItIsEnabled() {
        final ScriptedRaft leader = leaderInZones(1, 1, 1, 2, 2);
        leader.raft().groupCommit(false);
        leader.raft().propose(1);
        leader.settle();
        leader.accept(2, 2).accept(3, 2).settle();
        assertThat(leader.raft().commitIndex()).isEqualTo(2);

        leader.raft().groupCommit(true);
        leader.settle();

        assertThat(leader.raft().commitIndex()).isEqualTo(2);
    }

    @Test
    void shouldCommitWhenAMemberMovesToAnotherZone() {
        final ScriptedRaft leader = leaderInZones(1, 1, 1, 2, 2);
        leader.raft().propose(1);
        leader.settle();
        leader.accept(2, 2).accept(3, 2).settle();

        assertThat(leader.raft().zone(3, 2)).isTrue();

        assertThat(leader.settle()).contains("commit 2");
        assertThat(leader.raft().status().zoneAt(2)).isEqualTo(2);
    }

    @Test
    void shouldRejectAZoneForANodeThatIsNotAMember() {
        assertThat(ScriptedRaft.settledLeader(3).raft().zone(9, 1)).isFalse();
    }

    /** If all voters are in one zone, a second one is not required. */
    @Test
    void shouldCommitByMajorityWhenAllVotersAreInOneZone() {
        final ScriptedRaft leader = leaderInZones(1, 1, 1, 0, 0);
        leader.raft().propose(1);
        leader.settle();

        leader.accept(4, 2).accept(5, 2).settle();

        assertThat(leader.raft().commitIndex()).isEqualTo(2);
    }

    @Test
    void shouldKeepZonesWhenLeadershipIsRegained() {
        final ScriptedRaft leader = leaderInZones(1, 1, 1, 2, 2);
        leader.raft().stepDown();
        leader.leader();
        leader.accept(2, 2).accept(3, 2).settle();

        assertThat(leader.raft().commitIndex()).isEqualTo(1);
        leader.accept(4, 2).settle();

        assertThat(leader.raft().commitIndex()).isEqualTo(2);
    }

    @Test
    void shouldKeepZonesWhenOtherMembersChange() {
        final ScriptedRaft leader = leaderInZones(1, 1, 1, 2, 2).change(MembershipChange.of(Operation.REMOVE, 5));
        leader.raft().propose(1);
        leader.settle();

        leader.accept(2, 3).accept(3, 3).settle();
        assertThat(leader.raft().commitIndex()).isEqualTo(2);
        leader.accept(4, 3).settle();

        assertThat(leader.raft().commitIndex()).isEqualTo(3);
    }

    /** A learner does not vote, so its zone does not count. */
    @Test
    void shouldNotCountTheZoneOfALearner() {
        final Membership membership = Membership.of(new int[] {1, 2, 3}, new int[0], new int[] {4}, new int[0], false);
        final ScriptedRaft leader =
                ScriptedRaft.of(membership, 0, 0, settings -> settings).leader().acceptAll();
        zones(leader, 1, 1, 2, 3);
        leader.raft().propose(1);
        leader.settle();

        leader.accept(2, 2).accept(4, 2).settle();
        assertThat(leader.raft().commitIndex()).isEqualTo(1);
        leader.accept(3, 2).settle();

        assertThat(leader.raft().commitIndex()).isEqualTo(2);
    }

    @Test
    void shouldNeedTwoKnownZonesWhenTheMembershipRequiresThem() {
        final ScriptedRaft leader = leaderThatNeedsTwoZones();
        leader.accept(2, 1).accept(3, 1).settle();
        assertThat(leader.raft().commitIndex()).as("no zone is known").isZero();

        leader.raft().zone(1, 1);
        leader.settle();
        assertThat(leader.raft().commitIndex()).as("one zone is known").isZero();

        leader.raft().zone(3, 2);
        leader.settle();
        assertThat(leader.raft().commitIndex())
                .as("not acknowledged in the second zone")
                .isZero();

        assertThat(leader.accept(3, 1).settle()).contains("commit 1");
    }

    @Test
    void shouldSuspendTheRuleOfTheMembershipOnlyForOneTerm() {
        final ScriptedRaft leader = leaderThatNeedsTwoZones();
        leader.raft().groupCommit(false);
        leader.accept(2, 1).settle();

        leader.raft().stepDown();
        leader.leader().accept(2, 2).settle();

        assertThat(leader.raft().commitIndex()).isEqualTo(1);
    }

    private static ScriptedRaft leaderThatNeedsTwoZones() {
        return ScriptedRaft.of(Membership.ofVoters(1, 2, 3).withTwoZones(true), 0, 0, settings -> settings)
                .leader();
    }

    private static ScriptedRaft leaderInZones(final int... zones) {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(zones.length);
        zones(leader, zones);
        return leader;
    }

    private static void zones(final ScriptedRaft leader, final int... zones) {
        for (int i = 0; i < zones.length; i++) {
            leader.raft().zone(i + 1, zones[i]);
        }
        leader.raft().groupCommit(true);
    }
}
