package io.balsa.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests priorities, which express which node should become leader. A voter rejects candidates with a lower priority. This only adds to the
 * restrictions in section 5.4.1 of the paper, so it does not affect safety. An exception for longer logs keeps it from blocking elections.
 */
class PriorityTest {

    /** The voter has priority 5 and a log of three entries, the last of term 2. */
    @ParameterizedTest
    @CsvSource({
        // Columns: priority, last index, last term, granted.
        "5, 3, 2, true",
        "6, 3, 2, true",
        "4, 3, 2, false",
        "0, 3, 2, false",
        "-1, 3, 2, false",
        "-1, 4, 2, true",
        "4, 4, 2, true",
        "4, 3, 3, true",
        "4, 1, 3, true",
        "9, 2, 2, false",
        "9, 9, 1, false",
    })
    void shouldRejectALowerPriorityUnlessTheLogIsLonger(
            final int priority, final long lastIndex, final long lastTerm, final boolean granted) {
        for (final boolean preVote : new boolean[] {false, true}) {
            final ScriptedRaft node = ScriptedRaft.recovered(3, 2, 0, settings -> settings.priority(5), 1, 1, 2);

            node.raft().onVoteRequest(2, 4, preVote, false, priority, lastIndex, lastTerm);

            assertThat(node.settle())
                    .anyMatch(line -> line.startsWith("vote-reply to=2") && line.contains("granted") == granted);
        }
    }

    /** The request has already deposed the leader, so a rejection would leave the group without one. */
    @Test
    void shouldIgnorePrioritiesDuringALeadershipTransfer() {
        final ScriptedRaft node = ScriptedRaft.recovered(3, 2, 0, settings -> settings.priority(5), 1, 1, 2);

        node.raft().onVoteRequest(2, 4, false, true, 4, 3, 2);

        assertThat(node.settle()).contains("vote-reply to=2 term=4 granted");
    }

    /** A node that cannot become leader must not block other candidates. With equal logs, no node could be elected. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldIgnorePrioritiesWhenItCannotBecomeLeader(final boolean preVote) {
        final ScriptedRaft node = ScriptedRaft.recovered(3, 2, 0, settings -> settings.priority(5), 1, 1, 2);
        node.raft().requestSnapshot();

        node.raft().onVoteRequest(2, 4, preVote, false, 4, 3, 2);

        assertThat(node.settle()).anyMatch(line -> line.startsWith("vote-reply to=2") && line.contains("granted"));
    }

    @Test
    void shouldIgnorePrioritiesWhenItIsNotAVoter() {
        final ScriptedRaft node = ScriptedRaft.of(Membership.ofVoters(2, 3), 0, 0, settings -> settings.priority(5));

        node.raft().onVoteRequest(2, 4, false, false, 4, 0, 0);

        assertThat(node.settle()).contains("vote-reply to=2 term=4 granted");
    }

    @Test
    void shouldSendItsPriorityInVoteRequests() {
        final ScriptedRaft node = ScriptedRaft.of(3, settings -> settings.priority(5));

        node.raft().campaign();

        assertThat(node.settle()).contains("vote-request to=2 term=1 last=0/0 priority=5");
    }
}
