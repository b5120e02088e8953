package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.Refusal;
import io.balsa.node.replica.leadership.HandOver;
import io.balsa.node.replica.leadership.HandOver.Reason;
import io.balsa.testing.Slow;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Slow
class HandOverTest {
    @ParameterizedTest
    @CsvSource({
        "LEAVING, STUCK_COMMITS, 2", "LEAVING, IMPAIRED, 2", "STUCK_COMMITS, IMPAIRED, 2", "OPERATOR, PREFERENCE, 2",
        "PREFERENCE, IMPAIRED, 3", "IMPAIRED, IMPAIRED, 3", "STUCK_COMMITS, LEAVING, 3", "LEAVING, OPERATOR, 3"
    })
    void shouldNotCancelATransferForALessUrgentReason(final Reason first, final Reason second, final int leaderId) {
        try (SteppedCluster cluster = new SteppedCluster(config -> {})) {
            cluster.lead(1);
            final HandOver handOver = new HandOver(cluster.node(1).replica().raft(), peerId -> false);

            assertThat(handOver.start(first, 2)).isZero();
            assertThat(handOver.start(second, 3)).isEqualTo(leaderId == 2 ? Refusal.TRANSFERRING : 0);

            cluster.await(() -> handOver.raft().leaderId() > 1);
            assertThat(handOver.raft().leaderId()).isEqualTo(leaderId);
            cluster.lead(1);
            assertThat(handOver.start(Reason.PREFERENCE, 2))
                    .as("after the end of the transfer")
                    .isZero();
        }
    }
}
