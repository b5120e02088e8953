package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Slow;
import java.util.PriorityQueue;
import java.util.Queue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A greedy client uses nodes that apply commands at different speeds. {@link SlowFollowersTest} has more cases, on hosts. */
class SlowNodesTest {
    /** The commands per second of a node that runs in each step. */
    private static final int FAST = (int) (1_000_000_000 / SteppedCluster.NS_PER_CYCLE);

    private static final int SLOW = FAST / 4;
    private static final int OUTSTANDING = 32;

    private final SteppedCluster cluster = new SteppedCluster(config -> config.set(NodeSetting.APPLY_BATCH, 1));
    private long sessionId;
    private int sequence;
    private final Queue<Long> deferred = new PriorityQueue<>();

    @BeforeEach
    void startNodes() {
        for (int nodeId = 1; nodeId <= SteppedCluster.SIZE; nodeId++) {
            cluster.stop(nodeId);
            cluster.start(nodeId, new StatelessMachine(), config -> {});
        }
        cluster.lead(1);
        sessionId = cluster.open();
        cluster.onDeferral(1, deferred::add);
    }

    @AfterEach
    void stopNodes() {
        cluster.close();
    }

    @Slow
    @Test
    void shouldFollowASlowMajority() {
        load(10, SLOW, SLOW);

        assertThat(load(10, SLOW, SLOW)).isBetween(SLOW * 7L / 10, SLOW * 12L / 10);
        assertThat(appliedIndex(1) - appliedIndex(2)).isLessThan(4 * SLOW);
    }

    @Test
    void shouldKeepItsSpeedBesideASlowMinority() {
        assertThat(load(3, FAST, SLOW)).isGreaterThan(FAST * 9 / 10);
    }

    /** Runs the followers with these commands per second, and returns the leader's. */
    private long load(final int seconds, final int firstPace, final int secondPace) {
        final long startIndex = appliedIndex(1);
        for (int step = 0; step < seconds * FAST; step++) {
            final long answered = appliedIndex(1) - sessionId;
            while (!deferred.isEmpty()) {
                cluster.sendAcknowledging(1, sessionId, deferred.remove().intValue(), answered);
            }
            while (sequence < answered + OUTSTANDING) {
                cluster.sendAcknowledging(1, sessionId, ++sequence, answered);
            }
            cluster.pause(2, step * firstPace % FAST >= firstPace);
            cluster.pause(3, step * secondPace % FAST >= secondPace);
            cluster.step();
        }
        return (appliedIndex(1) - startIndex) / seconds;
    }

    private long appliedIndex(final int nodeId) {
        return cluster.node(nodeId).status().appliedIndex();
    }
}
