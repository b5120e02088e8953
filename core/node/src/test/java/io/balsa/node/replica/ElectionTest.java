package io.balsa.node.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.TermTable;
import io.balsa.consensus.membership.Membership;
import io.balsa.node.replica.peers.Peers;
import io.balsa.node.replica.peers.VoteRequests.PreVote;
import io.balsa.node.replica.turn.Schedule;
import java.lang.reflect.Proxy;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A move from host 1 to host 3 was interrupted. Each election needs all three voters. */
class ElectionTest {
    private static final Membership JOINT =
            Membership.of(new int[] {2, 3}, new int[] {1, 2}, new int[0], new int[0], true);

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void shouldChooseTheVoterWithTheLongestLogInTheEnd(final int ownId) {
        final Raft raft =
                new Raft(RaftConfig.builder(ownId).build(), RecoveredState.of(JOINT, 2, 0, new TermTable(29, 2)));
        final Election election = new Election(
                raft,
                new GroupSeat(0, JOINT, answering(Schedule.class, 0L), answering(Peers.class, 2), null, null),
                null,
                null);
        IntStream.range(0, raft.status().config().electionTicks()).forEach(tick -> raft.tick());
        election.onNews(0b111);

        for (int request = 0; request < JOINT.memberCount() && !election.isChosen(ownId); request++) {
            final int chosenId = IntStream.of(JOINT.members())
                    .filter(election::isChosen)
                    .findFirst()
                    .orElseThrow();
            election.onRequestOfChosen(new PreVote(chosenId, 3, 0, 28, 2, 28, 2));
        }

        assertThat(election.isChosen(ownId)).isTrue();
        assertThat(election.mayAsk()).isTrue();
    }

    /** The choice was made before this replica applied the removal. */
    @ParameterizedTest
    @CsvSource({"1, 2", "3, 4", "5, 6", "7, 2"})
    void shouldChooseTheNextVoterWhenTheChosenOneIsNoMemberAnyMore(final int removedId, final int nextId) {
        final Membership members = Membership.ofVoters(2, 4, 6);
        final Raft raft =
                new Raft(RaftConfig.builder(4).build(), RecoveredState.of(members, 2, 0, new TermTable(29, 2)));
        final Election election = new Election(
                raft,
                new GroupSeat(0, members, answering(Schedule.class, 0L), answering(Peers.class, removedId), null, null),
                null,
                null);
        IntStream.range(0, raft.status().config().electionTicks()).forEach(tick -> raft.tick());
        election.onNews(0b111);

        election.onRequestOfChosen(new PreVote(removedId, 3, 0, 28, 2, 28, 2));

        assertThat(election.isChosen(nextId)).isTrue();
    }

    private static <T> T answering(final Class<T> type, final Object result) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, values) -> result));
    }
}
