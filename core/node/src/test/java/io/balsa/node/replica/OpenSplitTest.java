package io.balsa.node.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.apply.TestSplits;
import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.TermTable;
import io.balsa.consensus.membership.Membership;
import io.balsa.node.replica.peers.SplitHandler.Stage;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class OpenSplitTest {
    private final Raft raft = new Raft(
            RaftConfig.builder(1).build(),
            new RecoveredState(Membership.ofVoters(1, 2, 3), 1, 0, new TermTable(0, 0), 0, 0, 0));

    @Test
    void shouldContinueOnlyWhenAMajorityHasStoredTheChild() {
        final OpenSplit split = new OpenSplit(
                TestSplits.withoutState(7),
                1,
                raft.status(),
                false,
                false,
                () -> CompletableFuture.completedFuture(null));
        assertThat(split.proceed()).isFalse();

        assertThat(split.proceed()).as("with one copy").isFalse();
        assertThat(split.stage()).isEqualTo(Stage.STORED);

        split.onReport(2, Stage.STORED);
        assertThat(split.proceed()).as("with two copies").isTrue();
    }
}
