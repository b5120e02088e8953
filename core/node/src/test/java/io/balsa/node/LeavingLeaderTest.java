package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.sbe.peer.TimeoutNowDecoder;
import io.balsa.consensus.Role;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A leader takes itself out of the voters. */
class LeavingLeaderTest {
    @ParameterizedTest
    @EnumSource(names = {"REMOVE", "ADD_LEARNER"})
    void shouldHandOverBeforeTheChangeIsComplete(final Operation operation) {
        try (SteppedCluster cluster = new SteppedCluster(config -> {})) {
            cluster.lead(1);
            final long term = cluster.node(1).status().term();

            cluster.change(MembershipChange.of(operation, 1));
            cluster.stop(1);

            assertThat(List.of(2, 3))
                    .anyMatch(id -> cluster.node(id).replica().raft().term() == term + 1);
            cluster.write();
            assertThat(cluster.node(2).status().term()).isEqualTo(term + 1);
        }
    }

    @Test
    void shouldStepDownAndReportSuccessWhenNobodyTakesOver() {
        try (SteppedCluster cluster = new SteppedCluster(config -> {})) {
            cluster.ignore(TimeoutNowDecoder.TEMPLATE_ID);
            for (int id = 1; id <= 3; id++) {
                cluster.stop(id);
                cluster.start(id, config -> {});
            }
            cluster.write();
            final int leaderId = cluster.node(1).status().leaderId();
            final long term = cluster.node(leaderId).status().term();

            cluster.change(MembershipChange.of(Operation.REMOVE, leaderId));

            assertThat(cluster.node(leaderId).replica().raft().role()).isEqualTo(Role.FOLLOWER);
            assertThat(cluster.node(leaderId).replica().raft().term()).isEqualTo(term);
            cluster.write();
        }
    }
}
