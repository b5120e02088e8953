package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.disk.SimDisk;
import io.balsa.node.host.PartSettings;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The node with the highest priority gets the leadership whenever possible. If it cannot keep the leadership, it does not get it again and again. */
@Slow
class PreferredLeaderTest {
    private static final int PREFERRED_ID = 2;

    private final SteppedCluster cluster = new SteppedCluster(config -> config.preferredLeaders(PREFERRED_ID));

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void shouldLeadAgainWhenThePreferredNodeReturns() {
        awaitPreferred();
        cluster.stop(PREFERRED_ID);
        cluster.await(() -> leaderId() == 1 || leaderId() == 3);

        cluster.start(PREFERRED_ID, config -> {});

        awaitPreferred();
    }

    /** The successor has been connected for long, so it need not wait like a node that returns. */
    @ParameterizedTest
    @CsvSource({"1, 3", "3, 1"})
    void shouldLetTheNextPriorityLeadSoonAfterTheLeaderFails(final int nextId, final int lastId) {
        restartAll(nodeId -> new int[] {PREFERRED_ID, nextId});
        awaitPreferred();
        final int stepsPerTimeout = stepsPerElectionTimeout();
        steps(20 * stepsPerTimeout);

        cluster.cutOff(PREFERRED_ID, true);
        // The last node wins the election, because the next one starts none.
        cluster.node(nextId).replica().raft().configure(patient(nextId));
        cluster.await(() -> leaderId() == lastId);
        steps(2 * stepsPerTimeout);

        assertThat(leaderId()).isEqualTo(nextId);
        cluster.cutOff(PREFERRED_ID, false);
        awaitPreferred();
    }

    @Test
    void shouldSkipAPriorityThatIsNotAVoter() {
        restartAll(nodeId -> new int[] {9, PREFERRED_ID, 3});
        cluster.change(MembershipChange.of(Operation.REMOVE, PREFERRED_ID));
        cluster.change(MembershipChange.of(Operation.ADD_LEARNER, PREFERRED_ID));
        cluster.lead(1);

        cluster.await(() -> leaderId() == 3);
    }

    @Thorough
    @Test
    void shouldChangeTheLeaderRarelyWhenTheNodesPreferEachOther() {
        restartAll(nodeId -> new int[] {nodeId % SteppedCluster.SIZE + 1});
        cluster.await(() -> leaderId() != 0);
        final long firstTerm = cluster.node(1).status().term();

        steps(400 * stepsPerElectionTimeout());

        assertThat(cluster.node(1).status().term() - firstTerm).isBetween(3L, 12L);
        cluster.open();
    }

    /** Under load, the preferred node lacks some entries whenever its process pauses or a sync is slow. */
    @Test
    void shouldLeadAgainUnderLoadInSpiteOfShortPauses(@TempDir final Path directory) {
        try (LocalCluster busy = new LocalCluster(
                        directory,
                        3,
                        ThreadingMode.INVOKER,
                        config -> config.preferredLeaders(PREFERRED_ID)
                                .set(NodeSetting.TICK_MS, 1)
                                .set(NodeSetting.ELECTION_TICKS, 10)
                                .set(NodeSetting.HEARTBEAT_TICKS, 2),
                        nodeId -> new SimDisk());
                NumberClient client = new NumberClient(busy.clientAddresses())) {
            Spin.until(() -> busy.doWork() >= 0 && busy.leaderId() != 0);
            // The first leader would wait longer for its second transfer.
            final int nextId = busy.leaderId() == 3 ? 1 : 3;
            Spin.until(() -> busy.doWork() >= 0 && busy.leaderId() == PREFERRED_ID);
            final CompletableFuture<Void> away = busy.node(PREFERRED_ID).transferLeadership(nextId);
            Spin.until(() -> busy.doWork() >= 0 && away.isDone());

            for (int cycle = 0; cycle < 20_000 && busy.leaderId() != PREFERRED_ID; cycle++) {
                client.step(Integer.MAX_VALUE, 10);
                busy.doWorkWithout(cycle % 2_000 < 200 ? PREFERRED_ID : 0);
            }

            assertThat(busy.leaderId()).isEqualTo(PREFERRED_ID);
        }
    }

    /** Leadership is taken away each time. The pauses grow, so there are few transfers. */
    @Thorough
    @Test
    void shouldAskRarelyWhenThePreferredNodeCannotStayLeader() {
        awaitPreferred();
        int returns = 0;
        for (int step = 0; step < 200_000; step++) {
            if (leaderId() == PREFERRED_ID) {
                returns++;
                cluster.lead(PREFERRED_ID % SteppedCluster.SIZE + 1);
            }
            cluster.step();
        }

        assertThat(returns).isBetween(2, 5);
    }

    /** Its disk may hang again and again. A leader notices this only after {@code sync.stall.ms}, even if elections are fast. */
    @Thorough
    @Test
    void shouldAskRarelyWhenThePreferredNodeLosesTheLeadershipAfterSomeSeconds() {
        try (SteppedCluster fast = new SteppedCluster(config -> config.preferredLeaders(PREFERRED_ID)
                .set(NodeSetting.ELECTION_TICKS, 10)
                .set(NodeSetting.HEARTBEAT_TICKS, 2))) {
            final int stepsUntilStall = 10_400;
            int returns = 0;
            int ledSteps = 0;
            for (int step = 0; step < 200_000; step++) {
                ledSteps = fast.node(1).status().leaderId() == PREFERRED_ID ? ledSteps + 1 : 0;
                if (ledSteps == stepsUntilStall) {
                    returns++;
                    fast.lead(PREFERRED_ID % SteppedCluster.SIZE + 1);
                }
                fast.step();
            }

            assertThat(returns).isBetween(2, 6);
        }
    }

    private void restartAll(final IntFunction<int[]> listOf) {
        for (int nodeId = 1; nodeId <= SteppedCluster.SIZE; nodeId++) {
            final int[] list = listOf.apply(nodeId);
            cluster.stop(nodeId);
            cluster.start(nodeId, config -> config.preferredLeaders(list));
        }
    }

    private RaftConfig patient(final int nodeId) {
        final RaftConfig config = cluster.node(nodeId).replica().raft().status().config();
        return config.toBuilder()
                .ticks(config.electionTicks(), 1 << 30, config.heartbeatTicks())
                .build();
    }

    private int stepsPerElectionTimeout() {
        return (int) (PartSettings.timing(cluster.node(1).config()).electionTimeoutNs() / SteppedCluster.NS_PER_CYCLE);
    }

    private void steps(final int count) {
        for (int step = 0; step < count; step++) {
            cluster.step();
        }
    }

    private void awaitPreferred() {
        cluster.await(() -> leaderId() == PREFERRED_ID);
    }

    private int leaderId() {
        return cluster.node(1).status().leaderId();
    }
}
