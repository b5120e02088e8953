package io.balsa.consensus;

import static io.balsa.consensus.ScriptedRaft.ELECTION_TICKS;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node that has lost its state, or does not trust it, requests a snapshot even though its log is complete (Raft paper, section 7). */
class WantedSnapshotTest {
    private static final Membership THREE = Membership.ofVoters(1, 2, 3);

    // ---- the follower

    @Test
    void shouldRequestASnapshotFromItsLeader() {
        final ScriptedRaft node = committedFollower(3);

        node.raft().requestSnapshot();

        assertThat(node.drain()).containsExactly("snapshot-request to=2 term=1 min=3");
        assertThat(node.drain()).as("requested once").isEmpty();
    }

    @Test
    void shouldRequestTheSnapshotFromTheNextLeaderWhenTheLeaderChanges() {
        final ScriptedRaft node = committedFollower(3);
        node.raft().requestSnapshot();
        node.drain();

        node.raft().onHeartbeat(3, 2, 0, 0);

        assertThat(node.settle()).contains("snapshot-request to=3 term=2 min=3");
    }

    @Test
    void shouldRepeatTheRequestWhenNoSnapshotArrives() {
        final ScriptedRaft node = committedFollower(3);
        node.raft().requestSnapshot();
        node.drain();

        assertThat(hearFor(node, ELECTION_TICKS)).containsExactly("snapshot-request to=2 term=1 min=3");
    }

    @Test
    void shouldNotRepeatTheRequestWhileASnapshotIsArriving() {
        final ScriptedRaft node = committedFollower(3);
        node.raft().requestSnapshot();
        node.drain();
        assertThat(node.raft().onSnapshotOffer(2, 1, 3, 1)).isEqualTo(SnapshotVerdict.WANTED);

        assertThat(hearFor(node, ELECTION_TICKS)).isEmpty();
        node.raft().abandonSnapshot();

        assertThat(hearFor(node, ELECTION_TICKS)).containsExactly("snapshot-request to=2 term=1 min=3");
    }

    @Test
    void shouldNotCampaignWhileItWaitsForASnapshot() {
        final ScriptedRaft node = committedFollower(3);

        node.raft().requestSnapshot();
        node.raft().campaign();
        node.tick(5 * ELECTION_TICKS);
        node.raft().onTimeoutNow(2, 1);

        assertThat(node.raft().role()).isEqualTo(Role.FOLLOWER);
        assertThat(node.raft().status().isPromotable()).isFalse();
    }

