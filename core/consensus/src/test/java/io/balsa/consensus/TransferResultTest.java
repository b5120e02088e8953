package io.balsa.consensus;

import static io.balsa.consensus.ScriptedRaft.ELECTION_TICKS;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import org.junit.jupiter.api.Test;

/** Tests the results of leadership transfers. Each transfer has exactly one result. Dissertation, section 3.10. */
class TransferResultTest {
    @Test
    void shouldFailWhenTheOldLeaderHearsOfNoNewOneInTime() {
        final ScriptedRaft node = ScriptedRaft.settledLeader(3, settings -> settings.stepDownOnRemoval(true));
        node.raft().transferLeadership(2);
        node.settle();

        node.raft().stepDown();
        node.tick(ScriptedRaft.ELECTION_TICKS - 1);
        assertThat(node.drain("transfer-ended")).isEmpty();

        node.tick(1);
        assertThat(node.drain("transfer-ended")).containsExactly("transfer-ended to=2 failed");
    }

    @Test
    void shouldSucceedWhenTheTargetBecomesLeader() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);
        leader.raft().transferLeadership(2);
        leader.settle();
        leader.raft().onVoteRequest(2, 2, false, true, 0, 1, 1);
        assertThat(leader.settle()).as("not yet").noneMatch(line -> line.startsWith("transfer"));

        leader.raft().onHeartbeat(2, 2, 0, 0);

        assertThat(leader.settle()).containsOnlyOnce("transfer-ended to=2 succeeded");
        leader.raft().onHeartbeat(2, 2, 0, 0);
        assertThat(leader.settle()).noneMatch(line -> line.startsWith("transfer"));
    }

    @Test
    void shouldFailWhenAnotherNodeBecomesLeader() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);
        leader.raft().transferLeadership(2);
        leader.settle();

        leader.raft().onHeartbeat(3, 2, 0, 0);

        assertThat(leader.settle()).containsOnlyOnce("transfer-ended to=2 failed");
        leader.raft().onHeartbeat(2, 3, 0, 0);
        assertThat(leader.settle()).as("reported once").noneMatch(line -> line.startsWith("transfer"));
    }

    @Test
    void shouldFailWhenThisNodeBecomesLeaderAgain() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);
        leader.raft().transferLeadership(2);
        leader.settle();
        leader.raft().stepDown();
        assertThat(leader.candidate().drain()).isEmpty();

        leader.raft().onVoteReply(3, 2, false, true);

        assertThat(leader.settle()).contains("transfer-ended to=2 failed");
    }

    @Test
    void shouldFailWhenItTakesLongerThanAnElectionTimeout() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);
        leader.raft().transferLeadership(2);
        leader.settle();

        assertThat(leader.tick(ELECTION_TICKS - 1).settle()).noneMatch(line -> line.startsWith("transfer"));

        assertThat(leader.tick(1).settle()).contains("transfer-ended to=2 failed");
        assertThat(leader.raft().propose(1)).isPositive();
    }

    @Test
    void shouldNotRestartItsTimeoutWhenTheSameTargetIsNamedAgain() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);
        leader.raft().transferLeadership(2);
        leader.tick(ELECTION_TICKS - 1).settle();

        assertThat(leader.raft().transferLeadership(2)).isZero();
        assertThat(leader.drain("transfer")).isEmpty();

        assertThat(leader.tick(1).settle()).contains("transfer-ended to=2 failed");
    }

    @Test
    void shouldKeepItsDeadlineWhenAnotherTargetIsNamed() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);
        leader.raft().transferLeadership(2);
        leader.tick(ELECTION_TICKS - 1).settle();

        leader.raft().transferLeadership(3);

        assertThat(leader.settle()).doesNotContain("transfer-ended to=3 failed");
        assertThat(leader.tick(1).settle()).contains("transfer-ended to=3 failed");
    }

    @Test
    void shouldReportEachResultWhenSeveralTransfersEndTogether() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(4);
        leader.raft().transferLeadership(2);
        leader.raft().transferLeadership(3);
        leader.raft().transferLeadership(4);
        leader.raft().transferLeadership(1);

        assertThat(leader.drain("transfer"))
                .containsExactly(
                        "transfer-ended to=2 failed",
                        "transfer-ended to=3 failed",
                        "transfer-ended to=4 failed",
                        "transfer-ended to=1 succeeded");
        assertThat(leader.drain()).isEmpty();
    }

    @Test
    void shouldFailWhenTheTargetIsRemoved() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3).disconnect(2);
        final long index = leader.raft().proposeMembership(MembershipChange.of(Operation.REMOVE, 2), 0);
        leader.settle();
        leader.accept(3, index).settle();
        leader.raft().transferLeadership(2);

        leader.raft().applyMembership(index, Membership.ofVoters(1, 3));

        assertThat(leader.drain("transfer")).containsExactly("transfer-ended to=2 failed");
        assertThat(leader.raft().isLeader()).isTrue();
        assertThat(leader.raft().propose(1)).isPositive();
    }

    /**
     * Section 3.10: the leader sends the request to campaign once the target has the whole log. If the network does not accept it, the
     * leader sends it again.
     */
    @Test
    void shouldTellTheTargetLaterWhenTheNetworkDidNotAcceptTheRequest() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3).disconnect(2);
        leader.raft().transferLeadership(2);
        assertThat(leader.drain()).isEmpty();

        assertThat(leader.disconnect(0).drain()).containsExactly("timeout-now to=2 term=1");
        assertThat(leader.drain()).isEmpty();
    }
}
