package io.balsa.consensus;

import static io.balsa.consensus.ScriptedRaft.ELECTION_TICKS;
import static io.balsa.consensus.ScriptedRaft.HEARTBEAT_TICKS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.progress.ProgressState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests snapshots: Raft paper, section 7; dissertation, chapter 5. */
class SnapshotTest {
    private static final Membership THREE = Membership.ofVoters(1, 2, 3);

    // ---- removal of entries that a snapshot contains

    @Test
    void shouldRemoveEntriesThatASnapshotContains() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3).commit(4);

        leader.raft().onCompacted(3);
        leader.raft().onCompacted(2);

        assertThat(leader.raft().status().baseIndex()).isEqualTo(3);
        assertThat(leader.raft().status().termAt(3)).isEqualTo(1);
        assertThat(leader.raft().lastIndex()).isEqualTo(5);
    }

    @Test
    void shouldStopWhenUnappliedEntriesWouldBeRemoved() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3).applyAtMost(2).commit(4);
        leader.raft().onCompacted(2);

        assertThatThrownBy(() -> leader.raft().onCompacted(3))
                .isInstanceOf(InvariantViolation.class)
                .hasMessage("entries that are not applied must stay in the log: index=3, appliedIndex<=2");
    }

    // ---- offers from the leader

    @Test
    void shouldOfferASnapshotWhenAFollowerNeedsRemovedEntries() {
        final ScriptedRaft leader = leaderWithoutEntriesFor3();

        assertThat(leader.progress(3).state()).isEqualTo(ProgressState.PROBE);
        assertThat(leader.snapshotAt(4).drain()).containsExactly("snapshot-offer to=3 term=1");

        assertThat(leader.progress(3).state()).isEqualTo(ProgressState.SNAPSHOT);
        assertThat(leader.progress(3).pendingSnapshotIndex()).isEqualTo(4);
        leader.raft().propose(1);
        assertThat(leader.drain("append"))
                .as("nothing is appended meanwhile")
                .containsExactly("append to=2 term=1 prev=5/1 entries=6..6@1 commit=5 round=0");
        assertThat(leader.tick(HEARTBEAT_TICKS).drain("heartbeat to=3"))
                .containsExactly("heartbeat to=3 term=1 commit=0 round=0");
    }

    @Test
    void shouldWaitForASnapshotThatReachesTheStartOfTheLog() {
        final ScriptedRaft leader = leaderWithoutEntriesFor3().snapshotAt(3);

        assertThat(leader.drain()).isEmpty();

        assertThat(leader.snapshotAt(4).drain()).containsExactly("snapshot-offer to=3 term=1");
    }

    @Test
    void shouldOfferASnapshotOnlyToAFollowerThatAnswers() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3).disconnect(3);
        leader.raft().propose(4);
        leader.settle();
        leader.accept(2, 5).settle();
        leader.raft().onPeerUnreachable(3);
        leader.raft().configure(checkingQuorum(leader));
        leader.tick(ELECTION_TICKS).settle();
        leader.raft().onCompacted(4);
        assertThat(leader.disconnect(0).snapshotAt(4).drain("snapshot")).isEmpty();

        leader.raft().onHeartbeatReply(3, 1, 0);

        assertThat(leader.drain("snapshot")).containsExactly("snapshot-offer to=3 term=1");
    }

    @Test
    void shouldStopWhenAnOfferedSnapshotDoesNotReachTheStartOfTheLog() {
        final ScriptedRaft leader = leaderWithoutEntriesFor3().snapshotAt(3).offersTooOldSnapshots();

        assertThatThrownBy(leader::drain)
                .isInstanceOf(InvariantViolation.class)
                .hasMessage("the offered snapshot is too old for the follower: index=3, minIndex=4, peerId=3");
    }

    /** Any snapshot that connects the logs is sufficient. It may be older or newer than the offered one, and come from any node. */
    @ParameterizedTest
    @CsvSource({"4, REPLICATE", "5, REPLICATE", "6, REPLICATE", "3, SNAPSHOT", "0, SNAPSHOT"})
    void shouldAppendAgainWhenTheFollowersLogReachesTheLeaders(final long heldIndex, final ProgressState state) {
        final ScriptedRaft leader = leaderWithoutEntriesFor3().snapshotAt(5);
        leader.raft().propose(1);
        leader.settle();
        assertThat(leader.progress(3).pendingSnapshotIndex()).isEqualTo(5);

        leader.accept(3, heldIndex);

        assertThat(leader.progress(3).state()).isEqualTo(state);
        leader.drain();
        assertThat(leader.progress(3).nextIndex()).isEqualTo(state == ProgressState.REPLICATE ? 7 : 6);
    }

    /** The follower's answer to an append shows its log. The leader sends that append only after a sign of life. */
    @Test
    void shouldProbeAfterTheSnapshotHasArrived() {
        final ScriptedRaft leader = leaderWithoutEntriesFor3().snapshotAt(4);
        leader.settle();

        leader.raft().onSnapshotReport(3, true);

        assertThat(leader.progress(3).state()).isEqualTo(ProgressState.PROBE);
        assertThat(leader.drain()).isEmpty();
        leader.raft().onHeartbeatReply(3, 1, 0);
        assertThat(leader.drain()).containsExactly("append to=3 term=1 prev=4/1 entries=5..5@1 commit=5 round=0");
    }

    /** A follower may fail each time, for example because its disk is full. The leader must pause between offers. */
    @Test
    void shouldOfferTheSnapshotAgainAfterAHeartbeatWhenItFailed() {
        final ScriptedRaft leader = leaderWithoutEntriesFor3().snapshotAt(4);
        leader.settle();

        leader.raft().onSnapshotReport(3, false);

        assertThat(leader.progress(3).state()).isEqualTo(ProgressState.PROBE);
        assertThat(leader.progress(3).nextIndex()).isEqualTo(1);
        assertThat(leader.drain()).isEmpty();
        leader.raft().onHeartbeatReply(3, 1, 0);
        assertThat(leader.drain()).containsExactly("snapshot-offer to=3 term=1");
    }

    @Test
    void shouldOfferANewerSnapshotWhenTheLogStartsLaterMeanwhile() {
        final ScriptedRaft leader = leaderWithoutEntriesFor3().snapshotAt(4);
        leader.settle();
        leader.raft().propose(2);
        leader.settle();
        leader.accept(2, 7).settle();
        leader.raft().onCompacted(6);

        leader.accept(3, 4);
        assertThat(leader.progress(3).state())
                .as("there is a gap between 4 and 6")
                .isEqualTo(ProgressState.SNAPSHOT);
        leader.raft().onSnapshotReport(3, true);
        leader.raft().onHeartbeatReply(3, 1, 0);

        assertThat(leader.snapshotAt(6).drain()).containsExactly("snapshot-offer to=3 term=1");
        assertThat(leader.accept(3, 6).drain())
                .containsExactly("append to=3 term=1 prev=6/1 entries=7..7@1 commit=7 round=0");
    }

    @Test
    void shouldIgnoreReportsWhenNoSnapshotIsBeingSent() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);

        leader.raft().onSnapshotReport(3, true);
        leader.raft().onSnapshotReport(9, true);

        assertThat(leader.progress(3).state()).isEqualTo(ProgressState.REPLICATE);
    }

    @Test
    void shouldContinueToWaitForTheSnapshotWhenTheConnectionBreaks() {
        final ScriptedRaft leader = leaderWithoutEntriesFor3().snapshotAt(4);
        leader.settle();

        leader.raft().onPeerUnreachable(3);

        assertThat(leader.progress(3).state()).isEqualTo(ProgressState.SNAPSHOT);
    }

    // ---- decision of the follower

    @Test
    void shouldAcceptAnOfferWhenItsLogIsBehind() {
        final ScriptedRaft node = ScriptedRaft.follower(3, 1, 1);

        assertThat(node.raft().onSnapshotOffer(2, 3, 9, 2)).isEqualTo(SnapshotVerdict.WANTED);

        assertThat(node.raft().status().pendingSnapshotIndex()).isEqualTo(9);
        assertThat(node.drain()).isEmpty();
    }

    @Test
    void shouldReturnItsTermWhenAnOfferHasAnEarlierOne() {
        final ScriptedRaft node = ScriptedRaft.follower(3, 1, 1);

        assertThat(node.raft().onSnapshotOffer(3, 2, 9, 2)).isEqualTo(SnapshotVerdict.STALE);

        assertThat(node.drain()).containsExactly("append-reply to=3 term=3 rejected=0 hint=0/0 round=0");
    }

    @Test
    void shouldAcknowledgeItsCommitIndexWhenTheSnapshotIsOlder() {
        final ScriptedRaft node = ScriptedRaft.follower(3, 1, 1, 1);
        node.raft().onHeartbeat(2, 3, 2, 0);
        node.settle();

        assertThat(node.raft().onSnapshotOffer(2, 3, 2, 1)).isEqualTo(SnapshotVerdict.UNNEEDED);

        assertThat(node.drain()).containsExactly("append-reply to=2 term=3 index=3 round=0");
        assertThat(node.raft().commitIndex()).isEqualTo(2);
    }

    /** Section 7: "if instead the snapshot describes a prefix of its log", the log is what it needs. */
    @Test
    void shouldCommitTheEntriesOfTheSnapshotWhenItsLogMatches() {
        final ScriptedRaft node = ScriptedRaft.follower(3, 1, 1, 1);

        assertThat(node.raft().onSnapshotOffer(2, 3, 2, 1)).isEqualTo(SnapshotVerdict.UNNEEDED);

        assertThat(node.settle()).containsExactly("append-reply to=2 term=3 index=3 round=0", "commit 2");
    }

    @Test
    void shouldNotCampaignWhileASnapshotIsArriving() {
        final ScriptedRaft node = ScriptedRaft.follower(3, 1, 1);
        node.raft().onSnapshotOffer(2, 3, 9, 2);

        node.tick(3 * ELECTION_TICKS).raft().campaign();
        assertThat(node.raft().role()).isEqualTo(Role.FOLLOWER);
        node.raft().abandonSnapshot();
        node.raft().campaign();

        assertThat(node.raft().role()).isEqualTo(Role.CANDIDATE);
    }

    // ---- installation on the follower

    /**
     * Section 7: if the log does not contain the last entry of the snapshot, the snapshot replaces the log. New entries follow the
     * snapshot.
     */
    @Test
    void shouldReplaceItsLogWhenItLacksTheLastEntryOfTheSnapshot() {
        final ScriptedRaft node = ScriptedRaft.follower(3, 1, 1);
        node.raft().onSnapshotOffer(2, 3, 9, 2);

        assertThat(node.raft().installSnapshot(9, 2, Membership.ofVoters(1, 2, 3, 4)))
                .isTrue();

        assertThat(node.drain()).containsExactly("append-reply to=2 term=3 index=9 round=0");
        assertThat(node.raft().status().baseIndex()).isEqualTo(9);
        assertThat(node.raft().lastIndex()).isEqualTo(9);
        assertThat(node.raft().status().lastTerm()).isEqualTo(2);
        assertThat(node.raft().status().persistedIndex()).isEqualTo(9);
        assertThat(node.raft().commitIndex()).isEqualTo(9);
        assertThat(node.raft().membership()).isEqualTo(Membership.ofVoters(1, 2, 3, 4));
        assertThat(node.raft().status().isPromotable()).isTrue();
        assertThat(node.raft().onAppendRequest(2, 3, 9, 2, 3, 1, 9, 0)).isEqualTo(10);
        assertThat(node.settle()).containsExactly("write 10..10", "append-reply to=2 term=3 index=10 round=0");
    }

    /** Section 7: entries that follow the snapshot are kept. */
    @Test
    void shouldKeepLaterEntriesWhenItsLogHasTheLastEntryOfTheSnapshot() {
        final ScriptedRaft node = ScriptedRaft.follower(3, 1, 1);
        node.raft().onSnapshotOffer(2, 3, 4, 1);
        node.raft().onAppendRequest(2, 3, 2, 1, 1, 3, 0, 0);
        node.settle();

        assertThat(node.raft().installSnapshot(4, 1, THREE)).isTrue();

        assertThat(node.raft().status().baseIndex()).isEqualTo(4);
        assertThat(node.raft().lastIndex()).isEqualTo(5);
        assertThat(node.raft().commitIndex()).isEqualTo(4);
        assertThat(node.drain()).containsExactly("append-reply to=2 term=3 index=5 round=0");
    }

    /** Entries in a durable snapshot no longer need a sync of the log. */
    @Test
    void shouldAcknowledgeTheSnapshotEvenIfItsEntriesAreNotDurableInTheLog() {
        final ScriptedRaft node = ScriptedRaft.follower(3, 1, 1);
        node.raft().onSnapshotOffer(2, 3, 4, 1);
        node.raft().onAppendRequest(2, 3, 2, 1, 1, 2, 0, 0);

        node.raft().installSnapshot(4, 1, THREE);

        assertThat(node.raft().status().persistedIndex()).isEqualTo(4);
        assertThat(node.drain()).containsExactly("append-reply to=2 term=3 index=4 round=0");
    }

    @Test
    void shouldChangeNothingWhenItsCommitIndexHasPassedTheSnapshot() {
        final ScriptedRaft node = ScriptedRaft.follower(3, 1, 1);
        node.raft().onSnapshotOffer(2, 3, 4, 1);
        node.raft().onAppendRequest(2, 3, 2, 1, 1, 3, 4, 0);
        node.settle();

        assertThat(node.raft().installSnapshot(4, 1, Membership.ofVoters(1))).isFalse();

        assertThat(node.raft().status().baseIndex()).isZero();
        assertThat(node.raft().membership()).isEqualTo(THREE);
        assertThat(node.raft().status().pendingSnapshotIndex()).isZero();
    }

    @Test
    void shouldChangeNothingWhenItHasBecomeLeader() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);

        assertThat(leader.raft().installSnapshot(9, 1, THREE)).isFalse();

        assertThat(leader.raft().lastIndex()).isEqualTo(1);
    }

    /** After the snapshot, new entries get the same indexes. Old writes do not make them durable. */
    @Test
    void shouldNotConfuseAnOldSyncWithANewOneWhenASnapshotReplacedTheLog() {
        final ScriptedRaft node = ScriptedRaft.follower(3, 1, 1);
        node.raft().onAppendRequest(2, 3, 2, 1, 1, 3, 0, 0);
        node.drain();
        final long oldWrite = node.issuedSequence();
        node.raft().onSnapshotOffer(3, 4, 3, 2);

        node.raft().installSnapshot(3, 2, THREE);
        node.raft().onAppendRequest(3, 4, 3, 2, 4, 2, 3, 0);
        node.drain();
        node.raft().onPersisted(oldWrite);

        assertThat(node.raft().status().persistedIndex()).isEqualTo(3);
        node.sync();
        assertThat(node.drain("append-reply")).containsExactly("append-reply to=3 term=4 index=5 round=0");
    }

    /** Two snapshots in a row: the end of the older one does not end the newer one. */
    @Test
    void shouldContinueToWaitWhenAnOlderSnapshotEnds() {
        final ScriptedRaft node = ScriptedRaft.follower(3, 1, 1);
        node.raft().onSnapshotOffer(2, 3, 4, 1);
        node.raft().onAppendRequest(2, 3, 2, 1, 1, 2, 4, 0);
        node.raft().onSnapshotOffer(2, 3, 9, 2);

        assertThat(node.raft().installSnapshot(4, 1, THREE)).isFalse();
        assertThat(node.raft().status().pendingSnapshotIndex()).isEqualTo(9);
        assertThat(node.raft().installSnapshot(9, 2, THREE)).isTrue();

        assertThat(node.raft().status().pendingSnapshotIndex()).isZero();
    }

    @Test
    void shouldContinueToWaitWhenAnOlderSnapshotIsInstalled() {
        final ScriptedRaft node = ScriptedRaft.follower(3, 1, 1);
        node.raft().onSnapshotOffer(2, 3, 4, 1);
        node.raft().onSnapshotOffer(2, 3, 9, 2);

        assertThat(node.raft().installSnapshot(4, 1, THREE)).isTrue();

        assertThat(node.raft().status().pendingSnapshotIndex()).isEqualTo(9);
    }

    /** Removed entries will not be applied, and must not block the entries that the leader sends now. */
    @Test
    void shouldForgetUnappliedMembershipsWhenASnapshotReplacesTheLog() {
        final ScriptedRaft node = ScriptedRaft.recovered(3, 2, 0, 1, 1, 1, 1, 1);
        node.raft().onMembershipEntry(5);
        node.raft().onSnapshotOffer(2, 3, 3, 2);

        node.raft().installSnapshot(3, 2, THREE);

        assertThat(node.raft().status().unappliedMembershipIndex()).isZero();
        node.raft().onAppendRequest(2, 3, 3, 2, 3, 1, 3, 0);
        node.raft().onMembershipEntry(4);
        assertThat(node.raft().status().unappliedMembershipIndex()).isEqualTo(4);
    }

    @Test
    void shouldForgetOnlyTheMembershipsInTheSnapshotWhenTheLogIsKept() {
        final ScriptedRaft node = ScriptedRaft.follower(3, 1, 1, 1, 1);
        node.raft().onMembershipEntry(2);
        node.raft().onMembershipEntry(4);
        assertThat(node.raft().commitIndex()).as("the first is committed").isEqualTo(2);

        node.raft().installSnapshot(3, 1, THREE);

        assertThat(node.raft().status().unappliedMembershipIndex()).isEqualTo(4);
        node.raft().onHeartbeat(2, 3, 4, 0);
        assertThat(node.raft().status().isPromotable()).isFalse();
        node.raft().applyMembership(4, THREE);
        assertThat(node.raft().status().isPromotable()).isTrue();
    }

    /** If the snapshot contains all entries of an old append, the follower answers with its commit index. */
    @Test
    void shouldAcknowledgeItsCommitIndexWhenAnAppendIsOlderThanTheSnapshot() {
        final ScriptedRaft node = ScriptedRaft.follower(3, 1, 1);
        node.raft().installSnapshot(9, 2, THREE);
        node.settle();

        assertThat(node.raft().onAppendRequest(2, 3, 2, 1, 1, 4, 9, 0)).isZero();

        assertThat(node.drain()).containsExactly("append-reply to=2 term=3 index=9 round=0");
        assertThat(node.raft().lastIndex()).isEqualTo(9);
    }

    /** Returns a leader of three nodes whose log starts with entry 5, its only one, and a follower 3 without entries. */
    private static ScriptedRaft leaderWithoutEntriesFor3() {
        final ScriptedRaft leader = ScriptedRaft.ofNew(3).leader();
        leader.raft().propose(4);
        leader.settle();
        leader.accept(2, 5).settle();
        leader.raft().onCompacted(4);
        leader.raft().onHeartbeatReply(3, 1, 0);
        leader.settle();
        return leader;
    }

    private static RaftConfig checkingQuorum(final ScriptedRaft leader) {
        return leader.raft().status().config().toBuilder().checkQuorum(true).build();
    }

    /**
     * The snapshot comes from another member and contains entries that a later leader committed. The present leader would stop if the
     * follower acknowledged them.
     */
    @Test
    void shouldAcknowledgeOnlyEntriesOfItsLeaderWhenAnotherMembersSnapshotIsNewer() {
        final ScriptedRaft node = ScriptedRaft.follower(3, 1);
        node.raft().onSnapshotOffer(2, 3, 5, 3);

        assertThat(node.raft().installSnapshot(8, 4, node.raft().membership())).isTrue();

        assertThat(node.settle()).contains("append-reply to=2 term=3 index=5 round=0");
        node.raft().onAppendRequest(2, 3, 5, 3, 3, 1, 5, 0);
        assertThat(node.settle()).containsExactly("append-reply to=2 term=3 index=6 round=0");
    }
}
