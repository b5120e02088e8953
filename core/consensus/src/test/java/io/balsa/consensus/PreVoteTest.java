package io.balsa.consensus;

import static io.balsa.consensus.ScriptedRaft.ELECTION_TICKS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests pre-votes before a campaign: dissertation, section 9.6. */
class PreVoteTest {
    private static final UnaryOperator<RaftConfig.Builder> PRE_VOTE = settings -> settings.preVote(true);

    @Test
    void shouldAskForPreVotesWithoutRaisingItsTerm() {
        final ScriptedRaft node = ScriptedRaft.recovered(3, 4, 2, PRE_VOTE, 1, 4);

        node.tickUntilCampaign();

        assertThat(node.drain())
                .containsExactly(
                        "vote-request to=2 term=5 last=2/4 pre-vote",
                        "vote-request to=3 term=5 last=2/4 pre-vote",
                        "role PRE_CANDIDATE term=4 leader=0");
        assertThat(node.raft().term()).isEqualTo(4);
        assertThat(node.raft().status().votedFor()).isEqualTo(2);
    }

    @Test
    void shouldCampaignWhenAMajorityWouldVoteForIt() {
        final ScriptedRaft node = ScriptedRaft.of(3, PRE_VOTE).candidate();

        node.raft().onVoteReply(3, 1, true, true);

        assertThat(node.settle()).contains("hard-state term=1 vote=1", "vote-request to=2 term=1 last=0/0");
        assertThat(node.raft().role()).isEqualTo(Role.CANDIDATE);
    }

    @Test
    void shouldNotCountPreVotesAsVotes() {
        final ScriptedRaft node = ScriptedRaft.of(5, PRE_VOTE).candidate();
        node.raft().onVoteReply(2, 1, true, true);
        node.raft().onVoteReply(3, 1, true, true);
        node.settle();

        node.raft().onVoteReply(4, 1, true, true);
        node.raft().onVoteReply(5, 1, true, true);
        assertThat(node.raft().role()).isEqualTo(Role.CANDIDATE);

        node.raft().onVoteReply(4, 1, false, true);
        node.raft().onVoteReply(5, 1, false, true);
        assertThat(node.raft().role()).isEqualTo(Role.LEADER);
    }

    @Test
    void shouldBecomeAFollowerAgainWhenAMajorityWouldNotVoteForIt() {
        final ScriptedRaft node = ScriptedRaft.of(3, PRE_VOTE).candidate();

        node.raft().onVoteReply(2, 0, true, false);
        node.raft().onVoteReply(3, 0, true, false);

        assertThat(node.raft().role()).isEqualTo(Role.FOLLOWER);
        assertThat(node.raft().term()).isZero();
    }

    /** The purpose of pre-votes: after a disconnection, a node returns with its old term and does not disturb the others. */
    @Test
    void shouldKeepItsTermDuringALongDisconnection() {
        final ScriptedRaft node = ScriptedRaft.recovered(3, 4, 2, PRE_VOTE, 1, 4);

        node.tick(100 * ELECTION_TICKS).settle();
        assertThat(node.raft().term()).isEqualTo(4);

        node.raft().onHeartbeat(2, 4, 2, 0);
        assertThat(node.raft().role()).isEqualTo(Role.FOLLOWER);
        assertThat(node.raft().leaderId()).isEqualTo(2);
    }

    @Test
    void shouldPromiseNothingWhenItGrantsAPreVote() {
        final ScriptedRaft node = ScriptedRaft.recovered(3, 4, 0, PRE_VOTE, 1, 4);

        node.raft().onVoteRequest(2, 5, true, false, 0, 2, 4);
        node.raft().onVoteRequest(3, 5, true, false, 0, 2, 4);

        assertThat(node.drain())
                .as("both get an answer at once, with the term of their campaign, without a sync")
                .containsExactly("vote-reply to=2 term=5 granted pre-vote", "vote-reply to=3 term=5 granted pre-vote");
        assertThat(node.raft().term()).isEqualTo(4);
        assertThat(node.raft().status().votedFor()).isZero();
    }

