package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.request.FutureRequest;
import java.nio.channels.spi.SelectorProvider;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the work of a client's thread on the thread of the test. */
class RequestPumpTest {
    private final FakeCluster cluster = new FakeCluster(1);
    private final ClientConfig config = ClientConfig.builder()
            .members(cluster.members())
            .pingInterval(Duration.ofMillis(1))
            .build();
    private volatile long skippedNs;
    private final NanoClock clock = () -> System.nanoTime() - skippedNs;
    private final RequestPump pump = new RequestPump(config, false, clock, SelectorProvider.provider());
    private final BalsaClient client = new BalsaClient(config, pump, clock);

    @AfterEach
    void close() {
        pump.close();
        pump.step();
        cluster.close();
    }

    /** No heap has room for the longest possible array. */
    @Test
    void shouldServeOtherCallersWhenTheHeapHasNoRoomForAResponse() {
        cluster.node(1).mute = true;
        final CompletableFuture<byte[]> large = client.commandAsync(FakeCluster.bytes("a"));
        final CompletableFuture<byte[]> small = client.commandAsync(FakeCluster.bytes("b"));
        runUntil(() -> cluster.applied.size() == 2);

        final long startNs = System.nanoTime();
        pump.onCommandReply(1, ResponseStatus.OK, new UnsafeBuffer(new byte[0]), 0, Integer.MAX_VALUE);
        // The JVM may have dumped its heap, which can take longer than a request's timeout.
        skippedNs = System.nanoTime() - startNs;
        pump.onCommandReply(2, ResponseStatus.OK, new UnsafeBuffer(FakeCluster.bytes("applied b")), 0, 9);
        cluster.node(1).mute = false;
        final CompletableFuture<byte[]> later = client.queryAsync(FakeCluster.bytes("c"));
        runUntil(later::isDone);

        assertThatThrownBy(large::join).hasCauseInstanceOf(ResponseLostException.class);
        assertThat(small.join()).isEqualTo(FakeCluster.bytes("applied b"));
        assertThat(later).isCompleted();
    }

    @Test
    void shouldNoticeThatTheLeaderHasRoomAgainWhenRejectedCallersRetryAtOnce() {
        cluster.node(1).roomBytes = 0;
        final CompletableFuture<byte[]> answer = askUntilAnswered();
        runUntil(() -> cluster.node(1).refusedForSpace > 1);
        assertThat(answer).isNotDone();

        cluster.node(1).roomBytes = Integer.MAX_VALUE;
        runUntil(answer::isDone);

        assertThat(answer.join()).isEqualTo(FakeCluster.bytes("applied a"));
    }

    /** A session of the second node accepts one command at a time. So the other commands still wait when this session is lost, too. */
    @Test
    void shouldKeepTheOrderWhenTwoSessionsAreLostInARow() {
        runUntil(() -> cluster.sessions.size() == 1);
        cluster.replace(1, cluster.config(1).sessionWindow(1).build());
        cluster.sessions.clear();
        runUntil(() -> cluster.node(1).gateway().counters().accepted() == 1);
        final List<CompletableFuture<byte[]>> answers = Stream.of("a", "b", "c")
                .map(command -> client.commandAsync(FakeCluster.bytes(command)))
                .toList();

        runUntil(() -> cluster.node(1).received.size() == 3 && cluster.sessions.size() == 1);
        cluster.sessions.clear();
        runUntil(answers.get(2)::isDone);

        assertThat(cluster.applied).containsExactly("a", "b", "c");
    }

    /** Each answer takes more than half a timeout, and only one command is sent at a time. */
    @Test
    void shouldKeepQueuedAndWaitingCallsWhileEarlierOnesAreAnswered() throws Exception {
        final Duration timeout = Duration.ofMinutes(10);
        final ClientConfig small = ClientConfig.builder()
                .members(cluster.members())
                .maxOutstanding(1)
                .pingInterval(Duration.ofMillis(1))
                .silenceTimeout(Duration.ofDays(1))
                .defaultTimeout(timeout)
                .build();
        final RequestPump smallPump = new RequestPump(small, false, clock, SelectorProvider.provider());
        final BalsaClient smallClient = new BalsaClient(small, smallPump, clock);
        try {
            final List<FutureRequest> requests = Stream.of("a", "b", "c", "d")
                    .map(text -> new FutureRequest(null, FakeCluster.bytes(text), clock.nanoTime() + timeout.toNanos()))
                    .toList();
            requests.forEach(smallPump::submitAtOnce);
            final WaitingCaller<CompletableFuture<byte[]>> waiting =
                    WaitingCaller.start(() -> smallClient.commandAsync(FakeCluster.bytes("e")));
            cluster.node(1).slow = true;
            for (int count = 1; count <= requests.size() + 1; count++) {
                final int applied = count;
                cluster.runUntil(smallPump::step, () -> cluster.applied.size() == applied);
                skippedNs = -count * timeout.toNanos() * 2 / 3;
                cluster.node(1).answerNow();
                cluster.node(1).slow = true;
            }
            cluster.runUntil(smallPump::step, waiting.result()::isDone);

            assertThat(requests).allMatch(request -> request.future().join().length > 0);
            assertThat(waiting.result().join()).isEqualTo(FakeCluster.bytes("applied e"));
        } finally {
            smallPump.close();
            smallPump.step();
        }
    }

