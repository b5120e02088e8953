package io.balsa.consensus;

import static io.balsa.consensus.ScriptedRaft.ELECTION_TICKS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests {@link Raft#leadAsLastResort} on a follower of node 2. */
class LastResortTest {
    private final ScriptedRaft node = ScriptedRaft.ofNew(3);
    private final Raft raft = node.raft();

    @BeforeEach
    void follow() {
        raft.leadAsLastResort(true);
        raft.onHeartbeat(2, 1, 0, 0);
        node.settle();
    }

    @Test
    void shouldIgnoreATransferUntilTheRuleIsLifted() {
        raft.onTimeoutNow(2, 1);
        assertThat(raft.role()).isEqualTo(Role.FOLLOWER);

        raft.leadAsLastResort(false);
        raft.onTimeoutNow(2, 1);
        assertThat(raft.role()).isEqualTo(Role.CANDIDATE);
    }

    @Test
    void shouldCampaignOnlyAfterTheOthersHadTheirTurnEachTime() {
        for (int leaderless = 0; leaderless < 2; leaderless++) {
            int ticks = 0;
            while (raft.role() == Role.FOLLOWER && ticks < 10 * ELECTION_TICKS) {
                node.tick(1);
                ticks++;
            }

            assertThat(ticks).isBetween(3 * ELECTION_TICKS, 6 * ELECTION_TICKS);
            raft.onHeartbeat(2, raft.term(), 0, 0);
            node.settle();
        }
    }
}
