package io.balsa.consensus;

import static io.balsa.consensus.ScriptedRaft.ELECTION_TICKS;
import static io.balsa.consensus.ScriptedRaft.HEARTBEAT_TICKS;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests leadership transfers: dissertation, section 3.10. */
class LeadershipTransferTest {

    @Test
    void shouldTellTheFollowerToCampaignWhenItsLogIsComplete() {
        final ScriptedRaft leader = ScriptedRaft.ofNew(3).leader().accept(2, 1);
        leader.settle();

        assertThat(leader.raft().transferLeadership(2)).isZero();

        assertThat(leader.drain()).containsExactly("timeout-now to=2 term=1");
        assertThat(leader.drain()).isEmpty();
    }

    @Test
    void shouldFirstSendMissingEntriesWhenTheFollowerLagsBehind() {
        final ScriptedRaft leader = ScriptedRaft.ofNew(3).leader().accept(2, 1).accept(3, 1);
        leader.settle();
        leader.raft().propose(2);
        leader.settle();

        leader.raft().transferLeadership(2);
        assertThat(leader.accept(2, 2).drain("timeout-now")).isEmpty();

        assertThat(leader.accept(2, 3).drain("timeout-now")).containsExactly("timeout-now to=2 term=1");
    }

    /**
     * The follower may have restarted with an older disk. If it became leader through another lagging node, committed entries would be
     * lost.
     */
    @Test
    void shouldFirstVerifyTheFollowersLogWhenItsConnectionBroke() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);
        leader.raft().onPeerUnreachable(2);

        leader.raft().transferLeadership(2);
        assertThat(leader.settle()).noneMatch(line -> line.startsWith("timeout-now"));

        assertThat(leader.accept(2, 1).drain("timeout-now")).containsExactly("timeout-now to=2 term=1");
    }

    /** The heartbeat contains what the follower has acknowledged. If its disk was replaced by an older state, it starts no election. */
    @Test
    void shouldSendAHeartbeatFirstWhenTheFollowerMayLackEntries() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);
        leader.raft().propose(2);
        leader.settle();

        leader.raft().transferWithoutTail(2);

        assertThat(leader.drain()).hasSize(2).first().asString().startsWith("heartbeat to=2");
        assertThat(leader.accept(2, 2).drain("timeout-now")).isEmpty();
    }

    /** The connection broke, or the follower still had to apply a membership change when the request arrived. */
    @Test
    void shouldRepeatTheRequestWhenTheFollowerDoesNotCampaign() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);
        leader.raft().transferLeadership(2);
        assertThat(leader.drain("timeout-now")).hasSize(1);

        leader.tick(HEARTBEAT_TICKS);

        assertThat(leader.drain("timeout-now")).containsExactly("timeout-now to=2 term=1");
    }

    @Test
    void shouldRejectProposalsUntilTheTransferEnds() {
        final ScriptedRaft leader = ScriptedRaft.ofNew(3).leader().accept(2, 1);
        leader.raft().transferLeadership(3);

        assertThat(leader.raft().propose(1)).isEqualTo(Refusal.TRANSFERRING);
        leader.tick(ELECTION_TICKS - 1);
        assertThat(leader.raft().propose(1)).isEqualTo(Refusal.TRANSFERRING);

        leader.tick(1);
        assertThat(leader.raft().propose(1)).isEqualTo(2);
    }

    @Test
    void shouldRejectATransferWhenItIsNotTheLeaderOrTheTargetIsNotAVoter() {
        final Membership membership = Membership.of(new int[] {1, 2}, new int[0], new int[] {3}, new int[0], false);
        final ScriptedRaft node = ScriptedRaft.of(membership, 0, 0, settings -> settings);
        assertThat(node.raft().transferLeadership(2)).isEqualTo(Refusal.NOT_LEADER);

        node.leader();

        assertThat(node.raft().transferLeadership(3)).isEqualTo(Refusal.NOT_A_VOTER);
        assertThat(node.raft().transferLeadership(9)).isEqualTo(Refusal.NOT_A_VOTER);
        assertThat(node.raft().propose(1)).isEqualTo(2);
    }

    @Test
    void shouldStayLeaderWhenItIsTheTarget() {
        final ScriptedRaft leader = ScriptedRaft.ofNew(3).leader();

        assertThat(leader.raft().transferLeadership(1)).isZero();

        assertThat(leader.raft().propose(1)).isEqualTo(2);
    }

    @Test
    void shouldCampaignAtOnceAndNameTheReasonWhenToldTo() {
        final ScriptedRaft node = ScriptedRaft.recovered(
                3, 1, 0, settings -> settings.preVote(true).checkQuorum(true), 1);
        node.raft().onHeartbeat(2, 1, 1, 0);
        node.settle();

        node.raft().onTimeoutNow(2, 1);

        assertThat(node.settle())
                .containsSequence(
                        "vote-request to=2 term=2 last=1/1 transfer", "vote-request to=3 term=2 last=1/1 transfer");
    }

    @Test
    void shouldIgnoreARequestToCampaignOfAnEarlierTermOrWhenItIsNotAVoter() {
        final ScriptedRaft node = ScriptedRaft.recovered(3, 4, 0, 1);
        node.raft().onTimeoutNow(2, 3);
        assertThat(node.raft().role()).isEqualTo(Role.FOLLOWER);
        assertThat(node.raft().term()).isEqualTo(4);

        final ScriptedRaft learner = ScriptedRaft.of(
                Membership.of(new int[] {2, 3}, new int[0], new int[] {1}, new int[0], false),
                1,
                0,
                settings -> settings);
        learner.raft().onTimeoutNow(2, 1);
        assertThat(learner.raft().role()).isEqualTo(Role.FOLLOWER);
    }

    /** The request may arrive before the leader's first append. */
    @Test
    void shouldCampaignInTheNextTermWhenTheRequestHasAHigherTerm() {
        final ScriptedRaft node = ScriptedRaft.ofNew(3);

        node.raft().onTimeoutNow(2, 5);

        assertThat(node.raft().term()).isEqualTo(6);
        assertThat(node.raft().role()).isEqualTo(Role.CANDIDATE);
    }

    @Test
    void shouldTellTheNewTargetWhenTheTransferIsRedirected() {
        final ScriptedRaft leader = ScriptedRaft.ofNew(3).leader().accept(2, 1).accept(3, 1);
        leader.settle();
        leader.raft().transferLeadership(2);
        leader.settle();

        leader.raft().transferLeadership(3);

        assertThat(leader.drain()).containsExactly("timeout-now to=3 term=1", "transfer-ended to=2 failed");
    }

    @Test
    void shouldNotContinueATransferWhenItBecomesLeaderAgain() {
        final ScriptedRaft node = ScriptedRaft.ofNew(3).leader();
        node.raft().transferLeadership(2);
        node.raft().onHeartbeat(3, 2, 0, 0);
        node.settle();

        node.leader();

        assertThat(node.raft().isLeader()).isTrue();
        assertThat(node.raft().propose(1)).isPositive();
    }

    @Test
    void shouldGiveTheElectionAWholeTimeoutAfterASlowCatchUp() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);
        final int timeoutTicks = leader.raft().status().config().electionTicks();
        leader.raft().failover();
        leader.raft().propose(1);
        leader.settle();
        leader.raft().transferLeadership(2);
        leader.tick(timeoutTicks - 1);

        for (int tick = 0; tick < timeoutTicks; tick++) {
            leader.accept(2, 2).settle();
            assertThat(leader.raft().status().transferTargetId()).isEqualTo(2);
            leader.tick(1);
        }
        leader.raft().onHeartbeatReply(2, 1, 1);

        assertThat(leader.raft().isLeader()).isTrue();
        assertThat(leader.raft().status().transferTargetId()).isZero();
    }

    /** The last request may be on its way, and a new entry would make the target lose its election. */
    @Test
    void shouldRejectProposalsAfterTheTimeoutUntilTheTargetHasIgnoredAllRequests() {
        final ScriptedRaft leader = leaderAtTheTimeoutOfItsRequests();
        assertThat(leader.drain()).contains("heartbeat to=2 term=1 commit=1 round=1");

        leader.raft().onHeartbeatReply(2, 1, 0);
        leader.raft().onHeartbeatReply(3, 1, 1);
        assertThat(leader.raft().propose(1)).isEqualTo(Refusal.TRANSFERRING);

        leader.raft().onHeartbeatReply(2, 1, 1);
        assertThat(leader.drain("transfer-ended")).containsExactly("transfer-ended to=2 failed");
        assertThat(leader.raft().propose(1)).isEqualTo(2);
    }

    @Test
    void shouldVoteForATargetThatCampaignsOnlyAfterTheTimeout() {
        final ScriptedRaft leader = leaderAtTheTimeoutOfItsRequests();
        leader.raft().propose(1);

        leader.raft().onVoteRequest(2, 2, false, true, 0, 1, 1);
        assertThat(leader.settle()).contains("vote-reply to=2 term=2 granted");

        leader.raft().onHeartbeat(2, 2, 1, 0);
        assertThat(leader.drain("transfer-ended")).containsExactly("transfer-ended to=2 succeeded");
    }

    @Test
    void shouldWaitOneMoreTimeoutWithoutAskingWhenTheTargetIsSilent() {
        final ScriptedRaft leader = leaderAtTheTimeoutOfItsRequests();

        for (int tick = 0; tick < ELECTION_TICKS; tick++) {
            assertThat(leader.drain("timeout-now")).isEmpty();
            assertThat(leader.raft().propose(1)).isEqualTo(Refusal.TRANSFERRING);
            leader.tick(1);
        }

        assertThat(leader.raft().propose(1)).isEqualTo(2);
    }

    @Test
    void shouldNotWaitAfterTheTimeoutWhenTheConnectionToTheTargetBreaks() {
        final ScriptedRaft early = ScriptedRaft.settledLeader(3);
        early.raft().failover();
        early.raft().transferLeadership(2);
        early.settle();
        early.raft().onPeerUnreachable(2);
        early.tick(ELECTION_TICKS);
        assertThat(early.raft().propose(1)).isEqualTo(2);

        final ScriptedRaft late = leaderAtTheTimeoutOfItsRequests();
        late.raft().onPeerUnreachable(3);
        assertThat(late.raft().propose(1)).isEqualTo(Refusal.TRANSFERRING);
        late.raft().onPeerUnreachable(2);
        assertThat(late.raft().propose(1)).isEqualTo(2);
    }

    @Test
    void shouldAskAgainWhenATransferToTheSameTargetFollowsAFailedOne() {
        final ScriptedRaft leader = leaderAtTheTimeoutOfItsRequests();
        leader.raft().onHeartbeatReply(2, 1, 1);

        leader.raft().transferLeadership(2);
        leader.raft().onHeartbeatReply(2, 1, 1);

        assertThat(leader.drain("timeout-now")).containsExactly("timeout-now to=2 term=1");
    }

    @Test
    void shouldAskAgainWhenTheTransferIsRequestedAgainDuringItsLastRound() {
        final ScriptedRaft leader = leaderAtTheTimeoutOfItsRequests();
        leader.settle();

        leader.raft().transferLeadership(2);
        leader.raft().onHeartbeatReply(2, 1, 1);

        assertThat(leader.drain()).containsExactly("timeout-now to=2 term=1");
    }

    /** Node 1 is the leader itself. The targets hang, and a row of requests arrives in each tick of the period. */
    @ParameterizedTest
    @CsvSource({"2, 1", "2, 7", "2 3, 1", "2 3, 7", "1 2, 1", "3 1 2, 4"})
    void shouldKeepOneDeadlineWhenRequestsAreRepeated(final String targets, final int periodTicks) {
        for (final int timeouts : new int[] {1, 3}) {
            final ScriptedRaft leader = ScriptedRaft.settledLeader(5);
            if (timeouts == 3) {
                leader.raft().failover();
            }

            int ticks = 0;
            do {
                assertThat(ticks).isLessThan(timeouts * ELECTION_TICKS);
                for (final String target : ticks++ % periodTicks == 0 ? targets.split(" ") : new String[0]) {
                    leader.raft().transferLeadership(Integer.parseInt(target));
                }
                leader.settle();
                leader.raft().onHeartbeatReply(4, 1, 0);
                leader.raft().onHeartbeatReply(5, 1, 0);
                leader.tick(1);
            } while (leader.raft().propose(1) == Refusal.TRANSFERRING);

            assertThat(leader.raft().isLeader()).isTrue();
        }
    }

    @Test
    void shouldGiveTheNextTransferItsOwnDeadline() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);
        leader.raft().transferLeadership(2);
        leader.tick(ELECTION_TICKS - 1);
        leader.raft().transferLeadership(1);
        leader.accept(2, 1).settle();

        leader.raft().transferLeadership(3);
        leader.tick(ELECTION_TICKS - 1);

        assertThat(leader.raft().status().transferTargetId()).isEqualTo(3);
    }

    /** Returns a leader as on nodes and hosts, which has asked node 2 for a whole election timeout. */
    private static ScriptedRaft leaderAtTheTimeoutOfItsRequests() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);
        leader.raft().failover();
        leader.raft().transferLeadership(2);
        for (int tick = 0; tick < ELECTION_TICKS; tick++) {
            leader.settle();
            leader.tick(1);
        }
        return leader;
    }
}
