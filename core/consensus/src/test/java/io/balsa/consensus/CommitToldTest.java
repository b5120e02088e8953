package io.balsa.consensus;

import static io.balsa.consensus.ScriptedRaft.ELECTION_TICKS;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Vote messages contain the sender's last committed entry. If the receiver has the same entry, it commits up to it. Logs with the same
 * entry have the same earlier entries (paper, 5.3), and a committed entry stays committed.
 */
class CommitToldTest {
    private static final Membership TWO = Membership.ofVoters(1, 2);
    private static final Membership ALONE = Membership.ofVoters(1);
    private static final long REMOVAL_INDEX = 2;

    /** Node 1 of two. Node 2 was the leader, proposed its own removal and is now silent. Node 1 has the entry with that change. */
    private static ScriptedRaft remaining() {
        final ScriptedRaft node = ScriptedRaft.of(TWO, 1, 2, settings -> settings, 1, 1);
        node.raft().onMembershipEntry(REMOVAL_INDEX);
        return node;
    }

    /**
     * The removed leader has applied its removal and stepped down. It rejects the vote request because its log has one more entry. Its
     * rejection contains the commit index that the remaining node needs.
     */
    @Test
    void shouldBecomeLeaderAloneWhenTheRemovedLeaderRejectsItsVote() {
        final ScriptedRaft node = remaining().candidate();

        node.raft().onVoteReply(2, 2, false, false);
        node.raft().onCommitTold(REMOVAL_INDEX, 1);
        assertThat(node.settle()).contains("commit 2");
        node.raft().applyMembership(REMOVAL_INDEX, ALONE);
        node.tick(3 * ELECTION_TICKS).settle();

        assertThat(node.raft().isLeader()).isTrue();
    }

    /** If the removed node campaigns, its vote request has the same effect. */
    @Test
    void shouldCommitWhenACandidateHasAHigherCommitIndex() {
        final ScriptedRaft node = remaining();

        node.raft().onVoteRequest(2, 2, false, false, 0, 3, 1);
        node.raft().onCommitTold(REMOVAL_INDEX, 1);

        assertThat(node.raft().commitIndex()).isEqualTo(REMOVAL_INDEX);
        assertThat(node.settle()).contains("commit 2");
    }

    /** The votes so far come from members that are about to change. */
    @Test
    void shouldEndItsCampaignWhenACommitChangesTheMembers() {
        final ScriptedRaft node = remaining().candidate();

        node.raft().onCommitTold(REMOVAL_INDEX, 1);

        assertThat(node.raft().role()).isEqualTo(Role.FOLLOWER);
        node.raft().onVoteReply(2, 2, false, true);
        assertThat(node.raft().isLeader()).isFalse();
    }

    @Test
    void shouldContinueItsCampaignWhenACommitDoesNotChangeTheMembers() {
        final ScriptedRaft node = ScriptedRaft.recovered(3, 1, 0, 1, 1).candidate();

        node.raft().onCommitTold(2, 1);

        assertThat(node.raft().commitIndex()).isEqualTo(2);
        assertThat(node.raft().role()).isEqualTo(Role.CANDIDATE);
    }

    /** If this node does not have the entry, or has it with another term, the message says nothing about its own entries. */
    @ParameterizedTest
    @CsvSource({"3, 2", "2, 1", "2, 3", "1, 2", "0, 0"})
    void shouldNotCommitWhenTheEntryIsDifferent(final long index, final long term) {
        final ScriptedRaft node = ScriptedRaft.recovered(3, 3, 0, 1, 2);

        node.raft().onCommitTold(index, term);

        assertThat(node.raft().commitIndex()).isZero();
    }

    @Test
    void shouldKeepItsCommitIndexWhenAMessageHasALowerOne() {
        final ScriptedRaft node = ScriptedRaft.recovered(3, 1, 0, 1, 1);
        node.raft().onCommitTold(2, 1);

        node.raft().onCommitTold(1, 1);

        assertThat(node.raft().commitIndex()).isEqualTo(2);
    }

    /** A leader commits only through its own quorum (paper, 5.4.2). */
    @Test
    void shouldNotCommitThroughVoteMessagesWhenItIsTheLeader() {
        final ScriptedRaft leader = ScriptedRaft.ofNew(3).leader();

        leader.raft().onCommitTold(1, 1);

        assertThat(leader.raft().commitIndex()).isZero();
    }

    /** An entry is applied only once it is on this node's disk. */
    @Test
    void shouldApplyOnlyDurableEntriesWhenMoreAreCommitted() {
        final ScriptedRaft node = ScriptedRaft.follower(1);
        node.raft().onAppendRequest(2, 1, 0, 0, 1, 2, 0, 0);
        node.drain();

        node.raft().onCommitTold(2, 1);

        assertThat(node.drain("commit")).isEmpty();
        assertThat(node.sync().drain("commit")).containsExactly("commit 2");
    }

    /**
     * Node 4 asks for a pre-vote in term 4, in which the second entry was committed. Node 1 is still in term 2 and follows node 5, the
     * leader of term 3, which has a different second entry.
     */
    @Test
    void shouldNotCommitWhenTheSenderIsInALaterTerm() {
        final ScriptedRaft node = ScriptedRaft.recovered(5, 2, 0, 1, 2);

        node.raft().onVoteRequest(4, 5, true, false, 0, 2, 2);
        node.raft().onCommitTold(2, 2);
        node.raft().onAppendRequest(5, 3, 1, 1, 3, 1, 1, 0);

        assertThat(node.logTerms()).containsExactly(1L, 3L);
    }

    /** The voter may have reached this term only after it was asked. */
    @Test
    void shouldNotCommitThroughAGrantedPreVote() {
        final ScriptedRaft node = ScriptedRaft.recovered(5, 2, 0, settings -> settings.preVote(true), 1, 2);
        node.candidate();

        node.raft().onVoteReply(4, 3, true, true);
        node.raft().onCommitTold(2, 2);

        assertThat(node.raft().commitIndex()).isZero();
    }

    /** If the node ignores a request because it hears a leader, its term does not change. */
    @Test
    void shouldNotCommitWhenTheRequestIsIgnored() {
        final ScriptedRaft node = ScriptedRaft.follower(settings -> settings.checkQuorum(true), 1, 1);

        node.raft().onVoteRequest(3, 2, false, false, 0, 1, 1);
        node.raft().onCommitTold(1, 1);

        assertThat(node.raft().commitIndex()).isZero();
    }

    @Test
    void shouldCommitWhenAPreVoteComesFromTheSameTerm() {
        final ScriptedRaft node = ScriptedRaft.recovered(5, 2, 0, 1, 2);

        node.raft().onVoteRequest(4, 3, true, false, 0, 2, 2);
        node.raft().onCommitTold(2, 2);

        assertThat(node.raft().commitIndex()).isEqualTo(2);
    }

    @Test
    void shouldSendItsCommitIndexInVoteRequestsAndAnswers() {
        final ScriptedRaft node = ScriptedRaft.follower(1, 1, 1);
        node.raft().onHeartbeat(2, 1, 2, 0);
        node.settle();

        node.raft().onVoteRequest(3, 2, false, false, 0, 1, 1);
        node.settle();
        node.candidate();

        assertThat(node.toldCommits()).containsExactly("to=3 2/1", "to=2 2/1", "to=3 2/1");
    }
}
