package io.balsa.consensus;

import static io.balsa.consensus.ScriptedRaft.ELECTION_TICKS;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a node that has lost entries while another voter is slow to confirm the leader, for example behind a busy and slow link. */
class SlowConfirmationTest {
    private final ScriptedRaft node =
            ScriptedRaft.of(RecoveredState.empty(Membership.ofVoters(1, 2, 3)).votingFrom(5), settings -> settings);

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 5})
    void shouldAnswerItsLeaderWhenEachConfirmationTakesElectionTimeouts(final int timeouts) {
        final Map<Integer, Long> readIdByArrival = new HashMap<>();
        long readId = 0;

        for (int tick = 0; tick < 100 * ELECTION_TICKS; tick++) {
            if (isAskingAfterTick()) {
                readIdByArrival.put(tick + timeouts * ELECTION_TICKS + 2, ++readId);
            }
            if (readIdByArrival.containsKey(tick)) {
                node.raft().onReadReply(2, 4, readIdByArrival.get(tick), 5);
            }
        }

        assertThat(node.raft().status().mayAnswer()).isTrue();
    }

    @Test
    void shouldAskAgainWithinAnElectionTimeoutWhenTheConnectionBreaksAfterALongWait() {
        countRequests(20 * ELECTION_TICKS);

        node.raft().onPeerUnreachable(2);

        assertThat(countRequests(ELECTION_TICKS)).isEqualTo(1);
    }

    @Test
    void shouldKeepAskingWhenNoAnswerArrives() {
        countRequests(1000 * ELECTION_TICKS);

        assertThat(countRequests(32 * ELECTION_TICKS)).isPositive();
    }

    private int countRequests(final int ticks) {
        int count = 0;
        for (int tick = 0; tick < ticks; tick++) {
            count += isAskingAfterTick() ? 1 : 0;
        }
        return count;
    }

    private boolean isAskingAfterTick() {
        node.raft().onHeartbeat(2, 4, 0, 0);
        node.raft().tick();
        final List<String> told = node.settle();
        return told.stream().anyMatch(line -> line.endsWith("unanimous"));
    }
}
