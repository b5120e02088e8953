package io.balsa.consensus;

import static io.balsa.consensus.ScriptedRaft.ELECTION_TICKS;
import static io.balsa.consensus.ScriptedRaft.HEARTBEAT_TICKS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests reads that a lease confirms without a round of messages: dissertation, section 6.4.1. */
class LeaseReadTest {
    private static final long LEASE_NS = 1000;
    private static final UnaryOperator<RaftConfig.Builder> LEASE =
            settings -> settings.checkQuorum(true).leaseDurationNs(LEASE_NS);

    // ---- reads on the leader

    @Test
    void shouldServeAReadAtOnceWhenAQuorumConfirmedARoundWithinTheLease() {
        final ScriptedRaft leader = leader();
        leader.raft().onClock(5000);
        renewLease(leader);

        leader.raft().requestLeaseRead(5000 + LEASE_NS - 1);

        assertThat(leader.drain()).containsExactly("read-ready 1 at 1");
    }

    /** This also protects a process that was paused: the lease is checked when the read is requested. */
    @Test
    void shouldUseARoundWhenTheLeaseHasExpired() {
        final ScriptedRaft leader = leader();
        leader.raft().onClock(5000);
        final long round = renewLease(leader);

        leader.raft().requestLeaseRead(5000 + LEASE_NS);

        assertThat(leader.drain())
                .containsExactly(
                        "heartbeat to=2 term=1 commit=1 round=" + (round + 1),
                        "heartbeat to=3 term=1 commit=1 round=" + (round + 1));
        leader.raft().onHeartbeatReply(3, 1, round + 1);
        assertThat(leader.drain()).containsExactly("read-ready 1 at 1");
    }

    /** The lease starts when the round starts, not when its answer arrives. */
    @Test
    void shouldStartTheLeaseWhenTheRoundIsSent() {
        final ScriptedRaft leader = leader();
        leader.raft().onClock(5000);
        final long round = beginRound(leader);
        leader.raft().onClock(5900);
        leader.raft().onHeartbeatReply(2, 1, round);

        assertThat(leader.raft().status().holdsLease(5000 + LEASE_NS - 1)).isTrue();
        assertThat(leader.raft().status().holdsLease(5000 + LEASE_NS)).isFalse();
    }

    @Test
    void shouldHaveNoLeaseWhenOnlyAMinorityConfirmed() {
        final ScriptedRaft leader = ScriptedRaft.of(5, LEASE).tick(ELECTION_TICKS);
        leader.leader().acceptAll();
        leader.raft().onClock(5000);
        final long round = beginRound(leader);

        leader.raft().onHeartbeatReply(2, 1, round);
        assertThat(leader.raft().status().holdsLease(5000)).isFalse();
        leader.raft().onHeartbeatReply(3, 1, round);

        assertThat(leader.raft().status().holdsLease(5000)).isTrue();
    }

    @Test
    void shouldHaveNoLeaseWhenTheClockWasNeverSet() {
        final ScriptedRaft leader = leader();

        renewLease(leader);

        assertThat(leader.raft().status().holdsLease(0)).isFalse();
        assertThat(leader.raft().status().holdsLease(Long.MAX_VALUE)).isFalse();
    }

    /** A clock value from before the round is not the current time. */
    @Test
    void shouldHaveNoLeaseWhenTheClockIsBeforeTheRound() {
        final ScriptedRaft leader = leader();
        leader.raft().onClock(5000);
        renewLease(leader);

        assertThat(leader.raft().status().holdsLease(4999)).isFalse();
    }

    @Test
    void shouldUseTheLatestTimeWhenTheClockGoesBack() {
        final ScriptedRaft leader = leader();
        leader.raft().onClock(5000);
        leader.raft().onClock(4000);

        renewLease(leader);

        assertThat(leader.raft().status().holdsLease(5000 + LEASE_NS - 1)).isTrue();
    }

    @Test
    void shouldHaveNoLeaseWhenLeasesAreDisabled() {
        final ScriptedRaft leader = leader();
        leader.raft().onClock(5000);
        renewLease(leader);

        leader.raft()
                .configure(leader.raft().status().config().toBuilder()
                        .leaseDurationNs(0)
                        .build());

        assertThat(leader.raft().status().holdsLease(5000)).isFalse();
    }

