package io.balsa.consensus;

import static io.balsa.consensus.ScriptedRaft.ELECTION_TICKS;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests reads on a follower, which the leader must confirm: dissertation, section 6.4. Each read has exactly one result: ready or rejected.
 */
class FollowerReadTest {

    // ---- the follower

    @Test
    void shouldServeAReadWhenItsLeaderConfirms() {
        final ScriptedRaft node = ScriptedRaft.follower(1, 1);

        assertThat(node.raft().requestRead()).isEqualTo(1);
        assertThat(node.drain()).containsExactly("read-request to=2 term=1 read=1");
        assertThat(node.drain()).as("asked once").isEmpty();
        node.raft().onReadReply(2, 1, 1, 7);

        assertThat(node.drain()).containsExactly("read-ready 1 at 7");
    }

    @Test
    void shouldSendOneRequestForAllWaitingReads() {
        final ScriptedRaft node = ScriptedRaft.follower(1, 1);
        node.raft().requestRead();
        node.raft().requestRead();

        assertThat(node.drain()).containsExactly("read-request to=2 term=1 read=2");
        node.raft().onReadReply(2, 1, 2, 1);

        assertThat(node.drain()).containsExactly("read-ready 2 at 1");
    }

    @Test
    void shouldKeepALaterReadWaitingWhenAnEarlierOneIsConfirmed() {
        final ScriptedRaft node = ScriptedRaft.follower(1, 1);
        node.raft().requestRead();
        node.drain();
        node.raft().requestRead();
        assertThat(node.drain()).containsExactly("read-request to=2 term=1 read=2");

        node.raft().onReadReply(2, 1, 1, 1);
        assertThat(node.drain()).containsExactly("read-ready 1 at 1");
        node.raft().onReadReply(2, 1, 2, 3);

        assertThat(node.drain()).containsExactly("read-ready 2 at 3");
    }

    @Test
    void shouldAskAgainWhenNoAnswerComes() {
        final ScriptedRaft node = ScriptedRaft.follower(1, 1);
        node.raft().requestRead();
        node.drain();

        for (int tick = 0; tick < ELECTION_TICKS; tick++) {
            node.raft().onHeartbeat(2, 1, 0, 0);
            node.tick(1);
        }

        assertThat(node.drain("read")).containsExactly("read-request to=2 term=1 read=1");
    }

    @Test
    void shouldAskLaterWhenTheNetworkDidNotAcceptTheRequest() {
        final ScriptedRaft node = ScriptedRaft.follower(1, 1).disconnect(2);
        node.raft().requestRead();
        assertThat(node.drain()).isEmpty();

        assertThat(node.disconnect(0).drain()).containsExactly("read-request to=2 term=1 read=1");
    }

    @Test
    void shouldIgnoreARepeatedAnswerOrOneToAnotherRead() {
        final ScriptedRaft node = ScriptedRaft.follower(settings -> settings.firstReadId(50), 1, 1);
        assertThat(node.raft().requestRead()).isEqualTo(50);
        node.drain();

        node.raft().onReadReply(2, 1, 51, 9);
        assertThat(node.drain()).as("a read that was never asked for").isEmpty();
        node.raft().onReadReply(2, 1, 50, 1);
        node.raft().onReadReply(2, 1, 50, 2);
        assertThat(node.drain()).containsExactly("read-ready 50 at 1");
        node.raft().onReadReply(2, 1, 50, 1);

        assertThat(node.drain()).isEmpty();
    }

    @Test
    void shouldRejectAReadWhenTheLeaderChanges() {
        final ScriptedRaft node = ScriptedRaft.follower(1, 1);
        node.raft().requestRead();
        node.drain();

        node.raft().onHeartbeat(3, 2, 0, 0);
        node.raft().onReadReply(2, 1, 1, 1);

        assertThat(node.settle()).contains("read-refused 1").noneMatch(line -> line.startsWith("read-ready"));
        node.raft().onReadReply(3, 2, 1, 1);
        assertThat(node.drain()).isEmpty();
    }

    @Test
    void shouldRejectAReadWhenItsLeaderIsReelectedInALaterTerm() {
        final ScriptedRaft node = ScriptedRaft.follower(1, 1);
        node.raft().requestRead();
        node.drain();

        node.raft().onHeartbeat(2, 2, 0, 0);

        assertThat(node.settle()).contains("read-refused 1");
    }

