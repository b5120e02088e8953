package io.balsa.client;

import static io.balsa.client.FakeCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.balsa.testing.Spin;
import java.nio.channels.spi.SelectorProvider;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.NanoClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Lets blocking calls time out. No machine is slow enough to reach the timeout, so the test advances the client's clock. */
class RequestTimeoutTest {
    private final FakeCluster cluster = new FakeCluster(3);
    private final ClientConfig config = ClientConfig.builder()
            .members(cluster.members())
            .clusterId(FakeCluster.CLUSTER_ID)
            .pingInterval(Duration.ofMillis(1))
            .connectTimeout(Duration.ofDays(1))
            .silenceTimeout(Duration.ofDays(1))
            .requestTimeout(Spin.LIMIT)
            .build();
    private final AtomicLong skippedNs = new AtomicLong();
    private final NanoClock clock = () -> System.nanoTime() + skippedNs.get();
    private final RequestPump pump = new RequestPump(config, false, clock, SelectorProvider.provider());
    private final BalsaClient client = new BalsaClient(config, pump, clock);

    @AfterEach
    void close() {
        pump.close();
        pump.step();
        cluster.close();
    }

    @Test
    void shouldReportAnUnknownOutcomeWhenNoAnswerComesInTime() {
        awaitSession();
        cluster.node(1).mute = true;
        final CompletableFuture<Throwable> command = failureOf(() -> client.command(bytes("a")));
        runUntil(() -> cluster.applied.size() == 1);

        assertThat(afterTheTimeout(command))
                .isInstanceOf(IndeterminateOutcomeException.class)
                .hasMessageContainingAll("may or may not have been applied", "timeoutMs=" + Spin.LIMIT.toMillis());
        assertThat(afterTheTimeout(failureOf(() -> client.query(bytes("q"))))).isInstanceOf(NoLeaderException.class);
    }

    @Test
    void shouldReportThatThereIsNoLeaderWhenNoneIsFoundInTime() {
        awaitSession();
        loseLeader();

        assertThat(afterTheTimeout(failureOf(() -> client.command(bytes("a")))))
                .isInstanceOf(NoLeaderException.class)
                .hasMessageContaining(cluster.members().replace(",", ", "));
        assertThat(cluster.applied).isEmpty();
    }

    @Test
    void shouldStillWorkAfterRequestsTimedOutWithoutALeader() {
        loseLeader();
        assertThat(afterTheTimeout(failureOf(() -> client.command(bytes("a")))))
                .isInstanceOf(NoLeaderException.class)
                .hasMessageContainingAll("timeoutMs=" + Spin.LIMIT.toMillis(), "is not the leader");

        cluster.elect(2);
        final CompletableFuture<byte[]> answer = client.commandAsync(bytes("b"));
        runUntil(answer::isDone);

        assertThat(Spin.join(answer)).isEqualTo(bytes("applied b"));
        assertThat(cluster.applied).containsExactly("b");
    }

    private void awaitSession() {
        runUntil(client.queryAsync(bytes("q"))::isDone);
    }

    /** The client asks the second node only after the first one has refused. */
    private void loseLeader() {
        cluster.elect(0);
        runUntil(() -> cluster.node(2).gateway().counters().accepted() > 0);
    }

    /** Starts a call on another thread, and returns when it waits for its answer. */
    private static CompletableFuture<Throwable> failureOf(final Runnable call) {
        final CompletableFuture<Throwable> failure = new CompletableFuture<>();
        final Thread caller = new Thread(() -> failure.complete(catchThrowable(call::run)));
        caller.setDaemon(true);
        caller.start();
        Spin.until(() -> caller.getState() == Thread.State.WAITING || failure.isDone());
        return failure;
    }

    private Throwable afterTheTimeout(final CompletableFuture<Throwable> failure) {
        pump.step();
        skippedNs.addAndGet(Spin.LIMIT.toNanos());
        runUntil(failure::isDone);
        return Spin.join(failure);
    }

    private void runUntil(final BooleanSupplier condition) {
        cluster.runUntil(pump::step, condition);
    }
}