    /** The member that answered may have ignored the lease and helped to elect another leader. */
    @Test
    void shouldCountNoAnswerFromBeforeTheLeaseWasWantedAgain() {
        final ScriptedRaft leader = leader();
        leader.raft().onClock(5000);
        final long round = beginRound(leader);
        leader.raft().wantLease(false);
        leader.raft().onHeartbeatReply(2, 1, round);
        assertThat(leader.raft().status().holdsLease(5000)).isFalse();
        leader.raft().wantLease(true);
        assertThat(leader.raft().status().holdsLease(5000)).isFalse();

        renewLease(leader);

        assertThat(leader.raft().status().holdsLease(5000)).isTrue();
    }

    /** A new leader does not know yet which entries its predecessor committed (dissertation, 6.4). */
    @Test
    void shouldHaveNoLeaseBeforeTheFirstCommitOfTheTerm() {
        final ScriptedRaft node = ScriptedRaft.of(3, LEASE).tick(ELECTION_TICKS);
        node.raft().onClock(5000);
        node.leader();

        node.raft().requestLeaseRead(5000);

        assertThat(node.raft().status().holdsLease(5000)).isFalse();
        assertThat(node.drain("read")).isEmpty();
        node.accept(2, 1);
        assertThat(node.settle()).doesNotContain("read-ready 1 at 1");
    }

    /** No other node can have been leader. Still, the node does not know which entries it committed before it stepped down. */
    @Test
    void shouldHaveNoLeaseBeforeTheFirstCommitOfTheTermWhenAlone() {
        final ScriptedRaft node = ScriptedRaft.of(1, LEASE).tick(ELECTION_TICKS);
        node.leader();
        node.raft().onClock(5000);
        node.tick(HEARTBEAT_TICKS).settle();
        assertThat(node.raft().status().holdsLease(5001)).isTrue();
        node.raft().stepDown();
        node.raft().campaign();
        node.drain();

        node.sync();

        assertThat(node.raft().isLeader()).isTrue();
        assertThat(node.raft().status().holdsLease(5001)).isFalse();
        node.settle();
        assertThat(node.raft().status().holdsLease(5001)).isTrue();
    }

    /** The round that renews the lease starts with the first commit of the term, not with the next heartbeat. */
    @Test
    void shouldRenewTheLeaseWhenLeadershipIsRegainedAfterAFailedTransfer() {
        final ScriptedRaft node = leader();
        node.raft().transferLeadership(2);
        node.settle();
        node.raft().stepDown();
        node.settle();
        node.raft().onClock(7000);

        node.tick(ELECTION_TICKS).leader();
        node.accept(2, 2).drain();
        final long anyRound = Long.MAX_VALUE;
        node.raft().onHeartbeatReply(2, node.raft().term(), anyRound);

        assertThat(node.raft().status().holdsLease(7001)).isTrue();
    }

    @Test
    void shouldHaveNoLeaseWhenLeadershipIsLostAndRegained() {
        final ScriptedRaft node = leader();
        node.raft().onClock(5000);
        renewLease(node);
        node.raft().stepDown();
        node.tick(ELECTION_TICKS).leader();
        node.accept(2, 2).drain();

        assertThat(node.raft().isLeader()).isTrue();
        assertThat(node.raft().status().holdsLease(5001)).isFalse();
    }

    @Test
    void shouldAskTheLeaderWhenAFollowerGetsALeaseRead() {
        final ScriptedRaft node = ScriptedRaft.follower(LEASE, 1);

        assertThat(node.raft().requestLeaseRead(5000)).isEqualTo(1);

        assertThat(node.drain()).containsExactly("read-request to=2 term=1 read=1");
    }

    // ---- end of the lease

    /** The target may be elected even if its voters have just heard this leader. */
    @Test
    void shouldServeNoLeaseReadDuringATransferOrAfterTheTargetWasTold() {
        final ScriptedRaft leader = leader();
        leader.raft().onClock(5000);
        renewLease(leader);

        leader.raft().transferLeadership(2);
        assertThat(leader.raft().status().holdsLease(5001)).as("under way").isFalse();
        assertThat(leader.drain("timeout-now")).hasSize(1);
        leader.tick(ELECTION_TICKS - HEARTBEAT_TICKS);
        leader.raft().onHeartbeatReply(2, 1, 0);
        leader.tick(HEARTBEAT_TICKS);
        assertThat(leader.drain()).contains("transfer-ended to=2 failed");
        renewLease(leader);

        assertThat(leader.raft().status().holdsLease(5001)).as("given up").isFalse();
        leader.raft().requestLeaseRead(5001);
        assertThat(leader.drain("read")).isEmpty();
    }

