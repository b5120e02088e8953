package io.balsa.consensus;

import static io.balsa.consensus.ScriptedRaft.ELECTION_TICKS;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests leader election: Raft paper, section 5.2; the election restriction: section 5.4.1. */
class ElectionTest {

    @Test
    void shouldBeAFollowerWhenCreated() {
        final ScriptedRaft node = ScriptedRaft.ofNew(3);

        assertThat(node.raft().role()).isEqualTo(Role.FOLLOWER);
        assertThat(node.raft().leaderId()).isZero();
        assertThat(node.drain()).isEmpty();
    }

    @Test
    void shouldRaiseItsTermVoteForItselfAndAskAllWhenTheElectionTimeoutPasses() {
        final ScriptedRaft node = ScriptedRaft.recovered(3, 2, 3, 1, 2);

        node.tickUntilCampaign();

        assertThat(node.drain()).containsExactly("hard-state term=3 vote=1", "role CANDIDATE term=3 leader=0");
        assertThat(node.sync().drain())
                .containsExactly("vote-request to=2 term=3 last=2/2", "vote-request to=3 term=3 last=2/2");
    }

    @Test
    void shouldNotCampaignWhenLeaderIsHeardInTime() {
        final ScriptedRaft node = ScriptedRaft.ofNew(3);

        for (int period = 0; period < 100; period++) {
            node.raft().onHeartbeat(2, 1, 0, 0);
            node.tick(ELECTION_TICKS - 1);
        }

        assertThat(node.raft().role()).isEqualTo(Role.FOLLOWER);
        assertThat(node.raft().term()).isEqualTo(1);
    }

    @Test
    void shouldDrawEachTimeoutFromTheRangeWhenCampaigningRepeatedly() {
        final ScriptedRaft node = ScriptedRaft.ofNew(3);
        final Set<Integer> timeouts = new TreeSet<>();

        for (int campaign = 0; campaign < 500; campaign++) {
            timeouts.add(node.tickUntilCampaign());
        }

        assertThat(timeouts)
                .hasSize(ELECTION_TICKS)
                .allMatch(ticks -> ticks >= ELECTION_TICKS && ticks < 2 * ELECTION_TICKS);
    }

