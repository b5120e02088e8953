package io.balsa.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a node that has lost more entries than its leader has committed. In an idle cluster, the log may stay that short. */
class LostBeyondTheLeaderTest {
    /** Node 1 in term 3, which has two entries left. */
    private static ScriptedRaft node(final long voteFromIndex) {
        final TermTable terms = new TermTable();
        terms.append(2, 3);
        return ScriptedRaft.of(
                RecoveredState.of(Membership.ofVoters(1, 2, 3), 3, 0, terms).votingFrom(voteFromIndex),
                settings -> settings);
    }

    /** Node 2 sends entry 3, and the other voters confirm that node 2 is the leader. */
    private static void follow(final ScriptedRaft node, final long term, final long commitIndex) {
        node.raft().onAppendRequest(2, term, 2, 3, term, 1, commitIndex, 0);
        assertThat(node.settle()).contains("read-request to=2 term=" + term + " read=1 unanimous");
        node.raft().onReadReply(2, term, 1, commitIndex);
    }

    @Test
    void shouldVoteWhenALaterLeaderHasReplacedTheLostEntriesWithFewer() {
        final ScriptedRaft node = node(5);

        follow(node, 4, 3);

        node.raft().onVoteRequest(3, 5, false, false, 0, 3, 4);
        assertThat(node.settle()).contains("vote-reply to=3 term=5 granted");
    }

    /** An acknowledgement of the lost entries may still be on its way to the leader of the same term. */
    @Test
    void shouldWaitForUncommittedEntriesUntilTheTermEnds() {
        final ScriptedRaft node = node(5);
        follow(node, 3, 3);
        assertThat(node.raft().status().mayVote()).isFalse();

        node.raft().onAppendRequest(3, 4, 3, 3, 4, 1, 4, 0);
        node.settle();

        assertThat(node.raft().status().mayVote()).isTrue();
    }

    /** The member that reports the loss has a longer log from another start of the cluster. */
    @Test
    void shouldVoteWhenAMemberReportedMoreThanTheLeaderHasCommitted() {
        final ScriptedRaft node = node(0);
        node.raft().onRecalled(60);
        follow(node, 3, 4);
        assertThat(node.raft().status().mayVote()).isFalse();

        node.raft().onAppendRequest(2, 3, 3, 3, 3, 1, 4, 0);
        node.settle();

        assertThat(node.raft().status().mayVote()).isTrue();
    }

    @Test
    void shouldStillVoteWhenAMemberRepeatsItsReport() {
        final ScriptedRaft node = node(0);
        node.raft().onRecalled(60);
        follow(node, 3, 4);
        node.raft().onRecalled(60);
        node.raft().onAppendRequest(2, 3, 3, 3, 3, 1, 4, 0);
        node.settle();
        assertThat(node.raft().status().mayVote()).isTrue();

        node.raft().onRecalled(60);

        assertThat(node.raft().status().mayVote()).isTrue();
    }

    /** A second member from another start of the cluster connects after the confirmation of the leader. */
    @Test
    void shouldVoteWhenAHigherReportArrivesAfterTheConfirmation() {
        final ScriptedRaft node = node(0);
        node.raft().onRecalled(60);
        follow(node, 3, 4);

        node.raft().onRecalled(70);
        assertThat(node.raft().status().mayVote()).isFalse();
        node.raft().onAppendRequest(2, 3, 3, 3, 3, 1, 4, 0);
        node.settle();

        assertThat(node.raft().status().mayVote()).isTrue();
    }

    @Test
    void shouldNeverVoteWhenItForgotItsVotes() {
        final ScriptedRaft node = node(RecoveredState.NEVER);

        follow(node, 4, 3);

        assertThat(node.raft().status().mayVote()).isFalse();
    }

    /** The caller stores each reported index. A lower index would replace the stored one, and let the node vote after a restart. */
    @ParameterizedTest
    @ValueSource(longs = {9, RecoveredState.NEVER})
    void shouldNotReportALowerLossWhileTheStoredIndexCounts(final long storedIndex) {
        final ScriptedRaft node = node(storedIndex);
        follow(node, 3, 3);
        node.settle();

        node.raft().onHeartbeat(2, 3, 5, 0);

        assertThat(node.settle()).noneMatch(line -> line.contains("lost"));
    }
}
