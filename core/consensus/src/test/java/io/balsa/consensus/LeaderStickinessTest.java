package io.balsa.consensus;

import static io.balsa.consensus.ScriptedRaft.ELECTION_TICKS;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A node that hears a leader does not help to replace it, and a leader without a majority steps down: dissertation, sections 4.2.3 and 6.2.
 */
class LeaderStickinessTest {
    private static final UnaryOperator<RaftConfig.Builder> CHECK_QUORUM = settings -> settings.checkQuorum(true);

    /** Trap: a removed server that does not know of its removal would replace the leader again and again. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotVoteWhileItHearsALeader(final boolean preVote) {
        final ScriptedRaft node = ScriptedRaft.of(3, CHECK_QUORUM);
        node.raft().onHeartbeat(2, 1, 0, 0);
        node.settle();

        node.tick(ELECTION_TICKS - 1).raft().onVoteRequest(3, 5, preVote, false, 0, 9, 4);

        assertThat(node.settle()).isEmpty();
        assertThat(node.raft().term()).isEqualTo(1);
    }

    @Test
    void shouldVoteWhenTheLeaderIsSilentForTheMinimumTimeout() {
        final ScriptedRaft node =
                ScriptedRaft.of(3, settings -> settings.checkQuorum(true).seed(5));
        node.raft().onHeartbeat(2, 1, 0, 0);
        node.settle();
        node.tick(ELECTION_TICKS);
        assertThat(node.raft().role()).isEqualTo(Role.FOLLOWER);

        node.raft().onVoteRequest(3, 5, false, false, 0, 9, 4);

        assertThat(node.settle()).contains("vote-reply to=3 term=5 granted");
    }

    @Test
    void shouldStayLeaderWhenARemovedServerCampaigns() {
        final ScriptedRaft leader = ScriptedRaft.of(3, CHECK_QUORUM).leader();

        leader.raft().onVoteRequest(9, 5, false, false, 0, 9, 4);

        assertThat(leader.raft().isLeader()).isTrue();
        assertThat(leader.raft().term()).isEqualTo(1);
    }

    @Test
    void shouldVoteDuringALeadershipTransfer() {
        final ScriptedRaft node = ScriptedRaft.of(3, CHECK_QUORUM);
        node.raft().onHeartbeat(2, 1, 0, 0);
        node.settle();

        node.raft().onVoteRequest(3, 2, false, true, 0, 0, 0);

        assertThat(node.settle()).contains("vote-reply to=3 term=2 granted");
    }

    @Test
    void shouldStepDownWhenItHearsNoMajorityForAnElectionTimeout() {
        final ScriptedRaft leader = ScriptedRaft.of(5, CHECK_QUORUM).leader();
        leader.raft().onHeartbeatReply(2, 1, 0);

        leader.tick(ELECTION_TICKS - 1);
        assertThat(leader.raft().isLeader()).isTrue();
        leader.tick(1);

        assertThat(leader.raft().role()).isEqualTo(Role.FOLLOWER);
        assertThat(leader.raft().leaderId()).isZero();
        assertThat(leader.raft().term()).isEqualTo(1);
    }

    @Test
    void shouldStayLeaderWhenItHearsAMajorityInEachPeriod() {
        final ScriptedRaft leader = ScriptedRaft.of(5, CHECK_QUORUM).leader();

        for (int period = 0; period < 20; period++) {
            leader.raft().onHeartbeatReply(2 + period % 2, 1, 0);
            leader.raft().onAppendReply(4 + period % 2, 1, true, 0, 0, 0, 0);
            leader.tick(ELECTION_TICKS);
        }

        assertThat(leader.raft().isLeader()).isTrue();
    }

    @Test
    void shouldStepDownWhenOneHalfOfAJointMembershipIsSilent() {
        final Membership joint = Membership.of(new int[] {1, 2, 3}, new int[] {3, 4, 5}, new int[0], new int[0], true);
        final ScriptedRaft leader = ScriptedRaft.of(joint, 0, 0, CHECK_QUORUM).leader();
        leader.raft().onHeartbeatReply(2, 1, 0);
        leader.raft().onHeartbeatReply(3, 1, 0);

        leader.tick(ELECTION_TICKS);

        assertThat(leader.raft().isLeader()).isFalse();
    }

    @Test
    void shouldStayLeaderWhenTheQuorumIsNotChecked() {
        final ScriptedRaft leader = ScriptedRaft.ofNew(3).leader();

        leader.tick(10 * ELECTION_TICKS);

        assertThat(leader.raft().isLeader()).isTrue();
    }

    /** Trap: no heartbeat and no answer can overtake a long message, so each leader with a long entry would lose its followers. */
    @Test
    void shouldKeepTheLeaderWhileItsLongMessageArrives() {
        final ScriptedRaft leader = ScriptedRaft.of(3, CHECK_QUORUM).leader();
        final ScriptedRaft follower = ScriptedRaft.of(3, CHECK_QUORUM);
        follower.raft().onHeartbeat(2, 1, 0, 0);
        follower.settle();

        for (int i = 0; i < 20; i++) {
            follower.tick(ELECTION_TICKS / 2).raft().onPartReceived(2);
            assertThat(follower.settle()).containsExactly("append-reply to=2 term=1 rejected=0 hint=1/0 round=0");
            leader.raft().onAppendReply(2, 1, true, 0, 1, 0, 0);
            leader.tick(ELECTION_TICKS / 2);
        }

        assertThat(follower.raft().leaderId()).isEqualTo(2);
        assertThat(leader.raft().isLeader()).isTrue();
    }

