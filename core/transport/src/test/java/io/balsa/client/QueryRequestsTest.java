package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.Replies.Told;
import io.balsa.codec.ClientFrame;
import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.ManualClock;
import java.io.IOException;
import java.nio.channels.Selector;
import java.time.Duration;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Queries go to the nodes that the user has chosen, or to the leader while none of those answers (dissertation, 6.4). */
class QueryRequestsTest {
    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.client");

    private final FakeCluster cluster = new FakeCluster(3);
    private final Replies replies = new Replies();
    private final ClientDriver driver = new ClientDriver(cluster, replies);

    @AfterEach
    void close() {
        driver.close();
        cluster.close();
    }

    @Test
    void shouldQueryTheLeaderWhenNoNodeIsChosen() {
        driver.connect();

        ask("q");

        assertThat(cluster.node(1).queries).isEqualTo(1);
    }

    @Test
    void shouldQueryTheChosenNodeWhenItAnswers() {
        cluster.node(2).readRefusal = null;
        final PipelinedClient client = connectReadingFrom(2);

        driver.command("c");
        ask("q");
        driver.runUntil(() -> replies.commands.size() == 1);

        assertThat(cluster.node(2).queries).isEqualTo(1);
        assertThat(cluster.node(1).queries).isZero();
        assertThat(client.readProblem()).isEmpty();
    }

    @Test
    void shouldQueryTheLeaderAndNameTheReasonWhileTheChosenNodeRejectsQueries() {
        cluster.node(2).readRefusal = "too old";
        final PipelinedClient client = connectReadingFrom(2);

        ask("q");

        assertThat(cluster.node(1).queries).isEqualTo(1);
        assertThat(client.readProblem()).contains(cluster.address(2), "too old");
        assertThat(log.linesWith("too old")).hasSize(1);

        cluster.node(2).readRefusal = null;
        driver.clock().advanceMicros(1_000_000);
        driver.step(100);
        ask("r");
        assertThat(cluster.node(2).queries).isEqualTo(1);
        assertThat(log.linesWith("too old")).hasSize(1);
    }

    @Test
    void shouldQueryTheLeaderWhenTheStateOfTheChosenNodeIsTooOld() {
        cluster.node(2).stale = true;
        final PipelinedClient client = connectReadingFrom(2);

        askWithin100Ms(client);
        assertThat(replies.queries.values()).extracting(Told::status).containsExactly(ResponseStatus.OK);
        assertThat(cluster.node(1).queries).isEqualTo(1);

        cluster.kill(1);
        driver.runUntil(() -> !client.isConnected());
        askWithin100Ms(client);
        assertThat(replies.queries.values())
                .extracting(Told::status)
                .containsExactlyInAnyOrder(ResponseStatus.OK, ResponseStatus.TOO_OLD);
    }

    @Test
    void shouldQueryTheLeaderWhenTheStateIsTooOldForMoreQueriesThanFitItsSendBuffer() {
        cluster.node(2).stale = true;
        final PipelinedClient client = driver.connect(ClientConfig.builder()
                .members(cluster.members())
                .readFrom(cluster.address(2))
                .connectionBufferBytes(ClientFrame.MAX_CONTROL_LENGTH)
                .build());
        final UnsafeBuffer query = new UnsafeBuffer(new byte[1000]);
        final ReadMode mode = ReadMode.localWithin(Duration.ofMillis(100));

        driver.runUntil(() -> client.offerQuery(query, 0, 1000, mode) > 0);
        for (int i = 1; i < 20; i++) {
            client.offerQuery(query, 0, 1000, mode);
        }
        driver.runUntil(() -> replies.queries.size() == 20);

        assertThat(replies.queries.values()).extracting(Told::status).containsOnly(ResponseStatus.OK);
    }

    private void askWithin100Ms(final PipelinedClient client) {
        final UnsafeBuffer query = new UnsafeBuffer(FakeCluster.bytes("q"));
        final int before = replies.queries.size();
        driver.runUntil(() -> client.offerQuery(query, 0, 1, ReadMode.localWithin(Duration.ofMillis(100))) > 0);
        driver.runUntil(() -> replies.queries.size() > before);
    }

