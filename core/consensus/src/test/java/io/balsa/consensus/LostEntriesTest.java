package io.balsa.consensus;

import static io.balsa.consensus.ScriptedRaft.ELECTION_TICKS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.consensus.membership.Membership;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Tests a node that lost entries it had acknowledged. Leader completeness (paper, 5.4.3) relies on voters that keep acknowledged entries.
 * So this node does not take part in elections until it has all of them again.
 */
class LostEntriesTest {
    private static final Membership THREE = Membership.ofVoters(1, 2, 3);

    /** Node 1, which has two of its five entries left. */
    private static ScriptedRaft cutNode() {
        return node(5);
    }

    private static ScriptedRaft node(final long voteFromIndex) {
        final TermTable terms = new TermTable();
        terms.append(2, 3);
        return ScriptedRaft.of(RecoveredState.of(THREE, 3, 0, terms).votingFrom(voteFromIndex), settings -> settings);
    }

    /** The other nodes confirm the node's leader. Returns the earlier output of the node. */
    private static List<String> confirmLeader(final ScriptedRaft node) {
        final List<String> told = node.settle();
        final Matcher request = Pattern.compile("read-request to=(\\d+) term=(\\d+) read=(\\d+) unanimous")
                .matcher(String.join("\n", told));
        assertThat(request.find()).as("asks for a confirmation: %s", told).isTrue();
        node.raft()
                .onReadReply(
                        Integer.parseInt(request.group(1)),
                        Long.parseLong(request.group(2)),
                        Long.parseLong(request.group(3)),
                        0);
        return told;
    }

    @Test
    void shouldNotVoteWhenEntriesAreLost() {
        final ScriptedRaft node = cutNode();

        node.raft().onVoteRequest(2, 4, false, false, 0, 9, 3);
        assertThat(node.settle()).contains("vote-reply to=2 term=4 refused");

        node.raft().onVoteRequest(2, 5, true, false, 0, 9, 3);
        assertThat(node.settle()).contains("vote-reply to=2 term=4 refused pre-vote");
    }

