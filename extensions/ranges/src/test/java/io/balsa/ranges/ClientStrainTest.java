package io.balsa.ranges;

import static io.balsa.ranges.Texts.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.IndeterminateOutcomeException;
import io.balsa.client.NoLeaderException;
import io.balsa.ranges.client.ConnectedGroups;
import io.balsa.ranges.client.Futures;
import io.balsa.ranges.client.Groups;
import io.balsa.ranges.client.StoreClient;
import io.balsa.ranges.protocol.Route;
import io.balsa.rig.Background;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A client with too many calls, careless callers, or a store that fails. The host is real, and the test moves the client's time. */
@Slow
class ClientStrainTest {
    private static final int PLACES = 512;

    private static LocalStore hosts;
    private static RangeStore other;

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.ranges");

    private final Steered groups = new Steered();
    private final StoreClient client = new StoreClient(groups, groups.real::mayBlock);

    @BeforeAll
    static void start(@TempDir final Path folder) throws IOException {
        hosts = new LocalStore(folder, 1, new RangeSettings(16 << 20, 32 << 20, 1_000_000, 30_000));
        other = hosts.open();
        put("first", 1);
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(other, hosts);
    }

    @AfterEach
    void close() {
        groups.real.close();
    }

    private static void put(final String key, final int length) {
        other.run(tx -> {
            tx.put(bytes(key), new byte[length]);
            return null;
        });
    }

    private List<CompletableFuture<Object>> startCalls(
            final int count, final Function<Transaction, CompletableFuture<Object>> function) {
        return Stream.generate(() -> client.runAsync(function)).limit(count).toList();
    }

    @Test
    void shouldRunOnlySomeOfManyCallsAtATime() {
        final CompletableFuture<Object> gate = new CompletableFuture<>();
        final AtomicInteger runs = new AtomicInteger();
        final List<CompletableFuture<Object>> calls = startCalls(3 * PLACES, tx -> {
            runs.incrementAndGet();
            return gate;
        });

        Spin.poll(() -> runs.get() >= PLACES);
        Spin.join(client.getAsync(bytes("first")));
        assertThat(runs).hasValue(PLACES);

        // The running calls may be waiting for the others.
        groups.endPauses();
        Spin.poll(() -> runs.get() >= 2 * PLACES);
        gate.complete("done");
        assertThat(calls).allMatch(call -> Spin.join(call).equals("done"));
    }

    @Test
    void shouldFailTheWaitingCallsWhenTheRegisterIsLost() {
        final CompletableFuture<Object> gate = new CompletableFuture<>();
        final AtomicInteger runs = new AtomicInteger();
        final CompletableFuture<Object> first = new CompletableFuture<>();
        final CompletableFuture<Object> ending = client.runAsync(tx -> first);
        startCalls(PLACES - 1, tx -> {
            runs.incrementAndGet();
            return gate;
        });
        Spin.poll(() -> runs.get() == PLACES - 1);
        groups.lostGroupId = Route.REGISTER_GROUP;
        final List<CompletableFuture<Object>> waiting = startCalls(20 * PLACES, tx -> gate);

        first.complete("done");
        Spin.join(ending);
        Spin.poll(() -> !groups.lost.isEmpty());
        final CompletableFuture<Object> patient = putWithinADay("waits in the queue");
        groups.nowNs.addAndGet(groups.timeoutNs());
        final CompletableFuture<Object> late = client.runAsync(tx -> CompletableFuture.completedFuture("late"));
        groups.timeOut();

        assertThat(waiting).allMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(List.of(patient, late)).noneMatch(CompletableFuture::isDone);
    }

    private CompletableFuture<Object> putWithinADay(final String key) {
        return client.runAsync(
                CallLimits.within(Duration.ofDays(1)),
                Futures::done,
                tx -> tx.getAsync(bytes(key)).thenApply(before -> {
                    tx.put(bytes(key), bytes(before == null ? "once" : "twice"));
                    return "done";
                }));
    }