    @Test
    void shouldRejectAReadWhenALaterTermHasNoLeaderYet() {
        final ScriptedRaft node = ScriptedRaft.follower(1, 1);
        node.raft().requestRead();
        node.drain();

        node.raft().onVoteReply(3, 2, false, false);

        assertThat(node.settle()).contains("read-refused 1");
    }

    /** The old leader's index may be older than the read. */
    @Test
    void shouldIgnoreAnAnswerOfAnEarlierTerm() {
        final ScriptedRaft node = ScriptedRaft.follower(2, 1);
        node.raft().requestRead();
        node.drain();

        node.raft().onReadReply(3, 1, 1, 1);

        assertThat(node.drain("read")).isEmpty();
    }

    @Test
    void shouldServeAReadThatWasConfirmedBeforeTheLeaderChanged() {
        final ScriptedRaft node = ScriptedRaft.follower(1, 1);
        node.raft().requestRead();
        node.drain();
        node.raft().requestRead();
        node.raft().onReadReply(2, 1, 1, 1);

        node.raft().onHeartbeat(3, 2, 0, 0);

        assertThat(node.drain("read")).containsExactly("read-ready 1 at 1", "read-refused 2");
    }

    /** The node sends no request for reads that it is about to reject: without a read, the request would mean nothing to the leader. */
    @Test
    void shouldSendNoRequestForReadsThatWillBeRejected() {
        final ScriptedRaft node = ScriptedRaft.follower(1, 1);
        node.raft().requestRead();
        node.raft().forgetLeader();
        node.raft().onHeartbeat(2, 1, 0, 0);
        node.raft().requestRead();

        assertThat(node.drain("read")).containsExactly("read-refused 2");
        node.raft().requestRead();

        assertThat(node.drain("read")).containsExactly("read-request to=2 term=1 read=3");
    }

    /** The read was already decided when the node forgot its leader. A later answer does not change the result. */
    @Test
    void shouldRejectAReadWhenTheAnswerComesAfterTheLeaderWasForgotten() {
        final ScriptedRaft node = ScriptedRaft.follower(1, 1);
        node.raft().requestRead();
        node.drain();
        node.raft().forgetLeader();
        node.raft().onHeartbeat(2, 1, 0, 0);

        node.raft().onReadReply(2, 1, 1, 1);

        assertThat(node.drain("read")).containsExactly("read-refused 1");
    }

    @Test
    void shouldRejectReadsWhenItCampaigns() {
        final ScriptedRaft node = ScriptedRaft.follower(1, 1);
        node.raft().requestRead();
        node.drain();

        node.tickUntilCampaign();

        assertThat(node.drain("read")).containsExactly("read-refused 1");
        assertThat(node.raft().requestRead()).isEqualTo(Refusal.NO_LEADER);
    }

    /** A removed node gets no messages, so it would never learn of the next leader. */
    @Test
    void shouldRejectReadsWhenTheLeaderIsSilentAndTheNodeCannotCampaign() {
        final Membership others = Membership.ofVoters(2, 3);
        final ScriptedRaft node = ScriptedRaft.of(others, 1, 0, settings -> settings);
        node.raft().onHeartbeat(2, 1, 0, 0);
        node.raft().requestRead();
        node.settle();

        node.tick(2 * ELECTION_TICKS);

        assertThat(node.drain("read")).containsExactly("read-refused 1");
        assertThat(node.raft().leaderId()).isZero();
        assertThat(node.raft().requestRead()).isEqualTo(Refusal.NO_LEADER);
    }

    // ---- the leader