    @Test
    void shouldNotCampaignWhenEntriesAreLost() {
        final ScriptedRaft node = cutNode();

        node.raft().campaign();
        node.raft().onTimeoutNow(2, 3);
        node.tick(3 * ELECTION_TICKS);

        assertThat(node.drain("vote-request")).isEmpty();
        assertThat(node.raft().role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void shouldVoteAndCampaignOnceLostEntriesAreBackAndCommitted() {
        final ScriptedRaft node = cutNode();

        node.raft().onAppendRequest(2, 3, 2, 3, 3, 3, 4, 0);
        confirmLeader(node);
        node.raft().onVoteRequest(3, 4, false, false, 0, 5, 3);
        assertThat(node.settle()).contains("vote-reply to=3 term=4 refused");

        node.raft().onAppendRequest(2, 4, 5, 3, 4, 1, 6, 0);
        node.settle();
        node.raft().onVoteRequest(3, 5, false, false, 0, 6, 4);
        assertThat(node.settle()).contains("vote-reply to=3 term=5 granted");

        node.tick(3 * ELECTION_TICKS);
        assertThat(node.drain("vote-request")).isEmpty();
        node.sync();
        assertThat(node.drain("vote-request")).hasSize(2);
    }

    /**
     * Other nodes may remember fewer entries than the node acknowledged. Later ones are certain only in the log of a leader that was
     * elected without this node (paper, 5.4.3). Its log at the start of its term ends with its first entry.
     */
    @Test
    void shouldNotVoteBeforeAnEntryOfTheLeadersTermIsCommitted() {
        final ScriptedRaft node = cutNode();

        node.raft().onAppendRequest(2, 4, 2, 3, 3, 4, 6, 0);
        node.raft().onAppendRequest(2, 4, 6, 3, 4, 1, 6, 0);
        confirmLeader(node);
        assertThat(node.raft().commitIndex())
                .as("beyond the entries known to be lost")
                .isEqualTo(6);
        node.raft().onVoteRequest(3, 5, false, false, 0, 9, 4);
        assertThat(node.settle()).contains("vote-reply to=3 term=5 refused");

        node.raft().onHeartbeat(3, 6, 7, 0);
        node.raft().onAppendRequest(3, 6, 7, 4, 6, 0, 7, 0);
        node.settle();
        assertThat(node.raft().status().mayVote())
                .as("only an entry of the previous leader is committed")
                .isFalse();

        node.raft().onAppendRequest(3, 6, 7, 4, 6, 1, 8, 0);
        node.settle();
        assertThat(node.raft().status().mayVote()).isTrue();
    }

    /** A leader that stays in office may have committed entries with this node's help that only it still has (paper, 5.3 and 5.4.3). */
    @Test
    void shouldNotVoteBeforeItHasAllEntriesCommittedBeforeItCameBack() {
        final ScriptedRaft node = cutNode();

        node.raft().onAppendRequest(2, 3, 7, 3, 3, 0, 6, 0);
        assertThat(confirmLeader(node)).contains("entries-lost up-to=6");
        node.raft().onAppendRequest(2, 3, 2, 3, 3, 3, 6, 0);
        node.settle();
        assertThat(node.raft().commitIndex()).isEqualTo(5);
        assertThat(node.raft().status().mayVote()).isFalse();

        node.raft().onAppendRequest(2, 3, 5, 3, 3, 1, 6, 0);
        node.settle();
        assertThat(node.raft().status().mayVote()).isTrue();
    }

    /** If the mark is removed too early, it is missing after a power cut that also removes the entries (paper, 5.4.3). */
    @Test
    void shouldNotVoteBeforeTheRecoveredEntriesAreDurable() {
        final ScriptedRaft node = cutNode();
        node.raft().onHeartbeat(2, 4, 0, 0);
        confirmLeader(node);

        node.raft().onAppendRequest(2, 4, 2, 3, 4, 5, 7, 0);
        node.drain("");
        assertThat(node.raft().commitIndex()).isEqualTo(7);
        assertThat(node.raft().status().mayVote()).isFalse();

        node.sync();
        assertThat(node.raft().status().mayVote()).isTrue();
    }

    /** The snapshot ends before the leader's term. The leader may have been elected with entries after it (paper, 5.4.3 and 7). */
    @Test
    void shouldVoteAfterASnapshotOnceAnEntryOfTheLeadersTermIsCommitted() {
        final ScriptedRaft node = cutNode();

        assertThat(node.raft().onSnapshotOffer(2, 4, 8, 3)).isEqualTo(SnapshotVerdict.WANTED);
        assertThat(node.raft().installSnapshot(8, 3, THREE)).isTrue();
        confirmLeader(node);
        assertThat(node.raft().status().mayVote()).isFalse();

        node.raft().onAppendRequest(2, 4, 8, 3, 4, 1, 9, 0);
        node.settle();
        assertThat(node.raft().status().mayVote()).isTrue();
    }

    /**
     * The node may also have lost its newest term. A leader of an earlier term may not know that term either. It must not commit, stay in
     * office or serve reads with this node's help (dissertation, 6.2 and 6.4).
     */
    @Test
    void shouldOnlySendRequestsUntilTheOtherNodesConfirmItsLeader() {
        final ScriptedRaft node = cutNode();

        node.raft().onAppendRequest(2, 4, 2, 3, 4, 1, 2, 7);
        node.raft().onHeartbeat(2, 4, 0, 8);
        node.raft().onAppendRequest(2, 4, 9, 4, 4, 1, 2, 9);
        node.drain("");
        assertThat(node.sync().drain()).containsExactly("read-request to=2 term=4 read=1 unanimous", "commit 2");

        node.raft().onReadReply(2, 4, 1, 0);
        assertThat(node.drain())
                .contains(
                        "append-reply to=2 term=4 rejected=9 hint=3/4 round=9",
                        "append-reply to=2 term=4 index=3 round=9",
                        "heartbeat-reply to=2 term=4 round=9");
        assertThat(node.raft().status().mayVote())
                .as("new entries are safe, earlier ones may be missing")
                .isFalse();
    }

    /**
     * Before the loss was known, the leader counted this node for some entries. Its vote could elect a candidate without these entries
     * (paper, 5.4.3).
     */
    @Test
    void shouldNotVoteBeforeItHasAllEntriesCommittedWhenItsLeaderWasConfirmed() {
        final ScriptedRaft node = cutNode();
        node.raft().onHeartbeat(2, 4, 0, 0);
        node.settle();
        node.raft().onReadReply(2, 4, 1, 8);

        node.raft().onAppendRequest(2, 4, 2, 3, 4, 5, 7, 0);
        node.settle();
        assertThat(node.raft().commitIndex()).isEqualTo(7);
        assertThat(node.raft().status().mayVote()).isFalse();

        node.raft().onAppendRequest(2, 4, 7, 4, 4, 1, 8, 0);
        node.settle();
        assertThat(node.raft().status().mayVote()).isTrue();
    }

    @Test
    void shouldNotCountAFollowerForEntriesThatItMayHaveLost() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(5);
        leader.raft().propose(2);
        leader.settle();
        leader.accept(2, 3).settle();

        leader.raft().onReadRequest(2, 1, 5, true);
        leader.accept(3, 3).settle();
        assertThat(leader.raft().commitIndex()).isEqualTo(1);
        assertThat(leader.progress(2).nextIndex())
                .as("it may still have most of its log")
                .isEqualTo(4);

        leader.accept(2, 3).settle();
        assertThat(leader.raft().commitIndex()).isEqualTo(3);
    }

    /**
     * While a node waits for the leader's answer, the leader treats it as silent. The leader does not need its confirmation for another
     * node that forgot its vote. So no request may reach the leader after the answer that ends the silence.
     */
    @Test
    void shouldAcceptOnlyTheAnswerToItsLastRequest() {
        final ScriptedRaft node = cutNode();
        node.raft().onHeartbeat(2, 4, 0, 0);
        assertThat(node.settle()).contains("read-request to=2 term=4 read=1 unanimous");

        for (int tick = 0; tick < ScriptedRaft.ELECTION_TICKS; tick++) {
            node.raft().onHeartbeat(2, 4, 0, 0);
            node.raft().tick();
        }
        assertThat(node.drain()).containsExactly("read-request to=2 term=4 read=2 unanimous");
        node.raft().onReadReply(2, 4, 1, 0);
        assertThat(node.drain()).containsExactly("read-ready 1 at 0");

        node.raft().onReadReply(2, 4, 2, 0);
        assertThat(node.drain()).contains("heartbeat-reply to=2 term=4 round=0");
    }

    @Test
    void shouldConfirmReadsLaterWhenTheyArriveWhileItIsSilent() {
        final ScriptedRaft node = cutNode();
        node.raft().onHeartbeat(2, 4, 0, 0);
        node.settle();

        assertThat(node.raft().requestRead()).isEqualTo(2);
        assertThat(node.drain()).isEmpty();
        node.raft().onReadReply(2, 4, 1, 0);

        assertThat(node.settle()).contains("read-request to=2 term=4 read=2");
        node.raft().onReadReply(2, 4, 2, 0);
        assertThat(node.settle()).contains("read-ready 2 at 0");
    }

    /** The answer of an earlier leader says nothing about the next one, which may be the rival of an even older one (dissertation, 6.4). */
    @Test
    void shouldAskAgainWhenItHearsAnotherLeader() {
        final ScriptedRaft node = cutNode();
        node.raft().onHeartbeat(2, 4, 0, 0);
        assertThat(node.settle()).contains("read-request to=2 term=4 read=1 unanimous");

        node.raft().onHeartbeat(3, 5, 0, 0);
        assertThat(node.settle()).contains("read-request to=3 term=5 read=2 unanimous");
        node.raft().onReadReply(2, 4, 1, 0);
        assertThat(node.settle()).noneMatch(line -> line.startsWith("heartbeat-reply"));

        node.raft().onReadReply(3, 5, 2, 0);
        assertThat(node.settle()).contains("heartbeat-reply to=3 term=5 round=0");
    }

    @Test
    void shouldNeverVoteWhenItForgotItsVotes() {
        final ScriptedRaft node = node(RecoveredState.NEVER);

        node.raft().onAppendRequest(2, 3, 2, 3, 3, 7, 9, 0);
        node.settle();
        node.raft().onVoteRequest(3, 4, false, false, 0, 9, 3);

        assertThat(node.settle()).contains("vote-reply to=3 term=4 refused");
    }

    @Test
    void shouldCommitNoUnverifiedEntriesWhenTheLeaderCountsOnLostOnes() {
        final ScriptedRaft node = cutNode();

        node.raft().onHeartbeat(2, 4, 5, 0);
        confirmLeader(node);

        assertThat(node.settle()).contains("heartbeat-reply to=2 term=4 round=0");
        assertThat(node.raft().commitIndex())
                .as("an old copy may hold another leader's entries there")
                .isZero();

        node.raft().onAppendRequest(2, 4, 1, 3, 4, 1, 1, 0);
        node.raft().onHeartbeat(2, 4, 5, 0);
        assertThat(node.raft().commitIndex()).isEqualTo(2);
    }

    @Test
    void shouldNoLongerVoteWhenAnOlderDiskLacksEntriesThatTheLeaderCountsOn() {
        final ScriptedRaft node = node(0);

        node.raft().onHeartbeat(2, 3, 5, 0);

        assertThat(node.drain("entries-lost")).containsExactly("entries-lost up-to=5");
        node.raft().onHeartbeat(2, 3, 5, 0);
        assertThat(node.drain("entries-lost")).as("told once").isEmpty();
        node.raft().onVoteRequest(3, 4, false, false, 0, 9, 3);
        assertThat(node.settle()).contains("vote-reply to=3 term=4 refused");

        node.raft().onAppendRequest(2, 4, 2, 3, 4, 3, 5, 0);
        confirmLeader(node);
        node.raft().onVoteRequest(3, 5, false, false, 0, 9, 4);
        assertThat(node.settle()).contains("vote-reply to=3 term=5 granted");
    }

    @Test
    void shouldNoLongerVoteWhenAMemberReportsMoreEntriesThanItHas() {
        final ScriptedRaft node = node(0);

        node.raft().onRecalled(2);
        assertThat(node.drain("entries-lost")).as("it holds them").isEmpty();
        node.raft().onRecalled(4);
        node.raft().onRecalled(3);

        assertThat(node.drain("entries-lost")).containsExactly("entries-lost up-to=4");
        node.raft().onVoteRequest(3, 4, false, false, 0, 9, 3);
        assertThat(node.settle()).contains("vote-reply to=3 term=4 refused");
        node.raft().onRecalled(5);
        assertThat(node.drain("entries-lost"))
                .as("another member reports more")
                .containsExactly("entries-lost up-to=5");
    }

    /** A slow disk or a broken connection can delay a vote for long. Until then, the candidate does not have it. */
    @Test
    void shouldWithdrawAVoteWhenItLearnsOfLostEntriesBeforeItIsSent() {
        final ScriptedRaft node = ScriptedRaft.recovered(3, 3, 0, 3, 3);
        node.raft().onVoteRequest(2, 4, false, false, 0, 2, 3);
        node.raft().onVoteRequest(2, 5, true, false, 0, 2, 3);
        assertThat(node.drain("vote-reply")).isEmpty();

        node.raft().onRecalled(5);
        node.sync();

        assertThat(node.drain("vote-reply"))
                .containsExactly("vote-reply to=2 term=4 refused", "vote-reply to=2 term=4 refused pre-vote");
    }

    @Test
    void shouldNoLongerCampaignWhenAMemberReportsMoreEntriesThanItHas() {
        final ScriptedRaft node = node(0);
        node.raft().campaign();
        assertThat(node.raft().role()).isEqualTo(Role.CANDIDATE);

        node.raft().onRecalled(5);

        assertThat(node.raft().role()).isEqualTo(Role.FOLLOWER);
        node.raft().campaign();
        assertThat(node.drain("vote-request")).isEmpty();
    }

    @Test
    void shouldStopWhenTheLossOfEntriesCannotBeStored() {
        final RaftOutput unaware = (RaftOutput) Proxy.newProxyInstance(
                RaftOutput.class.getClassLoader(), new Class<?>[] {RaftOutput.class}, InvocationHandler::invokeDefault);
        final ScriptedRaft node = node(0);

        node.raft().onHeartbeat(2, 3, 5, 0);

        assertThatThrownBy(() -> node.raft().drain(unaware))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("up to index=5");
    }

    @Test
    void shouldNotVoteOrCampaignWithinAnElectionTimeoutAfterARestart() {
        final TermTable terms = new TermTable();
        terms.append(2, 3);
        final ScriptedRaft node =
                ScriptedRaft.of(RecoveredState.of(THREE, 3, 0, terms), settings -> settings.quietStart(true));

        node.raft().onVoteRequest(2, 4, false, false, 0, 9, 3);
        node.raft().campaign();
        assertThat(node.settle()).isEmpty();

        node.tick(ELECTION_TICKS).raft().onVoteRequest(2, 4, false, false, 0, 9, 3);
        assertThat(node.settle()).contains("vote-reply to=2 term=4 granted");
    }

    /** The node may have restarted with an older disk, and no other node may have reported the loss yet. */
    @Test
    void shouldLearnOfLostEntriesFirstWhenItRestartsDuringATransfer() {
        final TermTable terms = new TermTable();
        terms.append(2, 3);
        final ScriptedRaft node =
                ScriptedRaft.of(RecoveredState.of(THREE, 3, 0, terms), settings -> settings.quietStart(true));

        node.raft().onVoteRequest(2, 4, false, true, 0, 2, 3);

        assertThat(node.settle()).isEmpty();
    }

    @Test
    void shouldVoteAtOnceWhenNodeIsNew() {
        final ScriptedRaft node = ScriptedRaft.of(3, settings -> settings.quietStart(true));

        node.raft().onVoteRequest(2, 1, false, false, 0, 0, 0);

        assertThat(node.settle()).contains("vote-reply to=2 term=1 granted");
    }

    @Test
    void shouldSendAcknowledgedEntriesAgainWhenAFollowerLostThem() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3).commit(5);
        assertThat(leader.progress(2).matchIndex()).isEqualTo(6);