    /** With this node's pre-vote, another candidate could start the next term, in which the pending vote is invalid. */
    @Test
    void shouldGrantNoPreVoteWhileItsVoteMayStillDecideAnElection() {
        final ScriptedRaft node = ScriptedRaft.of(3, PRE_VOTE);
        final int syncTicks = 7;
        node.raft().onVoteRequest(2, 1, false, false, 0, 0, 0);
        node.drain();
        node.raft().onVoteRequest(3, 2, true, false, 0, 0, 0);

        assertThat(node.tick(syncTicks).sync().drain()).containsExactly("vote-reply to=2 term=1 granted");

        node.tick(2 * syncTicks - 1).raft().onVoteRequest(3, 2, true, false, 0, 0, 0);
        assertThat(node.drain())
                .as("the candidate may wait for other slow disks")
                .isEmpty();
        node.raft().onVoteRequest(2, 2, true, false, 0, 0, 0);
        assertThat(node.drain()).containsExactly("vote-reply to=2 term=2 granted pre-vote");
        node.tick(1).raft().onVoteRequest(3, 2, true, false, 0, 0, 0);
        assertThat(node.drain()).containsExactly("vote-reply to=3 term=2 granted pre-vote");
    }

    @Test
    void shouldRejectAPreVoteWhenTheLogIsNotUpToDate() {
        final ScriptedRaft node = ScriptedRaft.recovered(3, 4, 0, PRE_VOTE, 1, 4);

        node.raft().onVoteRequest(2, 5, true, false, 0, 9, 3);

        assertThat(node.drain()).containsExactly("vote-reply to=2 term=4 refused pre-vote");
    }

    /** Trap: one node has a higher term than a pre-candidate. The pre-candidate must learn that term, or neither can ever win. */
    @Test
    void shouldReturnItsTermWhenAPreCandidateIsBehind() {
        final ScriptedRaft node = ScriptedRaft.recovered(3, 7, 0, PRE_VOTE, 1);
        final ScriptedRaft behind =
                ScriptedRaft.recovered(3, 4, 0, PRE_VOTE, 1, 4).candidate();

        node.raft().onVoteRequest(1, 5, true, false, 0, 2, 4);
        assertThat(node.drain()).containsExactly("vote-reply to=1 term=7 refused pre-vote");

        behind.raft().onVoteReply(2, 7, true, false);
        assertThat(behind.raft().term()).isEqualTo(7);
        assertThat(behind.raft().role()).isEqualTo(Role.FOLLOWER);
    }

    /** Node 2 has lost its disk, and may have led term 4. In a second leadership, it would write other entries with the same index and term. */
    @Test
    void shouldRejectAPreVoteForATermInWhichItHasVotedForThatNode() {
        final ScriptedRaft node = ScriptedRaft.recovered(3, 4, 2, PRE_VOTE, 1);

        node.raft().onVoteRequest(2, 4, true, false, 0, 1, 1);
        assertThat(node.settle()).containsExactly("vote-reply to=2 term=4 refused pre-vote");

        node.raft().onVoteRequest(2, 5, true, false, 0, 1, 1);
        assertThat(node.settle()).containsExactly("vote-reply to=2 term=5 granted pre-vote");
    }

    @Test
    void shouldIgnorePreVoteRepliesOfAnotherTerm() {
        final ScriptedRaft node =
                ScriptedRaft.recovered(3, 4, 0, PRE_VOTE, 1, 4).candidate();

        node.raft().onVoteReply(2, 4, true, true);
        node.raft().onVoteReply(3, 6, true, true);

        assertThat(node.raft().role()).isEqualTo(Role.PRE_CANDIDATE);
        assertThat(node.raft().term()).isEqualTo(4);
    }

    @Test
    void shouldVoteForAnotherNodeWhenItIsAPreCandidate() {
        final ScriptedRaft node = ScriptedRaft.of(3, PRE_VOTE).candidate();

        node.raft().onVoteRequest(2, 1, false, false, 0, 0, 0);

        assertThat(node.settle()).contains("hard-state term=1 vote=2", "vote-reply to=2 term=1 granted");
        assertThat(node.raft().role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void shouldBecomeLeaderWithoutPreVotesWhenAlone() {
        final ScriptedRaft node = ScriptedRaft.of(1, PRE_VOTE);

        node.tickUntilCampaign();
        node.settle();

        assertThat(node.raft().isLeader()).isTrue();
    }
}