    /** A leader that does not trust its state would still serve reads from it. */
    @Test
    void shouldStepDownWhenTheLeaderNeedsASnapshot() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);

        leader.raft().requestSnapshot();

        assertThat(leader.raft().role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void shouldEndItsElectionWhenACandidateNeedsASnapshot() {
        final ScriptedRaft node = ScriptedRaft.ofNew(3).candidate();

        node.raft().requestSnapshot();
        node.raft().onVoteReply(2, 1, false, true);

        assertThat(node.raft().role()).isEqualTo(Role.FOLLOWER);
    }

    /** The requested snapshot replaces the state, even if the log has more entries. */
    @Test
    void shouldAcceptASnapshotOfEntriesThatItHasWhenItNeedsOne() {
        final ScriptedRaft node = committedFollower(3);
        node.raft().requestSnapshot();
        node.raft().onAppendRequest(2, 1, 3, 1, 1, 2, 3, 0);
        node.settle();

        assertThat(node.raft().onSnapshotOffer(2, 1, 3, 1)).isEqualTo(SnapshotVerdict.WANTED);
        assertThat(node.raft().installSnapshot(3, 1, THREE)).isTrue();

        assertThat(node.raft().status().baseIndex()).isEqualTo(3);
        assertThat(node.raft().lastIndex()).isEqualTo(5);
        assertThat(node.raft().status().isPromotable()).isTrue();
        assertThat(hearFor(node, ELECTION_TICKS)).doesNotContain("snapshot-request to=2 term=1 min=3");
    }

    @Test
    void shouldRejectASnapshotThatEndsBeforeItsAppliedIndex() {
        final ScriptedRaft node = committedFollower(3);
        node.raft().requestSnapshot();
        node.settle();

        assertThat(node.raft().onSnapshotOffer(2, 1, 2, 1)).isEqualTo(SnapshotVerdict.UNNEEDED);
        assertThat(node.raft().installSnapshot(2, 1, THREE)).isFalse();

        assertThat(node.drain()).containsExactly("append-reply to=2 term=1 index=3 round=0");
        assertThat(node.raft().status().isPromotable()).isFalse();
    }

    /** Otherwise, the snapshot could undo a membership that the node has already applied. */
    @Test
    void shouldApplyNothingWhileItWaitsForASnapshot() {
        final ScriptedRaft node = committedFollower(3);
        node.raft().requestSnapshot();
        node.raft().onAppendRequest(2, 1, 3, 1, 1, 2, 5, 0);
        assertThat(node.settle()).noneMatch(line -> line.startsWith("commit"));
        node.raft().requestSnapshot();

        assertThat(node.raft().onSnapshotOffer(2, 1, 4, 1)).isEqualTo(SnapshotVerdict.WANTED);
        node.raft().installSnapshot(4, 1, THREE);

        assertThat(node.settle()).contains("commit 5");
    }

    // ---- the leader

    @Test
    void shouldOfferARecentEnoughSnapshotWhenAFollowerRequestsOne() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3).commit(3).snapshotAt(3);

        leader.raft().onSnapshotRequest(2, 1, 4);
        assertThat(leader.drain()).as("the newest is too old").isEmpty();

        assertThat(leader.snapshotAt(4).drain()).containsExactly("snapshot-offer to=2 term=1");
        assertThat(leader.progress(2).pendingSnapshotIndex()).isEqualTo(4);
        assertThat(leader.drain()).as("offered once").isEmpty();
    }

    /** A request counts as a sign of life. */
    @Test
    void shouldOfferASnapshotWhenTheRequestIsTheOnlyMessageReceived() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3, settings -> settings.checkQuorum(true))
                .snapshotAt(1);
        leader.tick(ELECTION_TICKS).settle();

        leader.raft().onSnapshotRequest(2, 1, 0);

        assertThat(leader.drain()).containsExactly("snapshot-offer to=2 term=1");
    }

    @Test
    void shouldOfferAnySnapshotWhenTheFollowerHasAppliedNothing() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3).commit(3).snapshotAt(2);

        leader.raft().onSnapshotRequest(2, 1, 0);

        assertThat(leader.drain()).containsExactly("snapshot-offer to=2 term=1");
    }

    @Test
    void shouldIgnoreRequestsOfAnEarlierTermOrFromNonMembers() {
        final ScriptedRaft leader =
                ScriptedRaft.recovered(3, 4, 0).leader().acceptAll().snapshotAt(1);

        leader.raft().onSnapshotRequest(2, 4, 0);
        leader.raft().onSnapshotRequest(9, 5, 0);

        assertThat(leader.drain()).isEmpty();
    }

    /** Returns a follower that has applied all its entries, which are committed and have term 1. */
    private static ScriptedRaft committedFollower(final int entryCount) {
        final ScriptedRaft node = ScriptedRaft.ofNew(3);
        node.raft().onAppendRequest(2, 1, 0, 0, 1, entryCount, entryCount, 0);
        node.settle();
        return node;
    }

    /** Delivers heartbeats and returns the requests for a snapshot that the core sends meanwhile. */
    private static List<String> hearFor(final ScriptedRaft node, final int ticks) {
        final List<String> requests = new ArrayList<>();
        for (int tick = 0; tick < ticks; tick++) {
            node.raft().onHeartbeat(2, node.raft().term(), 0, 0);
            node.tick(1);
            requests.addAll(node.drain("snapshot-request"));
        }
        return requests;
    }
}
