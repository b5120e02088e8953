package io.balsa.node.replica.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.Role;
import io.balsa.consensus.membership.Membership;
import io.balsa.node.events.NodeEvents;
import io.balsa.testing.CapturedLog;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the warning of a node that waits for a majority, and the form of the events in the log. */
class MissingLeaderTest {
    private static final int PATIENCE_TICKS = 20;
    private static final int CONNECTED_ID = 3;

    @RegisterExtension
    private final CapturedLog events = new CapturedLog("io.balsa.node");

    @Test
    void shouldNameTheMissingNodesOnceWhenThereIsNoLeader() {
        final Raft raft = raft(1);
        final MissingLeader missingLeader = new MissingLeader(1, PATIENCE_TICKS, id -> id == CONNECTED_ID);

        tick(missingLeader, raft, PATIENCE_TICKS);
        assertThat(events.linesWith("no leader")).isEmpty();

        tick(missingLeader, raft, 3 * PATIENCE_TICKS);
        assertThat(events.linesWith("no leader"))
                .singleElement()
                .asString()
                .contains("voters=(1 2 3), not connected=[2]; a majority of the voters must be running");
    }

    /** The other nodes ignore a node that they removed while it was not running. */
    @Test
    void shouldSuggestThatItWasRemovedWhenAllOtherVotersAreConnected() {
        tick(new MissingLeader(1, PATIENCE_TICKS, id -> true), raft(1), 3 * PATIENCE_TICKS);

        assertThat(events.linesWith("this node was removed from the cluster")).hasSize(1);
    }

    /** Programs search the log for such texts. */
    @Test
    void shouldWriteTheSameDigitsInEveryLanguage() {
        final Locale before = Locale.getDefault();
        Locale.setDefault(Locale.forLanguageTag("ar-EG"));
        try {
            NodeEvents.roleChanged(1_000, Role.LEADER, 2_000_000, 1_000);
        } finally {
            Locale.setDefault(before);
        }

        assertThat(events.linesWith("node 1000 is LEADER: term=2000000, leaderId=1000"))
                .hasSize(1);
    }

    /** The cluster has a leader, but tells only its members. */
    @Test
    void shouldNotWarnWhenTheNodeIsNoVoter() {
        final MissingLeader missingLeader = new MissingLeader(4, PATIENCE_TICKS, id -> false);

        tick(missingLeader, raft(4), 3 * PATIENCE_TICKS);

        assertThat(events.linesWith("no leader")).isEmpty();
    }

    private static Raft raft(final int nodeId) {
        return new Raft(RaftConfig.builder(nodeId).build(), RecoveredState.empty(Membership.ofVoters(1, 2, 3)));
    }

    private static void tick(final MissingLeader missingLeader, final Raft raft, final int times) {
        for (int i = 0; i < times; i++) {
            missingLeader.tick(raft);
        }
    }
}