    /** Otherwise, the leader would wait for this follower as long as it repeats its entries. */
    @Test
    void shouldNotAnnounceEntriesForWhichTheLogHasNoRoom() {
        final ScriptedRaft follower = ScriptedRaft.of(3, CHECK_QUORUM);
        follower.raft().onAppendWithoutRoom(2, 1, 0, 0, 0, 0);
        follower.settle();

        follower.tick(ELECTION_TICKS / 2).raft().onPartReceived(2);
        assertThat(follower.settle()).containsExactly("append-reply to=2 term=1 rejected=0 hint=0/0 round=0");

        follower.raft().onAppendRequest(2, 1, 0, 0, 1, 1, 0, 0);
        follower.tick(ELECTION_TICKS / 2).raft().onPartReceived(2);
        assertThat(follower.settle()).contains("append-reply to=2 term=1 rejected=0 hint=1/0 round=0");
    }

    @Test
    void shouldAnswerPartsOfAMessageNoMoreOftenThanHeartbeats() {
        final ScriptedRaft follower = ScriptedRaft.of(3, CHECK_QUORUM);
        follower.raft().onHeartbeat(2, 1, 0, 0);
        follower.tick(ELECTION_TICKS / 2).raft().onPartReceived(2);
        follower.settle();

        follower.raft().onPartReceived(2);

        assertThat(follower.settle()).isEmpty();
    }

    @Test
    void shouldCampaignWhenOnlyOthersThanTheLeaderSendALongMessage() {
        final ScriptedRaft follower = ScriptedRaft.of(3, CHECK_QUORUM);
        follower.raft().onHeartbeat(2, 1, 0, 0);
        follower.settle();

        for (int i = 0; i < 2 * ELECTION_TICKS; i++) {
            follower.tick(1).raft().onPartReceived(3);
        }

        assertThat(follower.raft().role()).isEqualTo(Role.CANDIDATE);
    }

    /**
     * Trap: a node is stuck at a higher term, and no voter votes for it because all hear the leader. It can join again once the leader
     * steps down.
     */
    @Test
    void shouldStepDownWhenAFollowerAnswersWithAHigherTerm() {
        final ScriptedRaft leader = ScriptedRaft.of(3, CHECK_QUORUM).leader();
        final ScriptedRaft stuck = ScriptedRaft.recovered(3, 6, 1, CHECK_QUORUM);

        stuck.raft().onHeartbeat(2, 1, 0, 0);
        assertThat(stuck.drain()).containsExactly("append-reply to=2 term=6 rejected=0 hint=0/0 round=0");
        leader.raft().onAppendReply(2, 6, true, 0, 0, 0, 0);

        assertThat(leader.raft().role()).isEqualTo(Role.FOLLOWER);
        assertThat(leader.raft().term()).isEqualTo(6);
    }
}