    @Test
    void shouldKeepTheLeaseWhenATransferEndedBeforeTheTargetWasTold() {
        final ScriptedRaft leader = leader();
        leader.raft().onClock(5000);
        leader.raft().propose(1);
        leader.raft().transferLeadership(2);
        leader.tick(ELECTION_TICKS - HEARTBEAT_TICKS);
        leader.raft().onHeartbeatReply(3, 1, 0);
        assertThat(leader.tick(HEARTBEAT_TICKS).drain()).contains("transfer-ended to=2 failed");

        renewLease(leader);

        assertThat(leader.raft().status().holdsLease(5001)).isTrue();
    }

    // ---- rules for voters

    @Test
    void shouldNotVoteWhenItRestartedWithinTheLease() {
        final ScriptedRaft node = ScriptedRaft.recovered(3, 4, 0, LEASE, 4);

        node.tick(ELECTION_TICKS - 1).raft().onVoteRequest(3, 5, false, false, 0, 9, 4);
        assertThat(node.settle()).as("it may have confirmed a lease").isEmpty();
        node.tick(1).raft().onVoteRequest(3, 5, false, false, 0, 9, 4);

        assertThat(node.settle()).contains("vote-reply to=3 term=5 granted");
    }

    /** A late answer to an earlier campaign contains a higher term. The leader with the confirmed lease does not know of it. */
    @Test
    void shouldNotVoteWhenTheTermRoseWithinTheLease() {
        final ScriptedRaft node = ScriptedRaft.of(3, LEASE).tick(ELECTION_TICKS);
        node.raft().onHeartbeat(2, 5, 0, 7);
        assertThat(node.settle()).contains("heartbeat-reply to=2 term=5 round=7");
        node.raft().onVoteReply(3, 7, false, false);

        node.raft().onVoteRequest(3, 7, false, false, 0, 9, 4);
        node.raft().onVoteRequest(3, 8, true, false, 0, 9, 4);
        assertThat(node.settle()).noneMatch(line -> line.startsWith("vote-reply"));
        node.tick(ELECTION_TICKS).raft().onVoteRequest(3, 7, false, false, 0, 9, 4);

        assertThat(node.settle()).contains("vote-reply to=3 term=7 granted");
    }

    @Test
    void shouldVoteWithinTheLeaseWhenTheLeaderTransfersItsLeadership() {
        final ScriptedRaft node = ScriptedRaft.follower(LEASE, 1);

        node.raft().onVoteRequest(3, 2, false, true, 0, 0, 0);

        assertThat(node.settle()).contains("vote-reply to=3 term=2 granted");
    }

    /** The leader also relies on this node's own vote. */
    @Test
    void shouldNotCampaignOnRequestWhileALeaseMayBeValid() {
        final ScriptedRaft node = ScriptedRaft.follower(LEASE, 1);

        node.raft().campaign();
        assertThat(node.raft().role()).isEqualTo(Role.FOLLOWER);
        node.tick(ELECTION_TICKS).raft().campaign();

        assertThat(node.raft().role()).isEqualTo(Role.CANDIDATE);
    }

    @Test
    void shouldNotForgetItsLeaderWhileALeaseMayBeValid() {
        final ScriptedRaft node = ScriptedRaft.follower(LEASE, 1);

        assertThat(node.raft().forgetLeader()).isFalse();

        assertThat(node.raft().leaderId()).isEqualTo(2);
    }

    /** Returns a leader of three nodes without a lease, whose first entry all nodes have. */
    private static ScriptedRaft leader() {
        return ScriptedRaft.of(3, LEASE).tick(ELECTION_TICKS).leader().acceptAll();
    }

    /** Sends a heartbeat, which node 2 answers. */
    private static long renewLease(final ScriptedRaft leader) {
        final long round = beginRound(leader);
        leader.raft().onHeartbeatReply(2, 1, round);
        leader.drain();
        return round;
    }

    private static long beginRound(final ScriptedRaft leader) {
        leader.tick(HEARTBEAT_TICKS);
        final String heartbeat = leader.drain("heartbeat to=2").get(0);
        return Long.parseLong(heartbeat.substring(heartbeat.lastIndexOf('=') + 1));
    }
}
