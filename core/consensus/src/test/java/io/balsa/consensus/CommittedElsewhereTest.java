package io.balsa.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests a node that knows of committed entries from the report of another member. */
class CommittedElsewhereTest {
    /** Node 1 of three, with two entries. */
    private final ScriptedRaft node = ScriptedRaft.recovered(3, 1, 0, settings -> settings.preVote(true), 1, 1);

    @Test
    void shouldVoteOnlyForALogThatReachesTheReportedIndex() {
        node.raft().onCommittedElsewhere(3);
        node.tick(2 * ScriptedRaft.ELECTION_TICKS).settle();

        node.raft().onVoteRequest(2, 2, false, false, 0, 2, 1);
        assertThat(node.settle()).contains("vote-reply to=2 term=2 refused");

        node.raft().onVoteRequest(3, 2, false, false, 0, 3, 1);
        assertThat(node.settle()).contains("vote-reply to=3 term=2 granted");
    }

    /** The requests carry the commit index. The node with the longest log may need it to learn of a new membership. */
    @Test
    void shouldAskForVotesButNotWinWhenItsLogIsShorter() {
        node.raft().onCommittedElsewhere(3);

        node.tick(2 * ScriptedRaft.ELECTION_TICKS);
        assertThat(node.settle()).contains("vote-request to=2 term=2 last=2/1 pre-vote");

        node.raft().onVoteReply(2, 2, true, true);
        assertThat(node.raft().term()).isEqualTo(1);
    }

    @Test
    void shouldNotWinWhenTheReportArrivesDuringItsElection() {
        node.tickUntilCampaign();
        node.raft().onVoteReply(2, 2, true, true);
        node.settle();

        node.raft().onCommittedElsewhere(3);
        node.raft().onVoteReply(2, 2, false, true);

        assertThat(node.raft().role()).isEqualTo(Role.CANDIDATE);
    }

    @Test
    void shouldWinWhenItsLogReachesTheReportedIndex() {
        node.raft().onCommittedElsewhere(2);
        node.tickUntilCampaign();

        assertThat(node.leader().raft().isLeader()).isTrue();
    }
}