    @Test
    void shouldExplainWhyTheChosenNodeCannotAnswerWhenItGivesNoReason() {
        cluster.node(2).readRefusal = "";
        final PipelinedClient client = connectReadingFrom(2);

        ask("q");

        assertThat(client.readProblem()).endsWith(" cannot reach the leader");
    }

    @Test
    void shouldQueryTheNextChosenNodeWhenTheFirstOneIsDown() {
        cluster.node(3).readRefusal = null;
        cluster.kill(2);
        connectReadingFrom(2, 3);
        driver.step(100);

        ask("q");

        assertThat(cluster.node(3).queries).isEqualTo(1);
    }

    @Test
    void shouldLogOnceThatQueriesGoToTheLeaderWhenSeveralChosenNodesStayDown() {
        cluster.kill(2);
        cluster.kill(3);
        connectReadingFrom(2, 3);

        for (int i = 0; i < 5; i++) {
            ask("q" + i);
            driver.clock().advanceMillis(1_000);
            driver.step(100);
        }

        assertThat(log.linesWith("queries go to the leader")).hasSize(1);
    }

    /** A follower may be disconnected or far behind, and not know it yet. */
    @Test
    void shouldQueryTheLeaderWhenTheChosenNodeDoesNotAnswerInTime() {
        cluster.node(2).readRefusal = null;
        cluster.node(2).mute = true;
        connectReadingFrom(2);
        driver.runUntil(() -> driver.query("q") > 0);
        driver.step(100);
        assertThat(replies.queries).isEmpty();

        driver.clock().advanceMicros(300_000);
        driver.runUntil(() -> replies.queries.size() == 1);

        assertThat(cluster.node(1).queries).isEqualTo(1);
    }

    /** The chosen node answers again meanwhile, but does not get this query. */
    @Test
    void shouldNotMoveASlowQueryBackFromTheLeader() {
        cluster.node(2).readRefusal = null;
        cluster.node(2).mute = true;
        connectReadingFrom(2);
        driver.runUntil(() -> driver.query("slow") > 0);
        driver.step(100);
        cluster.node(1).mute = true;
        driver.clock().advanceMillis(300);
        driver.runUntil(() -> cluster.node(1).queriesTaken == 1);

        cluster.node(2).mute = false;
        for (int i = 0; i < 50; i++) {
            driver.clock().advanceMillis(100);
            driver.step(20);
        }
        ask("quick");

        assertThat(cluster.node(1).queriesTaken).isEqualTo(1);
        assertThat(cluster.node(2).queriesTaken).isEqualTo(2);
        assertThat(cluster.node(2).gateway().counters().accepted()).isEqualTo(2);
    }

    @Test
    void shouldNotRepeatQueriesOnTheChosenNodeWhenTheLeaderIsLost() {
        cluster.node(2).readRefusal = null;
        cluster.node(2).mute = true;
        final PipelinedClient client = connectReadingFrom(2);
        driver.runUntil(() -> driver.query("q") > 0);
        driver.runUntil(() -> cluster.node(2).queriesTaken == 1);

        cluster.kill(1);
        cluster.elect(3);
        driver.runUntil(() -> client.nodeId() == 3);
        driver.step(100);

        assertThat(cluster.node(2).queriesTaken).isEqualTo(1);
    }

    /** The time before the query was sent does not count against the node. */
    @Test
    void shouldStayWithTheChosenNodeWhenAQueryHadWaitedForTheConnection() {
        cluster.node(2).readRefusal = "too old";
        final PipelinedClient client = connectReadingFrom(2);
        ask("q");
        cluster.node(1).mute = true;
        driver.runUntil(() -> driver.query("r") > 0);
        driver.step(100);
        cluster.kill(1);

        cluster.node(2).readRefusal = null;
        driver.clock().advanceMicros(1_000_000);
        driver.runUntil(() -> replies.queries.size() == 2);

        assertThat(cluster.node(2).queries).isEqualTo(1);
        assertThat(client.readProblem()).contains("too old");
    }

