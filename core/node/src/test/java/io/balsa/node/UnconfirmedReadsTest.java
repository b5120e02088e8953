package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.client.PipelinedClient;
import io.balsa.client.ReadMode;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import io.balsa.consensus.Raft;
import io.balsa.disk.SimDisk;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * After an election, a leader cannot commit an entry of its term because the disk of the other node is full. So it cannot confirm queries. They
 * must not wait forever, because later requests wait behind them. The node that gets the queries is not restarted, because it would then
 * have to catch up before it may answer a local query.
 */
@Thorough
class UnconfirmedReadsTest {
    private static final Duration EVER = Duration.ofHours(1);
    private static final int TICK_MS = 10;
    private static final long HALF_A_TICK_NS = TimeUnit.MILLISECONDS.toNanos(TICK_MS) / 2;
    /** Eleven seconds. */
    private static final int MANY_TICKS = 1_100;
    /** More than a node has space for. */
    private static final int QUERIES = 2_000;

    private final SimDisk[] disks = {new SimDisk(), new SimDisk()};

    @TempDir
    private Path directory;

    @Test
    void shouldAnswerLocalQueriesWhenTheLeaderCannotConfirmTheOthers() {
        try (LocalCluster cluster = cluster()) {
            final int leaderId = appendEntriesThatOneNodeCannotStore(cluster);
            electAgain(cluster, leaderId, 3 - leaderId);

            assertThatOnlyLocalQueriesAreAnswered(cluster, leaderId);
        }
    }

    @Test
    void shouldAnswerLocalQueriesOnAFollowerWhenTheLeaderCannotConfirmTheOthers() {
        try (LocalCluster cluster = cluster()) {
            final int leaderId = appendEntriesThatOneNodeCannotStore(cluster);
            electAgain(cluster, leaderId, leaderId);

            assertThatOnlyLocalQueriesAreAnswered(cluster, 3 - leaderId);
        }
    }

    private LocalCluster cluster() {
        return new LocalCluster(
                directory,
                2,
                ThreadingMode.INVOKER,
                config -> config.set(NodeSetting.TICK_MS, TICK_MS)
                        .set(NodeSetting.SEGMENT_BYTES, 256 << 10)
                        .set(NodeSetting.READ_QUEUE_BYTES, 64 << 10)
                        .set(NodeSetting.MAX_COMMAND_BYTES, 1 << 10),
                nodeId -> disks[nodeId - 1]);
    }

    /** Returns the id of the leader, which has entries that the other node lacks. */
    private int appendEntriesThatOneNodeCannotStore(final LocalCluster cluster) {
        final int leaderId;
        try (NumberClient client = new NumberClient(cluster.clientAddresses())) {
            Spin.until(() -> cluster.doWork() + client.step(10, 10) >= 0 && client.endedCount() == 10);
            leaderId = cluster.leaderId();
            disks[2 - leaderId].leaveRoom(0);
            final Raft leader = cluster.node(leaderId).replica().raft();
            final int[] stuckCycles = {0};
            Spin.until(() -> {
                cluster.doWork();
                client.step(Integer.MAX_VALUE, 10);
                stuckCycles[0] = leader.lastIndex() > leader.commitIndex() ? stuckCycles[0] + 1 : 0;
                return stuckCycles[0] > 1_000;
            });
        }
        return leaderId;
    }

    private static void electAgain(final LocalCluster cluster, final int leaderId, final int restartedId) {
        cluster.stop(restartedId);
        Spin.until(() ->
                cluster.doWork() >= 0 && cluster.node(3 - restartedId).status().leaderId() == 0);
        cluster.start(restartedId);
        Spin.until(() -> cluster.doWork() >= 0
                && cluster.node(1).status().leaderId() == leaderId
                && cluster.node(2).status().leaderId() == leaderId);
        final Raft leader = cluster.node(leaderId).replica().raft();
        assertThat(leader.commitIndex()).isLessThan(leader.lastIndex());
    }

    private void assertThatOnlyLocalQueriesAreAnswered(final LocalCluster cluster, final int nodeId) {
        try (PipelinedClient client = clientOf(cluster, nodeId);
                SteppedUser user = new SteppedUser(cluster, nodeId)) {
            user.read(ReadMode.LOCAL);
            final UnsafeBuffer query = new UnsafeBuffer(new byte[Long.BYTES]);
            Spin.until(() -> cluster.doWork() + client.poll() >= 0
                    && client.offerQuery(query, 0, query.capacity()) > 0
                    && client.outstandingQueries() == QUERIES);
            pass(cluster, client);

            assertThat(user.readAlone(ReadMode.LOCAL)).isEqualTo(ResponseStatus.OK);

            List.of(disks).forEach(disk -> disk.leaveRoom(Long.MAX_VALUE));
            pass(cluster, client);
        }
        try (SteppedUser user = new SteppedUser(cluster, nodeId)) {
            assertThat(user.read()).isGreaterThanOrEqualTo(10);
            assertThat(user.readProblem()).isEmpty();
        }
    }

    private static void pass(final LocalCluster cluster, final PipelinedClient client) {
        for (int tick = 0; tick < MANY_TICKS; tick++) {
            cluster.doWorkOf(1, HALF_A_TICK_NS);
            cluster.doWorkOf(2, HALF_A_TICK_NS);
            client.poll();
        }
    }

    private static PipelinedClient clientOf(final LocalCluster cluster, final int nodeId) {
        return new PipelinedClient(
                ClientConfig.builder()
                        .members(cluster.clientAddresses())
                        .readFrom(cluster.config(nodeId).self().clientAddress())
                        .requestTimeout(EVER)
                        .connectTimeout(EVER)
                        .silenceTimeout(EVER)
                        .maxOutstanding(2 * QUERIES)
                        .build(),
                new ReplyHandler() {
                    @Override
                    public void onCommandReply(
                            final long sequence,
                            final ResponseStatus status,
                            final DirectBuffer buffer,
                            final int offset,
                            final int length) {
                        throw new AssertionError("no command was sent");
                    }

                    @Override
                    public void onQueryReply(
                            final long sequence,
                            final ResponseStatus status,
                            final DirectBuffer buffer,
                            final int offset,
                            final int length) {
                        assertThat(status).isEqualTo(ResponseStatus.OK);
                    }
                });
    }
}