    @Test
    void shouldEndAWaitingCallAtItsDeadlineWhenACallbackRetries() throws Exception {
        final long timeoutNs = Duration.ofMinutes(1).toNanos();
        final AtomicLong nowNs = new AtomicLong();
        final ClientConfig small = ClientConfig.builder()
                .members(cluster.members())
                .maxOutstanding(2)
                .requestTimeout(Duration.ofNanos(timeoutNs))
                .build();
        final RequestPump smallPump = new RequestPump(small, false, nowNs::get, SelectorProvider.provider());
        final BalsaClient smallClient = new BalsaClient(small, smallPump, nowNs::get);
        final FutureRequest retry = new FutureRequest(null, FakeCluster.bytes("a"), 2 * timeoutNs);
        try {
            // The cluster is never stepped, so the client finds no leader.
            final CompletableFuture<byte[]> first = smallClient
                    .commandAsync(FakeCluster.bytes("a"))
                    .whenComplete((response, failure) -> smallPump.submitAtOnce(retry));
            final CompletableFuture<byte[]> second = smallClient.commandAsync(FakeCluster.bytes("b"));
            nowNs.set(1);
            final WaitingCaller<CompletableFuture<byte[]>> waiting =
                    WaitingCaller.start(() -> smallClient.commandAsync(FakeCluster.bytes("c")));
            nowNs.set(timeoutNs);
            smallPump.step();
            assertThat(List.of(first, second)).allMatch(CompletableFuture::isCompletedExceptionally);
            final CompletableFuture<byte[]> third = waiting.result();
            assertThat(third).isNotDone();

            nowNs.set(1 + timeoutNs);
            smallPump.step();

            assertThat(third).isCompletedExceptionally();
            assertThat(retry.future()).isNotDone();
        } finally {
            smallPump.close();
            smallPump.step();
        }
    }

    @Test
    void shouldFailEveryRequestWhenTheHeapIsFullWhileTheClientEnds() {
        final CompletableFuture<byte[]> first = new FutureThatFindsNoRoom();
        pump.submitAtOnce(new FutureRequest(null, new byte[0], Long.MAX_VALUE, first));
        final CompletableFuture<byte[]> second = client.commandAsync(FakeCluster.bytes("a"));
        pump.close();

        pump.run();

        assertThat(first).isCompletedExceptionally();
        assertThat(second).isCompletedExceptionally();
    }

    @Test
    void shouldNameTheErrorWhenTheHeapIsTooFullToReportItAtOnce() {
        for (int i = 0; i < 3; i++) {
            pump.submitAtOnce(new FutureRequest(null, new byte[0], Long.MAX_VALUE, new FutureThatFindsNoRoom()));
        }
        pump.close();

        pump.run();

        assertThatThrownBy(() -> client.commandAsync(FakeCluster.bytes("a")).getNow(null))
                .hasRootCauseInstanceOf(OutOfMemoryError.class);
    }

    /** Otherwise, its selector would stay open. */
    @Test
    void shouldCloseTheClientWhenTheSystemHasNoThreadForIt() {
        final Thread refused = new Thread(pump) {
            @Override
            public void start() {
                throw new OutOfMemoryError("planted");
            }
        };

        assertThatThrownBy(() -> BalsaClient.start(refused, pump)).isInstanceOf(OutOfMemoryError.class);

        assertThat(client.commandAsync(FakeCluster.bytes("a"))).isCompletedExceptionally();
    }

    private CompletableFuture<byte[]> askUntilAnswered() {
        return client.commandAsync(FakeCluster.bytes("a")).exceptionallyCompose(refusal -> askUntilAnswered());
    }

    private void runUntil(final BooleanSupplier condition) {
        cluster.runUntil(pump::step, condition);
    }

    /** Throws an OutOfMemoryError once, like a full heap. */
    private static final class FutureThatFindsNoRoom extends CompletableFuture<byte[]> {
        private boolean hasThrown;

        @Override
        public boolean completeExceptionally(final Throwable reason) {
            if (!hasThrown) {
                hasThrown = true;
                throw new OutOfMemoryError("planted");
            }
            return super.completeExceptionally(reason);
        }
    }
}
