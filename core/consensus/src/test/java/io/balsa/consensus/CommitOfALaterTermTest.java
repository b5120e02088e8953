package io.balsa.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.consensus.membership.Membership;
import org.junit.jupiter.api.Test;

/**
 * A snapshot does not say in which term its entries were committed. So a node may know of a commit from a term that it has not reached.
 *
 * <p>The tests follow figure 8 of the paper, with seven nodes. Entry 2 has term 2. Node 5 is the leader of term 3, and has its own entry 2.
 * Four other nodes have committed the entry of term 2 in term 4, and have taken a snapshot at index 2.
 */
class CommitOfALaterTermTest {
    private static final Membership SEVEN = Membership.ofVoters(1, 2, 3, 4, 5, 6, 7);
    private static final int REPLACED_LEADER = 5;

    @Test
    void shouldIgnoreAReplacedLeaderWhenItHasRestartedFromTheSnapshot() {
        final ScriptedRaft node = restartedFromSnapshot();

        assertThat(appendOwnEntry(node, 1)).isZero();

        assertThat(node.logTerms()).containsExactly(1L, 2L);
        assertThat(node.settle()).noneMatch(line -> line.startsWith("append-reply"));
    }

    @Test
    void shouldIgnoreAReplacedLeaderWhenAMemberWithTheSnapshotHasToldTheCommit() {
        final ScriptedRaft member = ScriptedRaft.recovered(7, 2, 0, 1);
        member.raft().installSnapshot(2, 2, SEVEN);
        member.candidate();
        assertThat(member.raft().term()).isEqualTo(3);
        assertThat(member.toldCommits()).contains("to=2 2/2");
        final ScriptedRaft node = ScriptedRaft.recovered(7, 2, 0, 1, 2);
        node.raft().onVoteRequest(6, 3, false, false, 0, 2, 2);
        node.raft().onCommitTold(2, 2);
        assertThat(node.settle()).contains("commit 2");

        assertThat(appendOwnEntry(node, 1)).isZero();

        assertThat(node.logTerms()).containsExactly(1L, 2L);
    }

    /** A candidate can learn of the commit from a vote message, and still win with votes that were granted earlier. */
    @Test
    void shouldIgnoreAReplacedLeaderWhenAnEarlierLeaderHasPassedTheCommitOn() {
        final ScriptedRaft node = ScriptedRaft.recovered(7, 2, 0, 1, 2);
        node.raft().onAppendRequest(6, 3, 2, 2, 3, 1, 2, 0);
        assertThat(node.settle()).contains("commit 2");

        assertThat(node.raft().onAppendRequest(REPLACED_LEADER, 4, 1, 1, 4, 1, 1, 0))
                .isZero();

        assertThat(node.logTerms()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void shouldFollowTheLeaderOfTheLaterTermAfterwards() {
        final ScriptedRaft node = restartedFromSnapshot();
        appendOwnEntry(node, 1);

        node.raft().onAppendRequest(2, 4, 2, 2, 4, 1, 3, 0);

        assertThat(node.settle()).contains("append-reply to=2 term=4 index=3 round=0", "commit 3");
    }

    @Test
    void shouldReplaceUncommittedEntriesAfterTheSnapshot() {
        final ScriptedRaft node = restartedFromSnapshot();
        node.raft().onAppendRequest(2, 4, 2, 2, 4, 1, 2, 0);

        node.raft().onAppendRequest(3, 5, 1, 1, 2, 1, 1, 0);
        node.raft().onAppendRequest(3, 5, 2, 2, 5, 1, 1, 0);

        assertThat(node.logTerms()).containsExactly(1L, 2L, 5L);
    }

    /** A replaced leader cannot commit its entry. So two different entries are committed, which needs a loss of data. */
    @Test
    void shouldStopWhenTheLeaderHasCommittedTheOtherEntry() {
        final ScriptedRaft node = restartedFromSnapshot();

        assertThatThrownBy(() -> appendOwnEntry(node, 2))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("a committed entry must not be removed");
    }

    @Test
    void shouldStopWhenAHeartbeatHasShownThatTheEntryWasCommittedInAnEarlierTerm() {
        final ScriptedRaft node = ScriptedRaft.recovered(7, 2, 0, 1, 2);
        node.raft().onHeartbeat(2, 2, 2, 0);

        assertThatThrownBy(() -> appendOwnEntry(node, 1)).isInstanceOf(InvariantViolation.class);
    }

    @Test
    void shouldStopWhenItHasCommittedTheEntryAsLeader() {
        final ScriptedRaft node = ScriptedRaft.recovered(7, 1, 0, 1).leader().acceptAll();

        assertThatThrownBy(() -> appendOwnEntry(node, 1)).isInstanceOf(InvariantViolation.class);
    }

    /** Returns a node in term 3 whose log still has the entries of its snapshot. */
    private static ScriptedRaft restartedFromSnapshot() {
        final TermTable terms = new TermTable();
        terms.append(1, 1);
        terms.append(1, 2);
        return ScriptedRaft.of(new RecoveredState(SEVEN, 3, 0, terms, 2, 2), settings -> settings);
    }

    /** Delivers entry 2 of the leader of term 3, and returns the first index that the node must write. */
    private static long appendOwnEntry(final ScriptedRaft node, final long leaderCommitIndex) {
        return node.raft().onAppendRequest(REPLACED_LEADER, 3, 1, 1, 3, 1, leaderCommitIndex, 0);
    }
}
