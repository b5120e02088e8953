package io.balsa.consensus;

import static io.balsa.consensus.ScriptedRaft.ELECTION_TICKS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node 1 follows node 2 in term 4, and its log ends with 2/4. Node 3 is its rival. */
class FailoverTest {
    private static final UnaryOperator<RaftConfig.Builder> SETTINGS = settings ->
            settings.preVote(true).checkQuorum(true).quietStart(true).leaseDurationNs(1_000);

    private static final int READY = 128;
    private static final int APPLYING = 100;
    private static final String ASKS = "vote-request to=3 term=5 last=2/4 pre-vote priority=" + READY;
    private static final String GRANTS = "vote-reply to=3 term=5 granted pre-vote";
    private static final String REFUSES = "vote-reply to=3 term=4 refused pre-vote";

    private final ScriptedRaft node = restarted(SETTINGS);
    private final Raft raft = node.raft();
    private final Failover failover = raft.failover();

    private static ScriptedRaft restarted(final UnaryOperator<RaftConfig.Builder> settings) {
        final ScriptedRaft restarted = ScriptedRaft.recovered(3, 4, 0, settings, 4, 4);
        restarted.raft().failover();
        return restarted;
    }

    private void follow(final int ticks, final long readRound) {
        for (int i = 0; i < ticks; i++) {
            raft.onHeartbeat(2, 4, 0, readRound);
            node.tick(1).settle();
        }
    }

    private List<String> leaderDown() {
        failover.onPeerDown(2, false);
        return node.settle();
    }

    private List<String> bid(final int priority, final long lastIndex) {
        raft.onVoteRequest(3, 5, true, false, priority, lastIndex, 4);
        return node.settle();
    }

    /** Lets the least election timeout pass, but not that of this node. */
    private void missLeader() {
        follow(1, 0);
        ElectionTimeouts.set(raft, 100 * ELECTION_TICKS);
        node.tick(ELECTION_TICKS).settle();
    }

    @Test
    void shouldAskForPreVotesWhenTheLeaderIsDown() {
        follow(ELECTION_TICKS, 7);

        assertThat(leaderDown()).contains(ASKS);
        assertThat(raft.term()).isEqualTo(4);
    }

    @Test
    void shouldKeepItsLeaderWhenAnotherPeerIsDown() {
        follow(ELECTION_TICKS, 0);

        failover.onPeerDown(3, false);

        assertThat(node.settle()).isEmpty();
        assertThat(bid(READY, 9)).isEmpty();
    }

    @Test
    void shouldKeepItsLeaderWhenVotersWouldNotDefendIt() {
        final ScriptedRaft careless = restarted(settings -> settings.preVote(true));
        careless.tick(ELECTION_TICKS - 1).raft().onHeartbeat(2, 4, 0, 0);
        careless.tick(1).raft().failover().onPeerDown(2, false);

        assertThat(careless.raft().leaderId()).isEqualTo(2);
    }

    @Test
    void shouldWaitAnElectionTimeoutAfterARestart() {
        follow(ELECTION_TICKS - 1, 0);
        assertThat(leaderDown()).isEmpty();

        follow(1, 0);
        assertThat(leaderDown()).contains(ASKS);
    }

    @Test
    void shouldWaitAnElectionTimeoutAfterANewMarkedRound() {
        follow(ELECTION_TICKS, 7);

        follow(ELECTION_TICKS - 1, ReadRounds.FIRST_MARKED);
        assertThat(leaderDown()).isEmpty();

        follow(1, ReadRounds.FIRST_MARKED);
        assertThat(leaderDown()).contains(ASKS);
    }

    @Test
    void shouldSeeAMarkedRoundInAnAppend() {
        follow(ELECTION_TICKS, 0);

        raft.onAppendRequest(2, 4, 2, 4, 0, 0, 0, ReadRounds.FIRST_MARKED);
        node.settle();

        assertThat(leaderDown()).isEmpty();
    }

    @Test
    void shouldCountTheTicksOfARest() {
        follow(1, ReadRounds.FIRST_MARKED);

        failover.onRested(ELECTION_TICKS - 2);
        assertThat(leaderDown()).isEmpty();

        failover.onRested(1);
        assertThat(leaderDown()).contains(ASKS);
        assertThat(bid(READY, 3)).contains(GRANTS);
    }

    @Test
    void shouldDefendItsLeaderAgainWhenItHearsFromIt() {
        follow(ELECTION_TICKS, 0);
        leaderDown();

        follow(1, 0);

        assertThat(raft.leaderId()).isEqualTo(2);
        assertThat(bid(READY, 9)).isEmpty();
    }

    @Test
    void shouldMarkAllRoundsFromTheFirstThatMayGiveALease() {
        final ScriptedRaft leader = ScriptedRaft.of(3, SETTINGS);
        leader.raft().failover();
        leader.raft().wantLease(false);
        leader.leader().acceptAll().raft().requestRead();
        assertThat(leader.drain("heartbeat")).isNotEmpty().allMatch(line -> line.endsWith("round=1"));

        leader.raft().tryLease(0);
        leader.raft().requestRead();
        assertThat(leader.drain("heartbeat")).isNotEmpty().allMatch(line -> line.endsWith("round=" + (1L << 60)));

        leader.raft().wantLease(false);
        leader.raft().requestRead();
        assertThat(leader.drain("heartbeat")).isNotEmpty().allMatch(line -> line.endsWith("=" + ((1L << 60) + 1)));
    }

