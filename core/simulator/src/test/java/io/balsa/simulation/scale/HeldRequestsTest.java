package io.balsa.simulation.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.node.SteppedHost;
import io.balsa.testing.QuietNodes;
import io.balsa.testing.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(QuietNodes.class)
class HeldRequestsTest {
    /** The commands stop as soon as the host holds one, so that no later command wakes it. */
    @Slow
    @Test
    void shouldTakeHeldRequestsWhenTheyAreDue() {
        final ScaleCluster cluster = new ScaleCluster(1, 3, (id, settings) -> settings);
        cluster.create(1, 2, 3);
        cluster.awaitCalls();
        cluster.awaitLeaders();
        final int leaderId = cluster.leaderOf(0);
        final SteppedHost leader = cluster.host(leaderId).agents();
        // The session earns credit for the commands that will not commit.
        for (int i = 0; i < 100; i++) {
            cluster.submit(0, new byte[1]);
        }
        cluster.awaitCalls();
        cluster.runningIds().stream().filter(id -> id != leaderId).forEach(id -> cluster.deafen(leaderId, id, true));
        for (int sent = 0; leader.untilRequestsDueNs() == Long.MAX_VALUE; sent++) {
            assertThat(sent).as("commands without a shared round").isLessThan(1000);
            cluster.submit(0, new byte[1]);
            cluster.passNs(2 * ScaleHost.CYCLE_NS);
        }
        final long lastIndex = leader.replica(0).raft().lastIndex();

        cluster.passNs(leader.untilRequestsDueNs() + ScaleHost.CYCLE_NS);

        assertThat(leader.replica(0).raft().lastIndex()).isGreaterThan(lastIndex);
    }
}