    @Test
    void shouldCampaignAtDifferentTimesWhenSeedsDiffer() {
        final Set<Integer> timeouts = new TreeSet<>();

        for (long seed = 1; seed <= 20; seed++) {
            final long nodeSeed = seed * 31;
            timeouts.add(ScriptedRaft.of(3, settings -> settings.seed(nodeSeed)).tickUntilCampaign());
        }

        assertThat(timeouts).hasSizeGreaterThan(ELECTION_TICKS / 2);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 0, 0, LEADER", "2, 0, 0, CANDIDATE", "2, 1, 0, LEADER", "3, 1, 0, LEADER", "3, 1, 1, LEADER",
        "3, 0, 1, CANDIDATE", "3, 0, 2, FOLLOWER", "4, 1, 1, CANDIDATE", "4, 2, 1, LEADER", "4, 0, 2, FOLLOWER",
        "5, 1, 0, CANDIDATE", "5, 2, 0, LEADER", "5, 1, 2, CANDIDATE", "5, 1, 3, FOLLOWER", "7, 3, 3, LEADER"
    })
    void shouldBecomeLeaderOrFollowerByMajorityWhenVotersHaveAnswered(
            final int size, final int granted, final int refused, final Role expected) {
        final ScriptedRaft node = ScriptedRaft.ofNew(size).candidate();

        for (int voter = 2; voter < 2 + granted + refused; voter++) {
            node.raft().onVoteReply(voter, 1, false, voter < 2 + granted);
        }

        assertThat(node.raft().role()).isEqualTo(expected);
    }

    @Test
    void shouldCountEachVoterOnceAndIgnoreRepliesOfOtherNodes() {
        final ScriptedRaft node = ScriptedRaft.ofNew(5).candidate();

        node.raft().onVoteReply(2, 1, false, true);
        node.raft().onVoteReply(2, 1, false, true);
        node.raft().onVoteReply(9, 1, false, true);

        assertThat(node.raft().role()).isEqualTo(Role.CANDIDATE);
    }

    @Test
    void shouldCountTheFirstAnswerWhenAVoterSendsTwo() {
        final ScriptedRaft node = ScriptedRaft.ofNew(5).candidate();
        node.raft().onVoteReply(2, 1, false, true);

        node.raft().onVoteReply(2, 1, false, false);
        node.raft().onVoteReply(3, 1, false, false);
        node.raft().onVoteReply(4, 1, false, false);
        node.raft().onVoteReply(5, 1, false, true);

        assertThat(node.raft().role()).isEqualTo(Role.LEADER);
    }

    @Test
    void shouldIgnoreAVoteForAnEarlierTerm() {
        final ScriptedRaft node = ScriptedRaft.ofNew(3).candidate();
        node.tickUntilCampaign();
        node.settle();

        node.raft().onVoteReply(2, 1, false, true);

        assertThat(node.raft().term()).isEqualTo(2);
        assertThat(node.raft().role()).isEqualTo(Role.CANDIDATE);
    }

    @Test
    void shouldVoteOncePerTermWhenSeveralCandidatesAsk() {
        final ScriptedRaft node = ScriptedRaft.ofNew(3);

        node.raft().onVoteRequest(2, 1, false, false, 0, 0, 0);
        node.raft().onVoteRequest(3, 1, false, false, 0, 5, 1);

        assertThat(node.settle())
                .contains(
                        "hard-state term=1 vote=2", "vote-reply to=2 term=1 granted", "vote-reply to=3 term=1 refused");
        node.raft().onVoteRequest(2, 1, false, false, 0, 0, 0);
        assertThat(node.settle()).containsExactly("vote-reply to=2 term=1 granted");
        node.raft().onVoteRequest(3, 2, false, false, 0, 5, 1);
        assertThat(node.settle()).contains("hard-state term=2 vote=3", "vote-reply to=3 term=2 granted");
    }

    @Test
    void shouldRejectACandidateWhenTheLeaderOfTheTermIsKnown() {
        final ScriptedRaft node = ScriptedRaft.ofNew(3);
        node.raft().onHeartbeat(2, 1, 0, 0);
        node.settle();

        node.raft().onVoteRequest(3, 1, false, false, 0, 5, 1);

        assertThat(node.settle()).containsExactly("vote-reply to=3 term=1 refused");
    }

    @Test
    void shouldBecomeFollowerWhenAnotherNodeWinsTheElection() {
        final ScriptedRaft node = ScriptedRaft.ofNew(3).candidate();

        node.raft().onAppendRequest(3, 1, 0, 0, 1, 1, 0, 0);

        assertThat(node.raft().role()).isEqualTo(Role.FOLLOWER);
        assertThat(node.raft().leaderId()).isEqualTo(3);
        assertThat(node.raft().status().votedFor()).isEqualTo(1);
    }

    @Test
    void shouldTryAgainInTheNextTermWhenVotesAreSplit() {
        final ScriptedRaft node = ScriptedRaft.ofNew(4).candidate();
        node.raft().onVoteReply(2, 1, false, true);
        node.raft().onVoteReply(3, 1, false, false);

        node.tickUntilCampaign();

        assertThat(node.settle()).contains("hard-state term=2 vote=1", "vote-request to=3 term=2 last=0/0");
        node.raft().onVoteReply(3, 2, false, true);
        assertThat(node.raft().role())
                .as("the vote of the earlier term does not count")
                .isEqualTo(Role.CANDIDATE);
    }

    /** Figure 2, rules for followers: only a message from the leader or a granted vote delays the node's own campaign. */
    @Test
    void shouldNotRestartItsTimeoutWhenTheTermRisesWithoutAVote() {
        final ScriptedRaft undisturbed = ScriptedRaft.recovered(3, 1, 0, 1);
        final ScriptedRaft disturbed = ScriptedRaft.recovered(3, 1, 0, 1);
        disturbed.tick(ELECTION_TICKS - 1);

        disturbed.raft().onVoteRequest(2, 2, false, false, 0, 0, 0);

        assertThat(disturbed.settle()).contains("vote-reply to=2 term=2 refused");
        assertThat(ELECTION_TICKS - 1 + disturbed.tickUntilCampaign()).isEqualTo(undisturbed.tickUntilCampaign());
    }

    @Test
    void shouldDelayItsCampaignAfterAVote() {
        final ScriptedRaft undisturbed = ScriptedRaft.ofNew(3);
        final ScriptedRaft voter = ScriptedRaft.ofNew(3);
        voter.tick(ELECTION_TICKS - 1);

        voter.raft().onVoteRequest(2, 1, false, false, 0, 0, 0);

        assertThat(voter.tickUntilCampaign()).isEqualTo(undisturbed.tickUntilCampaign());
    }

    /** Section 5.4.1: the log with the later last term is newer; if the terms are equal, the longer log is. The voter has 1/1 2/2 3/2. */
    @ParameterizedTest
    @CsvSource({"3, 2, true", "4, 2, true", "1, 3, true", "2, 2, false", "9, 1, false", "0, 0, false", "3, 1, false"})
    void shouldVoteOnlyForACandidateWithAnUpToDateLog(
            final long lastIndex, final long lastTerm, final boolean granted) {
        final ScriptedRaft node = ScriptedRaft.recovered(3, 3, 0, 1, 2, 2);

        node.raft().onVoteRequest(2, 4, false, false, 0, lastIndex, lastTerm);

        assertThat(node.settle()).contains("vote-reply to=2 term=4 " + (granted ? "granted" : "refused"));
        assertThat(node.raft().status().votedFor()).isEqualTo(granted ? 2 : 0);
    }

    @Test
    void shouldNotCampaignWhenItIsNotAVoter() {
        final ScriptedRaft learner = ScriptedRaft.of(
                Membership.of(new int[] {2, 3}, new int[0], new int[] {1}, new int[0], false),
                0,
                0,
                settings -> settings);

        learner.tick(10 * ELECTION_TICKS);
        learner.raft().campaign();

        assertThat(learner.raft().role()).isEqualTo(Role.FOLLOWER);
        assertThat(learner.drain()).isEmpty();
    }

    /** Trap: a learner may have been promoted without knowing it yet. It must vote, or the new membership could lack a majority. */
    @Test
    void shouldVoteWhenItIsALearner() {
        final ScriptedRaft learner = ScriptedRaft.of(
                Membership.of(new int[] {2, 3}, new int[0], new int[] {1}, new int[0], false),
                0,
                0,
                settings -> settings);

        learner.raft().onVoteRequest(2, 1, false, false, 0, 0, 0);

        assertThat(learner.settle()).contains("vote-reply to=2 term=1 granted");
    }

    @Test
    void shouldAskForVotesAgainWhenTheNetworkDidNotAcceptTheRequest() {
        final ScriptedRaft node = ScriptedRaft.ofNew(3).disconnect(2);

        node.candidate();

        assertThat(node.drain()).isEmpty();
        assertThat(node.disconnect(0).drain()).containsExactly("vote-request to=2 term=1 last=0/0");
        assertThat(node.drain()).isEmpty();
    }

    /** Each sync takes longer than the election timeout. A candidate that started a new term at each timeout would never become leader. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldBecomeLeaderWhenEachSyncTakesLongerThanTheElectionTimeout(final boolean preVote) {
        final ScriptedRaft node = ScriptedRaft.of(1, settings -> settings.preVote(preVote));
        node.tick(2 * ELECTION_TICKS).drain();
        final long begun = node.issuedSequence();

        node.tick(2 * ELECTION_TICKS).drain();
        node.raft().onPersisted(begun);

        assertThat(node.raft().isLeader()).isTrue();
        assertThat(node.raft().term()).isEqualTo(1);
    }

    @Test
    void shouldGiveVotersAFullTimeoutWhenItsOwnSyncWasSlow() {
        final ScriptedRaft node = ScriptedRaft.ofNew(3).tick(2 * ELECTION_TICKS);
        node.drain();
        node.tick(2 * ELECTION_TICKS).sync();

        node.tick(ELECTION_TICKS - 1);

        assertThat(node.raft().term()).isEqualTo(1);
        assertThat(node.drain("vote-request")).hasSize(2);
    }

    /** Its own campaign would invalidate the vote that the other candidate is waiting for. */
    @Test
    void shouldNotCampaignWhenItsVoteIsNotDurableYet() {
        final ScriptedRaft node = ScriptedRaft.ofNew(3);
        node.raft().onVoteRequest(2, 1, false, false, 0, 0, 0);
        node.drain();

        node.tick(3 * ELECTION_TICKS).sync().tick(ELECTION_TICKS - 1);

        assertThat(node.drain()).containsExactly("vote-reply to=2 term=1 granted");
    }
}
