package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import org.agrona.LangUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** According to their listeners, two nodes must never be leader at the same time while their threads run. */
class LeadershipListenerTest {
    private final SteppedCluster cluster = new SteppedCluster(config -> {});
    /** Term in which each node is leader, 0 if it is not. */
    private final long[] terms = new long[SteppedCluster.SIZE + 1];

    private final List<Long> ledTerms = new ArrayList<>();
    private final List<String> twoLeaders = new ArrayList<>();

    LeadershipListenerTest() {
        for (int nodeId = 1; nodeId <= SteppedCluster.SIZE; nodeId++) {
            cluster.node(nodeId).addLeadershipListener(new Watch(nodeId));
        }
    }

    @AfterEach
    void close() {
        cluster.close();
        assertThat(twoLeaders).isEmpty();
    }

    @Test
    void shouldNotifyTheLeaderAfterItsFirstAppliedEntry() {
        cluster.await(() -> leaderId() != 0);

        final NodeStatus status = cluster.node(leaderId()).status();

        assertThat(terms[leaderId()]).isEqualTo(status.term());
        assertThat(status.appliedIndex()).isPositive();
    }

    /** The leader is disconnected for different times, some of them too short for another election. */
    @Slow
    @Test
    void shouldNotifyTheOldLeaderFirstWhenAnotherIsElected() {
        final Random random = new Random(11);
        for (int i = 0; i < 60; i++) {
            cluster.await(() -> leaderId() != 0);
            final int cutId = leaderId();
            cluster.cutOff(cutId, true);
            step(random.nextInt(3_000));
            cluster.cutOff(cutId, false);
            step(random.nextInt(300));
        }

        assertThat(ledTerms).isSorted().doesNotHaveDuplicates().hasSizeGreaterThan(10);
    }

    @Test
    void shouldNotifyTheOldLeaderFirstDuringATransfer() {
        for (int i = 0; i < 10; i++) {
            cluster.await(() -> leaderId() != 0);
            final int nextId = leaderId() % SteppedCluster.SIZE + 1;

            final CompletableFuture<Void> handover = cluster.node(leaderId()).transferLeadership(nextId);

            cluster.await(() -> leaderId() == nextId && handover.isDone());
        }
        assertThat(ledTerms).isSorted().hasSize(11);
    }

    /**
     * The message to the next leader is lost. If it arrived very late, that node could still be elected immediately. So this term is over.
     */
    @Test
    void shouldLeadInAnotherTermWhenATransferFailed() {
        cluster.await(() -> leaderId() != 0);
        final int firstId = leaderId();
        final int nextId = firstId % SteppedCluster.SIZE + 1;
        final CompletableFuture<Void> handover = cluster.node(firstId).transferLeadership(nextId);
        cluster.node(firstId).doWork();
        cluster.cutOff(nextId, true);
        assertThat(terms[firstId]).isZero();

        cluster.await(() -> leaderId() != 0);

        assertThat(handover).isCompletedExceptionally();
        assertThat(ledTerms).hasSize(2).doesNotHaveDuplicates();
    }

    @Slow
    @Test
    void shouldReportTheEndOfLeadershipWhenTheNodeIsClosed(@TempDir final Path directory) {
        final List<String> told = new CopyOnWriteArrayList<>();
        try (LocalCluster single = new LocalCluster(directory, 1, ThreadingMode.SHARED)) {
            Spin.until(() -> single.leaderId() == 1);
            single.node(1).addLeadershipListener(new LeadershipListener() {
                @Override
                public void onLeading(final long term) {
                    told.add("leads in " + term);
                    // Listeners in Kotlin can also throw checked exceptions.
                    LangUtil.rethrowUnchecked(new TimeoutException("planted"));
                }

                @Override
                public void onFollowing() {
                    told.add("follows");
                }
            });
            Spin.until(() -> !told.isEmpty());
            assertThat(single.node(1).failure()).isNull();
        }

        assertThat(told).containsExactly("leads in 1", "follows");
    }

    @Test
    void shouldRejectAListenerWhenTheLeaseWouldBeTooShort() {
        cluster.stop(1);
        cluster.start(1, config -> config.set(NodeSetting.ELECTION_TICKS, 10).set(NodeSetting.HEARTBEAT_TICKS, 7));

        assertThatThrownBy(() -> cluster.node(1).addLeadershipListener(new Watch(1)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("election.ticks=10, heartbeat.ticks=7; set election.ticks to");
    }

    private void step(final int cycles) {
        for (int i = 0; i < cycles; i++) {
            cluster.step();
        }
    }

    private int leaderId() {
        for (int nodeId = 1; nodeId < terms.length; nodeId++) {
            if (terms[nodeId] != 0) {
                return nodeId;
            }
        }
        return 0;
    }

    private final class Watch implements LeadershipListener {
        private final int nodeId;

        private Watch(final int nodeId) {
            this.nodeId = nodeId;
        }

        @Override
        public void onLeading(final long term) {
            if (leaderId() != 0) {
                twoLeaders.add("node " + nodeId + " in term " + term + " beside node " + leaderId());
            }
            terms[nodeId] = term;
            if (ledTerms.isEmpty() || ledTerms.get(ledTerms.size() - 1) != term) {
                ledTerms.add(term);
            }
        }

        @Override
        public void onFollowing() {
            terms[nodeId] = 0;
        }
    }
}