    @Test
    void shouldAnswerAFollowerWhenTheRoundIsConfirmed() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);

        leader.raft().onReadRequest(2, 1, 5, false);
        assertThat(leader.drain())
                .containsExactly("heartbeat to=2 term=1 commit=1 round=1", "heartbeat to=3 term=1 commit=1 round=1");
        leader.raft().onHeartbeatReply(3, 1, 1);

        assertThat(leader.drain()).containsExactly("read-reply to=2 term=1 read=5 index=1");
        assertThat(leader.drain()).isEmpty();
    }

    /** The answer contains the commit index from the start of the round. A later one would only make the follower wait longer. */
    @Test
    void shouldReturnTheIndexOfTheRoundWhenMoreWasCommittedMeanwhile() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);
        leader.raft().onReadRequest(2, 1, 5, false);
        leader.drain();

        leader.commit(1);
        leader.raft().onHeartbeatReply(3, 1, 1);

        assertThat(leader.drain("read")).containsExactly("read-reply to=2 term=1 read=5 index=1");
    }

    @Test
    void shouldNotUseARunningRoundForALaterRequest() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);
        leader.raft().onReadRequest(2, 1, 5, false);
        leader.drain();
        leader.commit(1);

        leader.raft().onReadRequest(2, 1, 6, false);
        leader.raft().onHeartbeatReply(3, 1, 1);
        assertThat(leader.drain("read")).containsExactly("read-reply to=2 term=1 read=5 index=1");
        leader.drain();
        leader.raft().onHeartbeatReply(3, 1, 2);

        assertThat(leader.drain("read")).containsExactly("read-reply to=2 term=1 read=6 index=2");
    }

    @Test
    void shouldAnswerOnceWhenARequestIsRepeated() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);
        leader.raft().onReadRequest(2, 1, 5, false);
        leader.drain();

        leader.raft().onReadRequest(2, 1, 5, false);
        leader.raft().onHeartbeatReply(3, 1, 1);

        assertThat(leader.drain()).containsExactly("read-reply to=2 term=1 read=5 index=1");
        assertThat(leader.drain()).isEmpty();
    }

    @Test
    void shouldAnswerEachFollowerWhenSeveralShareARound() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);
        leader.raft().onReadRequest(2, 1, 5, false);
        leader.raft().onReadRequest(3, 1, 70, false);
        leader.raft().requestRead();
        leader.drain();

        leader.raft().onHeartbeatReply(3, 1, 1);

        assertThat(leader.drain())
                .containsExactly(
                        "read-reply to=2 term=1 read=5 index=1",
                        "read-reply to=3 term=1 read=70 index=1",
                        "read-ready 1 at 1");
    }

    /** The node gets no more entries, so its reads would wait forever. Without answers, it rejects them after an election timeout. */
    @Test
    void shouldNotAnswerARemovedMember() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);
        leader.change(MembershipChange.of(Operation.REMOVE, 3));
        leader.raft().onReadRequest(3, 1, 5, false);
        leader.raft().onReadRequest(2, 1, 70, false);
        leader.drain();

        leader.raft().onHeartbeatReply(2, 1, 1);

        assertThat(leader.drain("read")).containsExactly("read-reply to=2 term=1 read=70 index=2");
    }

    @Test
    void shouldAnswerLaterWhenTheNetworkDidNotAcceptTheReply() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3).disconnect(2);
        leader.raft().onReadRequest(2, 1, 5, false);
        leader.drain();
        leader.raft().onHeartbeatReply(3, 1, 1);
        assertThat(leader.drain("read")).isEmpty();

        assertThat(leader.disconnect(0).drain("read")).containsExactly("read-reply to=2 term=1 read=5 index=1");
    }

    /**
     * A node that forgot its votes may have voted for a candidate of a later term. While that candidate can still win, the node must not
     * help this leader to commit. A voter that answers this leader is not such a candidate. Two nodes that have both forgotten their votes
     * do not wait for each other, because votes for either of them are forgotten, too.
     */
    @Test
    void shouldWaitForAllOtherVotersWhenTheFollowerForgotItsVotes() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(5);
        leader.raft().onReadRequest(2, 1, 5, true);
        leader.raft().onReadRequest(3, 1, 70, false);
        leader.drain();

        leader.raft().onHeartbeatReply(3, 1, 1);
        leader.raft().onHeartbeatReply(4, 1, 1);
        assertThat(leader.drain()).as("a majority").containsExactly("read-reply to=3 term=1 read=70 index=1");

        leader.raft().onReadRequest(5, 1, 900, true);
        assertThat(leader.drain("read")).containsExactly("read-reply to=2 term=1 read=5 index=1");
    }

    /** Node 3 is down. */
    @ParameterizedTest
    @ValueSource(strings = {"learner", "being promoted", "voter"})
    void shouldLetOnlyALearnerRejoinWithAMajority(final String role) {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(5);
        if (!role.equals("voter")) {
            leader.change(MembershipChange.of(MembershipChange.Operation.ADD_LEARNER, 5));
        }
        if (role.equals("being promoted")) {
            assertThat(leader.raft().proposeMembership(MembershipChange.of(MembershipChange.Operation.ADD_VOTER, 5), 8))
                    .isPositive();
        }
        leader.raft().onRejoinRequest(5, 1, 70);
        leader.drain();
        leader.raft().onHeartbeatReply(2, 1, 1);
        assertThat(leader.drain("read")).isEmpty();

        leader.raft().onHeartbeatReply(4, 1, 1);

        assertThat(leader.drain("read")).hasSize(role.equals("learner") ? 1 : 0);
    }

    /** Node 2 first runs with an empty directory, and then restarts with its intact directory. Node 3 is down. */
    @Test
    void shouldConfirmAnOrdinaryReadWhenAnEarlierRequestWaitsForAllVoters() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3);
        leader.raft().onReadRequest(2, 1, 5, true);
        leader.drain();

        leader.raft().onReadRequest(2, 1, 70, false);
        leader.drain();
        leader.raft().onHeartbeatReply(2, 1, 2);

        assertThat(leader.drain("read")).containsExactly("read-reply to=2 term=1 read=70 index=1");
    }

    /** Node 2 has its intact directory again. It may now win an election with a vote that node 5 has forgotten. */
    @Test
    void shouldWaitForAFollowerAgainAfterItsOrdinaryRead() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(5);
        leader.raft().onReadRequest(2, 1, 5, true);
        leader.raft().onReadRequest(5, 1, 900, true);
        leader.drain();

        leader.raft().onReadRequest(2, 1, 70, false);
        leader.raft().onHeartbeatReply(3, 1, 1);
        leader.raft().onHeartbeatReply(4, 1, 1);
        assertThat(leader.drain("read")).isEmpty();

        leader.raft().onHeartbeatReply(2, 1, 1);
        assertThat(leader.drain("read")).containsExactly("read-reply to=5 term=1 read=900 index=1");
    }

    /** Node 2 restarts with its intact directory, and asks for no read. Its old request has begun, or still waits for a round. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldWaitForAFollowerAgainAfterItsConnectionBroke(final boolean hasBegun) {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(5);
        leader.raft().onReadRequest(2, 1, 5, true);
        if (hasBegun) {
            leader.drain();
        }
        leader.raft().onPeerUnreachable(2);

        leader.raft().onReadRequest(5, 1, 900, true);
        leader.drain();
        final long round = hasBegun ? 2 : 1;
        leader.raft().onHeartbeatReply(3, 1, round);
        leader.raft().onHeartbeatReply(4, 1, round);
        assertThat(leader.drain("read")).isEmpty();

        leader.raft().onHeartbeatReply(2, 1, round);
        assertThat(leader.drain("read")).containsExactly("read-reply to=5 term=1 read=900 index=1");
    }

    @Test
    void shouldAnswerOnlyAfterTheFirstCommitOfTheTerm() {
        final ScriptedRaft leader = ScriptedRaft.ofNew(3).leader();

        leader.raft().onReadRequest(2, 1, 5, false);
        assertThat(leader.drain()).isEmpty();
        leader.accept(2, 1);

        assertThat(leader.drain("heartbeat")).containsExactly("heartbeat to=3 term=1 commit=0 round=1");
    }

    @Test
    void shouldDropRequestsWhenLeadershipIsLost() {
        final ScriptedRaft node = ScriptedRaft.settledLeader(3);
        node.raft().onReadRequest(2, 1, 5, false);
        node.drain();
        node.raft().stepDown();
        node.settle();

        node.leader().acceptAll();

        assertThat(node.raft().status().term()).isEqualTo(2);
        node.raft().onHeartbeatReply(2, 2, 9);
        assertThat(node.drain("read")).isEmpty();
    }

    @Test
    void shouldNotAnswerWhenItIsNotTheLeaderOfTheTerm() {
        final ScriptedRaft node = ScriptedRaft.follower(1, 1);
        node.raft().onReadRequest(3, 1, 5, false);
        assertThat(node.drain()).isEmpty();
        final ScriptedRaft leader = ScriptedRaft.recovered(3, 4, 0).leader().acceptAll();

        leader.raft().onReadRequest(2, 4, 5, false);

        assertThat(leader.drain()).as("of an earlier term").isEmpty();
    }
}