    /** A group is lost from one of the call's requests on, for ten request timeouts. */
    @ParameterizedTest
    @CsvSource({"0, false", "1, false", "0, true", "1, true"})
    void shouldTryUntilItsOwnTimeout(final int groupId, final boolean isInCommit) {
        final String key = "patient " + groupId + isInCommit;
        groups.lostGroupId = isInCommit ? -1 : groupId;
        groups.beforeCommand = () -> groups.lostGroupId = groupId;
        final CompletableFuture<Object> call = putWithinADay(key);
        outlast(10);

        assertThat(Spin.join(call)).isEqualTo("done");
        assertThat(other.get(bytes(key))).isEqualTo(bytes("once"));
    }

    private void outlast(final int timeouts) {
        for (int i = 0; i < timeouts; i++) {
            Spin.poll(() -> !groups.lost.isEmpty());
            groups.nowNs.addAndGet(groups.timeoutNs());
            if (i == timeouts - 1) {
                groups.beforeCommand = () -> {};
                groups.lostGroupId = -1;
            }
            groups.timeOut();
        }
    }

    @Test
    void shouldAskForAnUnknownOutcomeUntilItsOwnTimeout() {
        groups.lostError = new IndeterminateOutcomeException("lost");
        groups.beforeCommand = () -> groups.lostGroupId = Route.REGISTER_GROUP;
        final CompletableFuture<Object> call = putWithinADay("unknown");
        outlast(8);

        assertThat(Spin.join(call)).isEqualTo("done");
    }

    @Test
    void shouldNotGiveACallTheErrorOfAnEarlierQuery() {
        groups.lostGroupId = Route.REGISTER_GROUP;
        final CompletableFuture<Object> first = client.runAsync(tx -> CompletableFuture.completedFuture("first"));
        final CompletableFuture<Object> second = client.runAsync(tx -> CompletableFuture.completedFuture("second"));
        outlast(1);

        assertThat(first).isCompletedExceptionally();
        assertThat(Spin.join(second)).isEqualTo("second");
    }

    @Test
    void shouldCommitWhenTheCallerOnlyStopsWaiting() {
        final List<Consumer<CompletableFuture<Object>>> ways =
                List.of(call -> call.complete("accepted"), call -> call.completeExceptionally(new TimeoutException()));
        for (final Consumer<CompletableFuture<Object>> way : ways) {
            final byte[] key = bytes("impatient " + ways.indexOf(way));
            final CompletableFuture<Object> gate = new CompletableFuture<>();
            final CompletableFuture<Object> call = client.runAsync(tx -> {
                tx.put(key, key);
                return gate;
            });
            way.accept(call);
            assertThat(call.cancel(true)).isFalse();
            gate.complete("done");

            Spin.poll(() -> other.get(key) != null);
        }
    }

    @Test
    void shouldLogWhatNoCallerSees() {
        final Transaction committed = client.run(tx -> {
            tx.put(bytes("in time"), bytes("x"));
            return tx;
        });
        assertThatThrownBy(() -> committed.put(bytes("late"), bytes("x"))).isInstanceOf(IllegalStateException.class);
        final CompletableFuture<Object> gate = new CompletableFuture<>();
        client.runAsync(tx -> gate).complete("accepted");
        gate.completeExceptionally(new IllegalArgumentException("unseen"));

        Spin.poll(() -> log.linesWith("may have committed without it").size() == 1);
        Spin.poll(() -> log.linesWith("unseen").size() == 1);
    }

    /** Starts calls that all lose on a key. When this returns, one is in its second run, and the others wait for it. */
    private List<CompletableFuture<Object>> queueUp(
            final String key, final int count, final CompletableFuture<Object> secondRun) {
        final CompletableFuture<Object> firstRun = new CompletableFuture<>();
        final AtomicInteger runs = new AtomicInteger();
        final List<CompletableFuture<Object>> calls = startCalls(
                count,
                tx -> tx.getAsync(bytes(key)).thenCompose(value -> {
                    tx.put(bytes(key), bytes("x"));
                    return runs.incrementAndGet() <= count ? firstRun : secondRun;
                }));
        Spin.poll(() -> runs.get() == count);
        put(key, 1);
        firstRun.complete("lost");
        Spin.poll(() -> runs.get() > count && groups.unanswered.get() == 0);
        return calls;
    }