    @ParameterizedTest
    @CsvSource({
        "a longer log, 100, 3, true",
        "a shorter log, 129, 1, false",
        "a backlog, 126, 2, false",
        "the first choice, 129, 2, true",
        "a higher id, 128, 2, false",
        "an older release, 0, 2, true"
    })
    void shouldWithdrawOnlyForABetterCandidate(
            final String rival, final int priority, final long lastIndex, final boolean isBetter) {
        follow(ELECTION_TICKS, 0);
        leaderDown();

        assertThat(bid(priority, lastIndex)).as(rival).contains(isBetter ? GRANTS : REFUSES);
        assertThat(raft.role()).isEqualTo(isBetter ? Role.FOLLOWER : Role.PRE_CANDIDATE);
    }

    @ParameterizedTest
    @CsvSource({"63, false, 128", "63, true, 129", "64, true, 127", "128, false, 124"})
    void shouldKeepItsPriorityDuringAContest(final long backlog, final boolean isFirstChoice, final int priority) {
        follow(ELECTION_TICKS, 0);
        failover.onBacklog(backlog);

        failover.onPeerDown(2, isFirstChoice);
        failover.onBacklog(1_000_000);

        assertThat(node.drain("vote-request")).isNotEmpty().allMatch(line -> line.endsWith("priority=" + priority));
    }

    @ParameterizedTest
    @CsvSource({"a better bid, FOLLOWER", "a grant, CANDIDATE", "nothing, CANDIDATE"})
    void shouldWaitATickForTheLastOfFiveVoters(final String answer, final Role expected) {
        final ScriptedRaft ofFive = ScriptedRaft.recovered(5, 4, 0, SETTINGS, 4, 4);
        final Raft core = ofFive.raft();
        core.failover().onRested(ELECTION_TICKS);
        core.onHeartbeat(2, 4, 0, 0);
        core.failover().onPeerDown(2, false);
        ofFive.settle();
        core.onVoteReply(3, 5, true, true);
        core.onVoteReply(4, 5, true, true);
        assertThat(ofFive.tick(1).raft().role()).isEqualTo(Role.PRE_CANDIDATE);

        switch (answer) {
            case "a better bid" -> {
                core.onVoteReply(5, 4, true, false);
                core.onVoteRequest(5, 5, true, false, READY + 1, 2, 4);
            }
            case "a grant" -> core.onVoteReply(5, 5, true, true);
            default -> ofFive.tick(1);
        }

        assertThat(core.role()).isEqualTo(expected);
    }

    @Test
    void shouldAnswerAnEarlyRequestWhenItLearnsThatTheLeaderIsDown() {
        follow(ELECTION_TICKS, 0);
        assertThat(bid(READY, 3)).isEmpty();

        assertThat(leaderDown()).contains(GRANTS).doesNotContain(ASKS);
    }

    /** A candidate counts only the first answer of a voter. After a rejection, it would ignore the grant for its next request. */
    @ParameterizedTest
    @CsvSource({"a shorter log, 129, 1", "a backlog, 100, 2"})
    void shouldNotRejectAnEarlyRequestThatMayBeOutdated(final String rival, final int priority, final long lastIndex) {
        follow(ELECTION_TICKS, 0);
        bid(priority, lastIndex);
        follow(10 * ELECTION_TICKS, 0);

        assertThat(leaderDown()).as(rival).contains(ASKS).doesNotContain(REFUSES, GRANTS);
        assertThat(bid(READY + 1, 2)).contains(GRANTS);
    }

    @Test
    void shouldForgetAnEarlyRequestWhenItsSenderDisconnects() {
        follow(ELECTION_TICKS, 0);
        bid(READY, 3);

        raft.onPeerUnreachable(3);

        assertThat(leaderDown()).contains(ASKS).doesNotContain(GRANTS);
    }

    @Test
    void shouldCampaignAgainWhenItHasWithdrawnForAnOutdatedRequest() {
        follow(ELECTION_TICKS, 0);
        bid(READY + 1, 2);
        leaderDown();

        assertThat(bid(APPLYING, 2)).contains(REFUSES, ASKS);
    }

    @Test
    void shouldCampaignInsteadOfACandidateThatStillAppliesItsLog() {
        missLeader();

        assertThat(bid(APPLYING, 2)).contains(REFUSES, ASKS);
    }

    @Test
    void shouldGiveWayToThatCandidateWhenItCannotWinItself() {
        missLeader();
        bid(APPLYING, 2);

        node.tick(ELECTION_TICKS).settle();

        assertThat(bid(APPLYING, 2)).contains(GRANTS);
    }

    @ParameterizedTest
    @CsvSource({"a longer log, 100, 3", "no backlog, 128, 2", "an older release, 0, 2"})
    void shouldNotDelayAnyOtherCandidateAfterATimeout(final String rival, final int priority, final long lastIndex) {
        missLeader();

        assertThat(bid(priority, lastIndex)).as(rival).containsExactly(GRANTS);
    }

    @Test
    void shouldNotDelayACandidateWhenItCannotLeadItself() {
        missLeader();
        raft.requestSnapshot();

        assertThat(bid(APPLYING, 2)).contains(GRANTS);
    }
}