        leader.raft().onPeerUnreachable(2);
        assertThat(leader.drain("append to=2"))
                .containsExactly("append to=2 term=1 prev=6/1 entries=none commit=6 round=0");
        rejectTwice(leader);

        assertThat(leader.progress(2).matchIndex()).isEqualTo(2);
        assertThat(leader.drain("append to=2"))
                .containsExactly("append to=2 term=1 prev=2/1 entries=3..6@1 commit=6 round=1");
        assertThat(leader.raft().commitIndex()).isEqualTo(6);
    }

    @Test
    void shouldKeepTheMatchIndexHoweverOftenAnOldRejectionArrives() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3).commit(5);
        for (long oldRound = 0; oldRound < 3; oldRound++) {
            leader.disconnect(2).settle();
            for (int i = 0; i < 5; i++) {
                leader.raft().onAppendReply(2, 1, true, 6, 2, 1, oldRound);
                leader.tick(1).settle();

                assertThat(leader.progress(2).matchIndex()).isEqualTo(6);
            }
            leader.acceptAll().settle();
        }
    }

    /** Node 2 rejects entry 6, which it has acknowledged. Only the answer to the repeated probe is surely newer than that. */
    private static void rejectTwice(final ScriptedRaft leader) {
        leader.raft().onAppendReply(2, 1, true, 6, 2, 1, 0);
        assertThat(leader.drain("append to=2"))
                .containsExactly("append to=2 term=1 prev=6/1 entries=none commit=6 round=1");
        leader.raft().onAppendReply(2, 1, true, 6, 2, 1, 1);
    }

    @Test
    void shouldTellAFollowerWhichAcknowledgedEntriesItLost() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3).commit(5);

        leader.raft().onPeerUnreachable(2);
        leader.settle();
        rejectTwice(leader);

        assertThat(leader.drain("heartbeat to=2")).containsExactly("heartbeat to=2 term=1 commit=6 round=1");
        leader.raft().onAppendReply(2, 1, false, 3, 0, 0, 0);
        leader.tick(ELECTION_TICKS - 1);
        assertThat(leader.drain("heartbeat to=2"))
                .as("until it has caught up")
                .isNotEmpty()
                .allMatch(message -> message.contains("commit=6"));
    }

    /** After the append, the follower would have all entries again. The heartbeat would then show it no loss. */
    @Test
    void shouldReportALossBeforeItSendsTheEntriesAgain() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3).commit(5);
        leader.raft().onPeerUnreachable(2);
        leader.settle();

        rejectTwice(leader);

        assertThat(leader.drain())
                .containsExactly(
                        "heartbeat to=2 term=1 commit=6 round=1",
                        "append to=2 term=1 prev=2/1 entries=3..6@1 commit=6 round=1");
    }

    /**
     * A former member with an emptied disk forms a group of two with its leader. A majority is then possible only with the node that asks.
     */
    @Test
    void shouldConfirmTheLeaderWhenTheOnlyOtherVoterForgotItsVotes() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(1).addVoter(2);

        leader.raft().onReadRequest(2, 1, 5, true);

        assertThat(leader.settle()).contains("read-reply to=2 term=1 read=5 index=2");
    }

    /** Two nodes that forgot their votes could elect one of themselves, and an earlier leader would not know. */
    @Test
    void shouldNotConfirmTheLeaderWhenAMajorityForgotItsVotes() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);

        leader.raft().onReadRequest(2, 1, 5, true);
        leader.raft().onReadRequest(3, 1, 6, true);

        assertThat(leader.settle()).noneMatch(line -> line.startsWith("read-reply"));
    }
}