    @ParameterizedTest
    @ValueSource(ints = {Route.REGISTER_GROUP, Route.FIRST_GROUP})
    void shouldNotLetTheCallsOnAHotKeyTimeOutOneAfterTheOther(final int lostGroupId) {
        final CompletableFuture<Object> secondRun = new CompletableFuture<>();
        final List<CompletableFuture<Object>> calls = queueUp("a" + lostGroupId, 20, secondRun);
        groups.lostGroupId = lostGroupId;

        secondRun.complete("too late");
        int timeouts = 0;
        while (!calls.stream().allMatch(CompletableFuture::isDone)) {
            Spin.poll(() -> groups.unanswered.get() == 0);
            timeouts += groups.timeOut() ? 1 : 0;
        }

        assertThat(timeouts).isLessThan(5);
        assertThat(calls).allMatch(CompletableFuture::isCompletedExceptionally);
    }

    @Test
    void shouldNotFailOtherCallsBecauseOneThreadIsInterrupted() {
        final CompletableFuture<Object> secondRun = new CompletableFuture<>();
        final List<CompletableFuture<Object>> calls = queueUp("b", 3, secondRun);

        // The thread that ends a call starts the next one in its queue.
        Thread.currentThread().interrupt();
        secondRun.completeExceptionally(new IllegalStateException("gives up"));
        assertThatThrownBy(() -> other.get(bytes("b"))).hasMessageContaining("interrupted");
        assertThat(Thread.interrupted()).isTrue();

        assertThat(calls)
                .allSatisfy(call -> assertThatThrownBy(() -> Spin.join(call)).hasRootCauseMessage("gives up"));
    }

    @Test
    void shouldRefuseAScanThatIsTooLongForATransactionInEachRun() {
        IntStream.range(0, 30).forEach(i -> put("c" + i, 128 << 10));
        groups.queryNs = TimeUnit.MILLISECONDS.toNanos(200);
        final AtomicInteger runs = new AtomicInteger();

        assertThatThrownBy(() -> client.run(tx -> {
                    runs.incrementAndGet();
                    tx.put(
                            bytes("count"),
                            bytes(tx.scan(bytes("c"), bytes("d"), 99).size()));
                    return null;
                }))
                .isInstanceOf(LimitExceededException.class)
                .hasMessageContaining("takes too long");
        assertThat(runs).hasValue(3);
    }

    /** The range has not seen these deleted keys in a scan, as after an election. Each run gets further than the last one. */
    @Test
    void shouldNotBlameAShortFunctionForTheDeletedKeysBeforeAQueue() {
        final int batch = 20_000;
        try (Snapshot backup = other.snapshot()) {
            for (int i = 0; i < 5; i++) {
                final int number = i;
                final List<byte[]> keys = IntStream.range(0, batch)
                        .mapToObj(item -> Keys.of("queue", number, item))
                        .toList();
                other.run(tx -> {
                    keys.forEach(key -> tx.put(key, new byte[0]));
                    return null;
                });
                other.run(tx -> {
                    keys.forEach(tx::delete);
                    return null;
                });
            }
            groups.queryNs = TimeUnit.MILLISECONDS.toNanos(900);

            final Function<KeyReader, List<?>> head = reader -> reader.scan(Keys.of("queue"), Keys.endOf("queue"), 1);
            final List<?> found = client.run(head::apply);

            assertThat(found).isEqualTo(head.apply(backup));
        }
    }

