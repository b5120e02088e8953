package io.balsa.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Node 3 is removed, and has raised its term to 9 alone. Nothing that it sends may depose the leader, even without the quorum check. */
class RemovedNodeTest {
    static Stream<Named<Consumer<Raft>>> messages() {
        return Stream.of(
                Named.of("append reply", raft -> raft.onAppendReply(3, 9, true, 0, 0, 0, 0)),
                Named.of("heartbeat reply", raft -> raft.onHeartbeatReply(3, 9, 0)),
                Named.of("commit index", raft -> raft.onFollowerCommit(3, 9, 1)),
                Named.of("vote reply", raft -> raft.onVoteReply(3, 9, false, false)),
                Named.of("pre-vote reply", raft -> raft.onVoteReply(3, 9, true, false)),
                Named.of("snapshot request", raft -> raft.onSnapshotRequest(3, 9, 1)),
                Named.of("read request", raft -> raft.onReadRequest(3, 9, 1, false)),
                Named.of("rejoin request", raft -> raft.onRejoinRequest(3, 9, 1)),
                Named.of("pre-vote request", raft -> raft.onVoteRequest(3, 9, true, false, 0, 2, 1)),
                Named.of("vote request", raft -> raft.onVoteRequest(3, 9, false, false, 0, 2, 1)),
                Named.of("late transfer", raft -> raft.onVoteRequest(3, 9, false, true, 0, 2, 1)));
    }

    private static ScriptedRaft leader() {
        final ScriptedRaft leader = ScriptedRaft.settledLeader(3, settings -> settings.checkQuorum(false))
                .change(MembershipChange.of(Operation.REMOVE, 3));
        leader.settle();
        return leader;
    }

    /** Returns a follower of node 2, with two entries. */
    private static ScriptedRaft follower() {
        final ScriptedRaft follower =
                ScriptedRaft.of(Membership.ofVoters(1, 2), 1, 0, settings -> settings.checkQuorum(false), 1, 1);
        follower.raft().onHeartbeat(2, 1, 2, 0);
        follower.settle();
        return follower;
    }

    @ParameterizedTest
    @MethodSource("messages")
    void shouldKeepTermAndLeader(final Consumer<Raft> message) {
        for (final ScriptedRaft node : new ScriptedRaft[] {leader(), follower()}) {
            final int leaderId = node.raft().leaderId();

            message.accept(node.raft());

            assertThat(node.settle()).isEmpty();
            assertThat(node.raft().term()).isEqualTo(1);
            assertThat(node.raft().leaderId()).isEqualTo(leaderId).isPositive();
        }
    }

    @Test
    void shouldVoteForAStrangerThatMayHaveJoinedInAnUnknownEntry() {
        final ScriptedRaft deposed = leader();
        deposed.raft().onVoteRequest(7, 9, false, false, 0, 5, 2);
        assertThat(deposed.settle()).contains("vote-reply to=7 term=9 granted");

        final ScriptedRaft lagging = follower();
        lagging.raft().onVoteRequest(7, 2, false, true, 0, 3, 1);
        assertThat(lagging.settle()).contains("vote-reply to=7 term=2 granted");
    }

    @Test
    void shouldVoteForAStrangerWhenTheLeaderIsSilent() {
        final ScriptedRaft follower = follower();
        follower.tick(follower.raft().status().config().electionTicks());

        follower.raft().onVoteRequest(7, 9, false, false, 0, 2, 1);

        assertThat(follower.settle()).contains("vote-reply to=7 term=9 granted");
    }
}
