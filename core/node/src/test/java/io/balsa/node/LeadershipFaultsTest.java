package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Seeds;
import io.balsa.testing.Slow;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Whatever happens to nodes and network, two listeners never believe at the same time that their nodes lead. A paused process is exempt
 * until it resumes.
 */
@Slow
class LeadershipFaultsTest {
    private static final int FAULTS = 150;
    private static final int MOST_CYCLES_BETWEEN = 900;

    @Test
    void shouldHaveOneActingLeaderWhenNodesAndNetworkFail() {
        Seeds.forEach(LeadershipFaultsTest.class, 4, seed -> {
            try (Run run = new Run(seed)) {
                for (int i = 0; i < FAULTS; i++) {
                    run.fault();
                    run.step();
                }
                run.heal();
                run.cluster.await(run::isAnyLeading);
                assertThat(run.ledTerms).as("terms with a leader").isGreaterThan(5);
            }
        });
    }

    private static final class Run implements AutoCloseable {
        private final SteppedCluster cluster = new SteppedCluster(config -> {});
        private final Random random;
        private final boolean[] leads = new boolean[SteppedCluster.SIZE + 1];
        private final boolean[] paused = new boolean[SteppedCluster.SIZE + 1];
        private String violation = "";
        private long newestTerm;
        private int ledTerms;

        private Run(final long seed) {
            random = new Random(seed);
            for (int nodeId = 1; nodeId <= SteppedCluster.SIZE; nodeId++) {
                cluster.node(nodeId).addLeadershipListener(new Watch(nodeId));
            }
        }

        private void fault() {
            final int nodeId = anyNode();
            final int peerId = nodeId % SteppedCluster.SIZE + 1;
            if (random.nextBoolean()) {
                heal();
            }
            switch (random.nextInt(4)) {
                case 0 -> cluster.cut(nodeId, peerId, true);
                case 1 -> cluster.cutOff(nodeId, true);
                case 2 -> pause(nodeId, true);
                default -> {
                    final CompletableFuture<Void> handover =
                            cluster.node(nodeId).transferLeadership(peerId);
                    assertThat(handover).isNotNull();
                }
            }
        }

        private void pause(final int nodeId, final boolean isPaused) {
            cluster.pause(nodeId, isPaused);
            if (!isPaused) {
                // After a pause, the node learns that it has lost the leadership before anything else happens.
                cluster.node(nodeId).doWork();
            }
            paused[nodeId] = isPaused;
        }

        private int anyNode() {
            return 1 + random.nextInt(SteppedCluster.SIZE);
        }

        private void step() {
            for (int left = random.nextInt(MOST_CYCLES_BETWEEN); left > 0; left--) {
                cluster.step();
            }
            assertThat(violation).isEmpty();
        }

        private void heal() {
            for (int nodeId = 1; nodeId <= SteppedCluster.SIZE; nodeId++) {
                cluster.cutOff(nodeId, false);
                pause(nodeId, false);
            }
        }

        private boolean isAnyLeading() {
            return leads[1] || leads[2] || leads[3];
        }

        @Override
        public void close() {
            cluster.close();
            assertThat(violation).isEmpty();
        }

        private final class Watch implements LeadershipListener {
            private final int nodeId;

            private Watch(final int nodeId) {
                this.nodeId = nodeId;
            }

            @Override
            public void onLeading(final long term) {
                for (int otherId = 1; otherId < leads.length; otherId++) {
                    if (leads[otherId] && !paused[otherId]) {
                        violation = "node " + nodeId + " leads in term " + term + " beside node " + otherId;
                    }
                }
                if (term < newestTerm) {
                    violation = "node " + nodeId + " leads in term " + term + " after term " + newestTerm;
                }
                ledTerms += term > newestTerm ? 1 : 0;
                newestTerm = Math.max(newestTerm, term);
                leads[nodeId] = true;
            }

            @Override
            public void onFollowing() {
                leads[nodeId] = false;
            }
        }
    }
}