    @Test
    void shouldRunAShortFunctionAgainAfterAPause() {
        final AtomicInteger runs = new AtomicInteger();

        client.run(tx -> {
            groups.nowNs.addAndGet(runs.incrementAndGet() <= 2 ? TimeUnit.SECONDS.toNanos(6) : 0);
            tx.put(bytes("paused"), bytes("x"));
            return null;
        });

        assertThat(runs).hasValue(3);
    }

    @Test
    void shouldFailAFunctionWhoseWorkNeverEnds() {
        final CompletableFuture<Object> call = client.runAsync(tx -> {
            tx.put(bytes("half"), bytes("x"));
            Futures.ignore(tx.getAsync(bytes("first")).thenCompose(value -> {
                // Time that passes during a read is blamed on the store.
                groups.nowNs.addAndGet(TimeUnit.SECONDS.toNanos(6));
                return new CompletableFuture<>();
            }));
            return CompletableFuture.completedFuture(null);
        });

        // The attempt may set its alarm only after that jump.
        Spin.poll(() -> groups.nowNs.addAndGet(TimeUnit.MILLISECONDS.toNanos(20)) > 0 && call.isDone());

        assertThatThrownBy(() -> Spin.join(call))
                .hasCauseInstanceOf(LimitExceededException.class)
                .hasMessageContaining("A future that the function has returned or started is not complete");
        assertThat(other.get(bytes("half"))).isNull();
    }

    @Test
    void shouldEndACallAtItsTimeoutWhileARangeIsLost() {
        groups.lostGroupId = Route.FIRST_GROUP;
        final CompletableFuture<Boolean> begun = new CompletableFuture<>();
        final CompletableFuture<Void> call =
                Background.run(() -> client.run(CallLimits.within(Duration.ofSeconds(1)), Futures::done, tx -> {
                    begun.complete(true);
                    return tx.get(bytes("first"));
                }));
        // The lost request may be that of an earlier transaction, and the timeout begins only with the call.
        Spin.poll(() -> begun.isDone() && !groups.lost.isEmpty());

        groups.nowNs.addAndGet(TimeUnit.SECONDS.toNanos(1));

        assertThatThrownBy(() -> Spin.join(call)).hasMessageContaining("timeoutMs=1000; nothing was written");
    }

    @Test
    void shouldFailTheFurtherReadsOfAFunctionThatHasPassedItsTimeout() {
        assertThatThrownBy(() -> client.run(CallLimits.within(Duration.ofMillis(1)), Futures::done, tx -> {
                    groups.nowNs.addAndGet(TimeUnit.SECONDS.toNanos(1));
                    Spin.poll(() -> tx.get(bytes("first")) == null);
                    return null;
                }))
                .hasMessageContaining("passed its timeout");
    }

    @Test
    void shouldNotCommitTheFirstHalfOfAFunctionWhoseSecondHalfComesDuringThePrepare() {
        final CompletableFuture<Transaction> kept = new CompletableFuture<>();
        groups.beforeCommand = () -> Futures.ignore(kept.thenAccept(tx -> tx.put(bytes("second half"), bytes("x"))));

        assertThatThrownBy(() -> client.run(tx -> {
                    tx.put(bytes("first half"), bytes("x"));
                    return kept.complete(tx);
                }))
                .hasMessageContaining("return the future of each step");
        assertThat(other.get(bytes("first half"))).isNull();
    }

    @Test
    void shouldRefuseToWaitOnTheThreadOfTheClient() {
        try (RangeStore store = hosts.open()) {
            final List<Function<Transaction, CompletableFuture<?>>> waits = List.of(
                    tx -> tx.getAsync(bytes("d")).thenApply(value -> 1),
                    tx -> tx.scanAsync(bytes("d"), null, 1),
                    tx -> store.getAsync(bytes("d")),
                    tx -> store.runAsync(inner -> inner.getAsync(bytes("d"))));
            for (final Function<Transaction, CompletableFuture<?>> wait : waits) {
                // The first answer may come before the callback is chained to it.
                final Function<Transaction, CompletableFuture<Object>> careless = tx -> tx.getAsync(bytes("e"))
                        .thenApply(value -> wait.apply(tx).join());
                assertThatThrownBy(() -> {
                            for (int i = 0; i < 100; i++) {
                                Spin.join(store.runAsync(careless));
                            }
                        })
                        .hasMessageContaining("a blocking call is not allowed");
            }
            assertThat(store.get(bytes("first"))).isNotNull();
        }
    }