    /** The next leader would close the connection at this query and never get the others. */
    @Test
    void shouldEndAQueryThatIsTooLargeForTheNextLeaderWhenTheLeaderChangesMeanwhile() throws IOException {
        cluster.replace(1, cluster.config(1).maxCommandBytes(7_000).build());
        cluster.replace(2, cluster.config(2).maxCommandBytes(6_000).build());
        cluster.replace(
                3,
                cluster.config(3)
                        .maxCommandBytes(100)
                        .maxResponseBytes(100)
                        .connectionBufferBytes(ClientFrame.largestLength(100, 100))
                        .build());
        try (Selector selector = Selector.open();
                LoneQueries client = new LoneQueries(ClientConfig.of(cluster.members()), selector)) {
            cluster.runUntil(client::poll, client.leader::isUp);
            client.offer(7_000);
            client.offer(6_000);
            client.onTold = () -> {
                client.leader.fail("broken", client.clock.nanoTime());
                cluster.elect(3);
            };

            client.leader.fail("broken", client.clock.nanoTime());
            cluster.elect(2);
            cluster.runUntil(client::poll, () -> client.replies.queries.size() == 2);

            assertThat(client.replies.queries.values()).extracting(Told::status).containsOnly(ResponseStatus.TOO_LARGE);
            assertThat(cluster.node(3).gateway().counters().badFrames()).isZero();
        }
    }

    @Test
    void shouldSendTheLongestQueryAgainWhenTheConnectionIsLost() throws IOException {
        try (Selector selector = Selector.open();
                LoneQueries client = new LoneQueries(ClientConfig.of(cluster.members()), selector)) {
            cluster.runUntil(client::poll, client.leader::isUp);
            client.offer("q".repeat(FakeNode.MAX_COMMAND_BYTES - 100), ReadMode.LEASE);
            client.offer("q".repeat(FakeNode.MAX_COMMAND_BYTES), ReadMode.LEASE);

            client.leader.fail("broken", client.clock.nanoTime());
            cluster.runUntil(client::poll, () -> client.replies.queries.size() == 2);

            assertThat(cluster.node(1).queries).isEqualTo(2);
        }
    }

    private PipelinedClient connectReadingFrom(final int... nodeIds) {
        final ClientConfig.Builder config = ClientConfig.builder()
                .members(cluster.members())
                .pingInterval(Duration.ofMillis(200))
                .silenceTimeout(Duration.ofMillis(300));
        for (final int nodeId : nodeIds) {
            config.readFrom(cluster.address(nodeId));
        }
        return driver.connect(config.build());
    }

    private void ask(final String query) {
        final int before = replies.queries.size();
        driver.runUntil(() -> driver.query(query) > 0);
        driver.runUntil(() -> replies.queries.size() > before);
        assertThat(replies.queries.values()).allMatch(told -> told.status() == ResponseStatus.OK);
    }

    /**
     * Runs only the part of a client that handles queries. Its handler can close a connection directly; for a user's handler, that happens
     * only if the connection breaks.
     */
    private static final class LoneQueries implements MemberConnection.Listener, ReplyHandler, AutoCloseable {
        private final Replies replies = new Replies();
        private final ManualClock clock = new ManualClock();
        private final LeaderConnection leader;
        private final QueryRequests queries;
        private Runnable onTold = () -> {};

        private LoneQueries(final ClientConfig config, final Selector selector) {
            final ClientWiring wiring = ClientWiring.of(config, selector);
            leader = new LeaderConnection(config, wiring, this, clock.nanoTime());
            queries = new QueryRequests(config, this, leader, wiring, clock.nanoTime());
        }

        private void offer(final int length) {
            queries.offer(new UnsafeBuffer(new byte[length]), 0, length, ReadMode.LINEARIZABLE, Long.MAX_VALUE);
        }

        private void offer(final String query, final ReadMode mode) {
            final byte[] bytes = FakeCluster.bytes(query);
            queries.offer(new UnsafeBuffer(bytes), 0, bytes.length, mode, Long.MAX_VALUE);
        }

        private void poll() {
            clock.advanceMicros(10);
            leader.poll(clock.nanoTime());
            queries.poll(clock.nanoTime());
            queries.flush(clock.nanoTime());
            leader.flush(clock.nanoTime());
        }

        @Override
        public void onFound() {}

        @Override
        public void onLost() {
            queries.onLeaderLost();
        }

        @Override
        public boolean onMessage(
                final MessageHeaderDecoder header, final DirectBuffer buffer, final int offset, final int length) {
            return queries.onLeaderReply(buffer, offset, length, header);
        }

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
            replies.onQueryReply(sequence, status, buffer, offset, length);
            onTold.run();
        }

        @Override
        public void close() {
            leader.close();
            queries.close();
        }
    }
}
