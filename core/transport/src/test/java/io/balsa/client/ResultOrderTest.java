package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.Replies.Told;
import io.balsa.gateway.port.SessionGuard;
import java.nio.channels.spi.SelectorProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** A client reports the results of its commands in their order. The test chooses the order in which the leader answers. */
class ResultOrderTest {
    private static final long SESSION = 1;

    private final FakeCluster cluster = new FakeCluster(1);
    private final FakeNode leader;

    ResultOrderTest() {
        cluster.replace(1, cluster.config(1).sessionWindow(2_048).build());
        leader = cluster.node(1);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void answer(final long sequence, final ResponseStatus status, final String text) {
        final UnsafeBuffer body = new UnsafeBuffer(FakeCluster.bytes(text));
        assertThat(leader.egress().offerCommandReply(SESSION, sequence, status.code(), body, 0, body.capacity()))
                .isTrue();
    }

    @Nested
    class Pipelined {
        private final Replies replies = new Replies();
        private final ClientDriver driver = new ClientDriver(cluster, replies);

        @AfterEach
        void close() {
            driver.close();
        }

        @Test
        void shouldKeepAnswersAndRefusalsBehindEarlierCommands() {
            final PipelinedClient client = send(driver.connect(), 4);
            answer(4, ResponseStatus.DISK_FULL, "");
            answer(3, ResponseStatus.OK, "third");
            answer(2, ResponseStatus.QUERY_FAILED, "rejected");
            receiveAll();
            assertThat(client.outstandingCommands()).isEqualTo(4);

            answer(1, ResponseStatus.OK, "first");
            receiveAll();

            assertThat(replies.order.stream().map(replies.commands::get))
                    .containsExactly(
                            new Told(ResponseStatus.OK, "first"),
                            new Told(ResponseStatus.QUERY_FAILED, "rejected"),
                            new Told(ResponseStatus.OK, "third"),
                            new Told(ResponseStatus.DISK_FULL, ""));
        }

        @Test
        void shouldReleaseAnAnswerWhenTheEarlierCommandTimesOut() {
            send(driver.connect(), 2);
            answer(2, ResponseStatus.OK, "second");
            receiveAll();

            driver.clock().advanceMillis(10_000);
            driver.pollOnce();

            assertThat(replies.order.stream().map(replies::commandStatus))
                    .containsExactly(ResponseStatus.OUTCOME_UNKNOWN, ResponseStatus.OK);
        }

        @Test
        void shouldReleaseAnAnswerWhenTheSessionIsLost() {
            send(driver.connect(), 3);
            answer(2, ResponseStatus.OK, "second");
            answer(3, ResponseStatus.SESSION_UNKNOWN, "");
            receiveAll();

            assertThat(replies.order.stream().map(replies::commandStatus))
                    .containsExactly(ResponseStatus.OUTCOME_UNKNOWN, ResponseStatus.OK, ResponseStatus.SESSION_UNKNOWN);
        }

        @Test
        void shouldTakeLongAnswersFromTheirRepetitionWhenTooManyWait() {
            final int count = 1_200;
            final String early = "e".repeat(4_000);
            send(driver.connect(), count);
            for (int sequence = 2; sequence <= count; sequence++) {
                answer(sequence, ResponseStatus.OK, early);
                receiveAll();
            }

            for (int sequence = 1; sequence <= count; sequence++) {
                answer(sequence, ResponseStatus.OK, "repeated");
                receiveAll();
            }

            assertThat(replies.order).isSorted().hasSize(count);
            assertThat(replies.commands.values())
                    .filteredOn(told -> told.body().equals(early))
                    .hasSize((4 << 20) / early.length());
        }

        @Test
        void shouldReportTheRestInTheNextPollWhenTheHandlerThrows() {
            final ClientConfig config = ClientConfig.builder()
                    .members(cluster.members())
                    .maxOutstanding(3)
                    .build();
            final PipelinedClient client = driver.open(config, new ThrowsAtFirst(replies));
            driver.runUntil(client::isConnected);
            send(client, 3);
            answer(3, ResponseStatus.OK, "");
            answer(2, ResponseStatus.OK, "");
            answer(1, ResponseStatus.OK, "");
            assertThatThrownBy(this::receiveAll).hasMessage("planted");

            assertThat(driver.command("fits")).isEqualTo(4);
            assertThat(driver.command("too many")).isEqualTo(PipelinedClient.WINDOW_FULL);
            assertThat(client.poll(Duration.ofDays(1).toNanos())).isEqualTo(2);
            assertThat(replies.order).containsExactly(1L, 2L, 3L);
        }

        private PipelinedClient send(final PipelinedClient client, final int count) {
            leader.mute = true;
            IntStream.range(0, count).forEach(i -> driver.command("c" + i));
            driver.runUntil(() -> cluster.applied.size() == count);
            return client;
        }

        /** The answer to a query follows everything that the leader has sent before. */
        private void receiveAll() {
            leader.mute = false;
            final long query = driver.query("q");
            driver.runUntil(() -> replies.queries.containsKey(query));
        }
    }

    @Nested
    class Futures {
        private final ClientConfig config = ClientConfig.builder()
                .members(cluster.members())
                .pingInterval(Duration.ofMillis(1))
                .silenceTimeout(Duration.ofDays(1))
                .build();
        private final RequestPump pump = new RequestPump(config, false, System::nanoTime, SelectorProvider.provider());
        private final BalsaClient client = new BalsaClient(config, pump, System::nanoTime);
        private final List<CompletableFuture<byte[]>> futures = new ArrayList<>();
        private final List<Integer> order = new ArrayList<>();

        @AfterEach
        void close() {
            pump.close();
            pump.step();
        }

        @Test
        void shouldCompleteFuturesInOrderWhenAnAnswerIsLostAndItsCommandRepeated() {
            leader.mute = true;
            submit(1);
            cluster.runUntil(pump::step, () -> cluster.applied.size() == 1);
            leader.mute = false;
            submit(1);
            cluster.runUntil(pump::step, () -> cluster.applied.size() == 2);

            cluster.elect(0);
            cluster.step();
            cluster.elect(1);
            cluster.runUntil(pump::step, () -> order.size() == 2);

            assertThat(order).containsExactly(0, 1);
            assertThat(futures).allMatch(future -> future.state() == Future.State.SUCCESS);
            assertThat(cluster.applied).hasSize(2);
        }

        @Test
        void shouldFailATooLongCommandAfterTheEarlierOnes() {
            leader.slow = true;
            submit(1);
            submit(64 << 20);
            submit(1);
            cluster.runUntil(pump::step, () -> !cluster.applied.isEmpty());

            leader.answerNow();
            cluster.runUntil(pump::step, () -> order.size() == 3);

            assertThat(order).containsExactly(0, 1, 2);
            assertThatThrownBy(futures.get(1)::join).hasCauseInstanceOf(CommandTooLargeException.class);
            assertThat(futures.get(2)).isCompleted();
        }

        @Test
        void shouldFailCommandsInTheirOrderWhenClosed() {
            leader.mute = true;
            IntStream.range(0, 100).forEach(_ -> submit(1));
            cluster.runUntil(pump::step, () -> cluster.applied.size() == 100);
            submit(1);
            // A call during the close must not fail the queued command before its turn.
            final CompletableFuture<?> unused =
                    futures.getFirst().exceptionallyCompose(_ -> client.commandAsync(new byte[1]));

            close();

            assertThat(order).isSorted().hasSize(101);
        }

        @Test
        void shouldNotRepeatACommandInANewSessionWhenALaterOneHasItsResult() {
            leader.mute = true;
            submit(1);
            submit(1);
            cluster.runUntil(pump::step, () -> cluster.applied.size() == 2);
            leader.mute = false;

            answer(2, ResponseStatus.DISK_FULL, "");
            answer(1, ResponseStatus.SESSION_UNKNOWN, "");
            cluster.runUntil(pump::step, () -> order.size() == 2);

            assertThat(order).containsExactly(0, 1);
            assertThatThrownBy(futures.getFirst()::join).hasMessageContaining("it was not applied");
        }

        private void submit(final int length) {
            final int number = futures.size();
            futures.add(client.commandAsync(new byte[length]).whenComplete((_, _) -> order.add(number)));
        }
    }

    @Test
    void shouldEndEarlierCommandsFirstWhenTheGroupIsGone() {
        try (FakeHosts hosts = new FakeHosts()) {
            final BalsaClient client = hosts.client.group(7);
            hosts.place(7, 1, 1).decision = SessionGuard.Decision.LATER;
            final CompletableFuture<byte[]> sent = client.commandAsync(new byte[1]);
            hosts.runFor(Duration.ofSeconds(1));
            hosts.place(7, 0);
            hosts.runFor(Duration.ofMillis(100));

            final CompletableFuture<Boolean> isInOrder =
                    client.commandAsync(new byte[1]).handle((_, _) -> sent.isDone());

            assertThat(hosts.await(isInOrder)).isTrue();
            assertThatThrownBy(sent::join).hasCauseInstanceOf(IndeterminateOutcomeException.class);
        }
    }

    private record ThrowsAtFirst(Replies replies) implements ReplyHandler {
        @Override
        public void onCommandReply(
                final long sequence,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            replies.onCommandReply(sequence, status, buffer, offset, length);
            if (sequence == 1) {
                throw new IllegalStateException("planted");
            }
        }

        @Override
        public void onQueryReply(
                final long sequence,
                final ResponseStatus status,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            replies.onQueryReply(sequence, status, buffer, offset, length);
        }
    }
}