    @Test
    void shouldStopToRenewASnapshotThatNoCodeCanClose() {
        Spin.join(client.snapshotAsync());

        Spin.poll(() -> {
            System.gc();
            groups.endPauses();
            return groups.unanswered.get() == 0 && groups.pauses.isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\0", "\1\1another service"})
    void shouldSayThatAClusterIsNoRangeStore(final String answer) {
        groups.lostGroupId = Route.REGISTER_GROUP;
        final CompletableFuture<byte[]> get = client.getAsync(bytes("first"));

        groups.lost.remove().complete(bytes(answer));

        assertThatThrownBy(() -> Spin.join(get))
                .hasCauseInstanceOf(ClientException.class)
                .hasMessageContaining("no range store");
    }

    /** Real groups, of which one may be lost. Pauses and timeouts end when the test says so. */
    private static final class Steered implements Groups {
        final ConnectedGroups real = new ConnectedGroups(ClientConfig.of(hosts.addresses()));
        final Queue<CompletableFuture<Void>> pauses = new ConcurrentLinkedQueue<>();
        final AtomicInteger unanswered = new AtomicInteger();
        final Queue<CompletableFuture<byte[]>> lost = new ConcurrentLinkedQueue<>();
        volatile int lostGroupId = -1;
        volatile RuntimeException lostError = new NoLeaderException("lost");
        volatile long queryNs;
        volatile Runnable beforeCommand = () -> {};

        private final AtomicLong nowNs = new AtomicLong();

        void endPauses() {
            List.copyOf(pauses).forEach(pause -> pauses.remove().complete(null));
        }

        /** Fails the requests to the lost group. Returns whether there were any. */
        boolean timeOut() {
            final List<CompletableFuture<byte[]>> due = List.copyOf(lost);
            due.forEach(request -> lost.remove().completeExceptionally(lostError));
            return !due.isEmpty();
        }

        private CompletableFuture<byte[]> send(
                final int groupId, final Function<Integer, CompletableFuture<byte[]>> request) {
            final CompletableFuture<byte[]> answer = new CompletableFuture<>();
            if (groupId == lostGroupId) {
                lost.add(answer);
                return answer;
            }
            unanswered.incrementAndGet();
            Futures.ignore(request.apply(groupId)
                    .handle((bytes, error) ->
                            error == null ? answer.complete(bytes) : answer.completeExceptionally(error))
                    .thenRun(unanswered::decrementAndGet));
            return answer;
        }

        @Override
        public CompletableFuture<byte[]> command(final int groupId, final byte[] command) {
            beforeCommand.run();
            return send(groupId, id -> real.command(id, command));
        }

        @Override
        public CompletableFuture<byte[]> query(final int groupId, final byte[] query) {
            nowNs.addAndGet(queryNs);
            return send(groupId, id -> real.query(id, query));
        }

        @Override
        public void forget(final int groupId) {
            real.forget(groupId);
        }

        /** Short pauses only spread the attempts, and pass by themselves. */
        @Override
        public CompletableFuture<Void> pause(final long durationNs) {
            if (durationNs < TimeUnit.SECONDS.toNanos(1)) {
                return real.pause(durationNs);
            }
            final CompletableFuture<Void> pause = new CompletableFuture<>();
            pauses.add(pause);
            return pause;
        }

        @Override
        public long timeoutNs() {
            return real.timeoutNs();
        }

        @Override
        public long nanoTime() {
            return nowNs.get();
        }

        @Override
        public long random() {
            return real.random();
        }
    }
}
