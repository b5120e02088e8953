package io.balsa.ranges;

import static io.balsa.ranges.Texts.bytes;
import static io.balsa.ranges.Texts.number;
import static io.balsa.ranges.Texts.text;
import static io.balsa.ranges.Texts.texts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.GroupClient;
import io.balsa.client.RequestRejectedException;
import io.balsa.ranges.client.Futures;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules of a transaction, as a caller sees them. All tests share one host, and each has its own keys. */
class RangeStoreTest {
    private static LocalStore hosts;
    private static RangeStore store;
    private static RangeStore other;

    @BeforeAll
    static void start(@TempDir final Path folder) throws IOException {
        hosts = new LocalStore(folder, 1, new RangeSettings(16 << 20, 32 << 20, 1_000_000, 30_000));
        store = hosts.open();
        other = hosts.open();
        LocalStore.awaitFormatTwo(store);
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(store, other, hosts);
    }

    private static void put(final RangeStore client, final String key, final Object value) {
        client.run(tx -> {
            tx.put(bytes(key), bytes(value));
            return null;
        });
    }

    @Test
    void shouldNameTheWaitsOfItsClient() {
        assertThat(store.metrics())
                .anyMatch(metric -> metric.name().equals("balsa_client_wait_deferred_seconds_total"));
    }

    /** Runs a transaction whose first run is overtaken by another client's write. Returns the number of its runs. */
    private static int runsWhenOvertaken(final Consumer<Transaction> read, final String overtakenKey) {
        final AtomicInteger runs = new AtomicInteger();
        store.run(tx -> {
            read.accept(tx);
            if (runs.incrementAndGet() == 1) {
                put(other, overtakenKey, "new");
            }
            tx.put(bytes("elsewhere"), bytes("x"));
            return null;
        });
        return runs.get();
    }

    @Test
    void shouldSeeOwnWritesInScansOfBothDirections() {
        List.of("a1", "a2", "a3", "a4").forEach(key -> put(store, key, "old"));

        store.run(tx -> {
            tx.delete(bytes("a1"));
            tx.delete(bytes("a4"));
            tx.put(bytes("a25"), bytes("new"));
            assertThat(tx.get(bytes("a1"))).isNull();
            assertThat(texts(tx.scan(bytes("a"), bytes("b"), 2))).containsExactly("a2=old", "a25=new");
            assertThat(texts(tx.scanBackward(bytes("a"), bytes("b"), 2))).containsExactly("a3=old", "a25=new");
            return null;
        });

        assertThat(texts(other.run(tx -> tx.scan(bytes("a"), bytes("b"), 9))))
                .containsExactly("a2=old", "a25=new", "a3=old");
        assertThat(other.get(bytes("a4"))).isNull();
    }

    @Test
    void shouldRunAgainOnlyWhenWhatItReadHasChanged() {
        put(store, "b5", "old");

        assertThat(runsWhenOvertaken(tx -> tx.get(bytes("b1")), "b1"))
                .as("write skew")
                .isEqualTo(2);
        assertThat(runsWhenOvertaken(tx -> tx.scan(bytes("b2"), bytes("b4"), 9), "b3"))
                .as("phantom")
                .isEqualTo(2);
        assertThat(runsWhenOvertaken(tx -> tx.scan(bytes("b5"), bytes("c"), 1), "b6"))
                .as("beyond the limit")
                .isOne();
        assertThat(runsWhenOvertaken(tx -> {}, "elsewhere")).as("nothing read").isOne();
    }

    @Test
    void shouldWriteNothingWhenTheFunctionThrows() {
        final IllegalStateException thrown = new IllegalStateException("no funds");

        assertThatThrownBy(() -> store.run(tx -> {
                    tx.put(bytes("c"), bytes("x"));
                    throw thrown;
                }))
                .isSameAs(thrown);
        assertThat(store.get(bytes("c"))).isNull();
    }

    @Test
    void shouldKeepASnapshotWhileOthersWrite() {
        put(store, "d1", "old");
        try (Snapshot snapshot = store.snapshot()) {
            put(other, "d1", "new");
            put(other, "d2", "new");

            assertThat(texts(snapshot.scanBackward(bytes("d"), bytes("e"), 9))).containsExactly("d1=old");
        }
    }

    @Slow
    @Test
    void shouldFinishAllTransactionsOnOneHotKey() {
        final List<CompletableFuture<Object>> calls = IntStream.range(0, 200)
                .mapToObj(i -> (i % 2 == 0 ? store : other)
                        .runAsync(tx -> tx.getAsync(bytes("hot")).thenApply(value -> {
                            tx.put(bytes("hot"), bytes(number(value) + 1));
                            return null;
                        })))
                .toList();

        calls.forEach(Spin::join);

        assertThat(text(store.get(bytes("hot")))).isEqualTo("200");
    }

    @Slow
    @Test
    @SuppressWarnings("FutureReturnValueIgnored") // The result of the function is a future.
    void shouldCheckAReadThatTheFunctionReturnsOpen() {
        final List<CompletableFuture<CompletableFuture<byte[]>>> swaps = IntStream.range(0, 60)
                .mapToObj(i -> (i % 2 == 0 ? store : other).runAsync(tx -> {
                    final CompletableFuture<byte[]> old = tx.getAsync(bytes("swap"));
                    tx.put(bytes("swap"), bytes(i));
                    return CompletableFuture.completedFuture(old);
                }))
                .toList();

        assertThat(swaps.stream().map(swap -> text(Spin.join(Spin.join(swap)))).toList())
                .doesNotHaveDuplicates();
    }

    @Test
    void shouldCommitAllOfTheWorkThatAFunctionLeavesOpenOrNone() {
        final Executor late = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS);
        final List<BiFunction<Transaction, Runnable, CompletableFuture<?>>> ways = List.of(
                (tx, rest) -> tx.getAsync(bytes("j")).thenRun(rest),
                (tx, rest) -> tx.getAsync(bytes("j")).thenRunAsync(rest, late),
                (tx, rest) -> tx.getAsync(bytes("j"))
                        .minimalCompletionStage()
                        .thenRunAsync(rest, late)
                        .toCompletableFuture(),
                (tx, rest) -> tx.withoutConflicts()
                        .getAsync(bytes("j"))
                        .thenCompose(any -> tx.getAsync(bytes("k")))
                        .thenRun(rest),
                (tx, rest) -> CompletableFuture.allOf(tx.getAsync(bytes("j")), tx.getAsync(bytes("k")))
                        .thenRun(rest));
        for (int i = 0; i < ways.size(); i++) {
            final int way = i;
            store.run(tx -> {
                tx.put(bytes("j1" + way), bytes("x"));
                Futures.ignore(ways.get(way).apply(tx, () -> tx.put(bytes("j2" + way), bytes("x"))));
                return null;
            });
            assertThat(other.get(bytes("j2" + way))).as("way " + way).isNotNull();
        }
    }

    @Test
    @SuppressWarnings("FutureReturnValueIgnored") // The functions are careless on purpose.
    void shouldWriteNothingWhenAStepFailsUnseen() {
        final Runnable fail = () -> {
            throw new IllegalStateException("the second half fails");
        };
        final Executor late = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS);
        final List<Function<Transaction, Object>> ways = List.of(
                tx -> tx.getAsync(bytes("j")).thenRunAsync(fail, late).isDone(),
                tx -> tx.getAsync(bytes("j")).thenRun(fail).hashCode()
                        + tx.scan(bytes("k"), bytes("l"), 1).size(),
                tx -> CompletableFuture.allOf().thenRun(fail));
        for (final Function<Transaction, Object> way : ways) {
            assertThatThrownBy(() -> store.run(tx -> {
                        tx.put(bytes("j3"), bytes("x"));
                        return way.apply(tx);
                    }))
                    .hasMessage("the second half fails");
        }
        assertThat(other.get(bytes("j3"))).isNull();

        store.run(tx -> {
            assertThatThrownBy(() -> Spin.join(tx.getAsync(bytes("j")).thenRun(fail)))
                    .hasRootCauseMessage("the second half fails");
            tx.getAsync(bytes("j")).thenApply(any -> "unused").cancel(false);
            return tx.getAsync(bytes("j"))
                    .thenCompose(any -> tx.getAsync(bytes("k")).thenRun(fail))
                    .exceptionally(handled -> null)
                    .thenRun(() -> tx.put(bytes("j3"), bytes("handled")));
        });
        assertThat(text(other.get(bytes("j3")))).isEqualTo("handled");
    }

    @Test
    void shouldWriteNothingWhenAStepWaitsForOtherWorkThatIsCancelled() {
        final CompletableFuture<byte[]> lookup = new CompletableFuture<>();
        lookup.cancel(false);

        assertThatThrownBy(() -> store.run(tx -> {
                    tx.put(bytes("j4"), bytes("x"));
                    Futures.ignore(tx.getAsync(bytes("j"))
                            .thenCompose(any -> lookup)
                            .thenAccept(value -> tx.put(bytes("j5"), value)));
                    return null;
                }))
                .isInstanceOf(CancellationException.class);
        assertThat(other.get(bytes("j4"))).isNull();
    }

    @Test
    void shouldCommitWhenTheFunctionHandlesAFailedStepOrCancelsOne() {
        store.run(tx -> {
            final CompletableFuture<Integer> length =
                    tx.getAsync(bytes("absent")).thenApply(value -> value.length);
            assertThatThrownBy(() -> Spin.join(length)).hasCauseInstanceOf(NullPointerException.class);
            final CompletableFuture<Object> unneeded =
                    tx.getAsync(bytes("j")).thenCompose(any -> new CompletableFuture<>());
            Futures.ignore(unneeded.thenApply(String::valueOf));
            assertThat(unneeded.cancel(false)).isTrue();
            tx.put(bytes("j6"), bytes("x"));
            return null;
        });

        assertThat(other.get(bytes("j6"))).isNotNull();
    }

    @Test
    void shouldFailAnOpenCallWhenItsClientCloses() {
        final CompletableFuture<Object> hasRun = new CompletableFuture<>();
        final CompletableFuture<Object> call;
        try (RangeStore closing = hosts.open()) {
            call = closing.runAsync(tx -> {
                hasRun.complete("");
                return new CompletableFuture<>();
            });
            Spin.join(hasRun);
        }

        assertThatThrownBy(() -> Spin.join(call)).hasMessageContaining("the store is closed");
    }

    @Test
    void shouldAddWithoutConflictsAndGiveEachCommitItsOwnVersion() {
        final AtomicInteger runs = new AtomicInteger();
        final List<CompletableFuture<Transaction>> calls = IntStream.rangeClosed(1, 400)
                .mapToObj(i -> (i % 2 == 0 ? store : other).runAsync(tx -> {
                    runs.incrementAndGet();
                    tx.add(bytes("sum"), i);
                    tx.put(bytes("sum of"), bytes(i));
                    return CompletableFuture.completedFuture(tx);
                }))
                .toList();

        final List<Long> versions =
                calls.stream().map(call -> Spin.join(call).commitVersion()).toList();

        assertThat(runs).hasValue(400);
        assertThat(versions).doesNotHaveDuplicates();
        assertThat(Transaction.numberOf(store.get(bytes("sum")))).isEqualTo(400 * 401 / 2);
        assertThat(number(store.get(bytes("sum of")))).isEqualTo(versions.indexOf(Collections.max(versions)) + 1);
        assertThatThrownBy(store.run(tx -> tx)::commitVersion).hasMessageContaining("has committed no write");
    }

    @Test
    void shouldRunEachOfManySmallClearsOnce() {
        final AtomicInteger runs = new AtomicInteger();
        final List<CompletableFuture<Integer>> calls = IntStream.range(0, 600)
                .mapToObj(user -> store.runAsync(tx -> {
                    tx.clear(Keys.of("user", user), Keys.endOf("user", user));
                    return CompletableFuture.completedFuture(runs.incrementAndGet());
                }))
                .toList();

        calls.forEach(Spin::join);

        assertThat(runs).hasValue(calls.size());
    }

    @Slow
    @Test
    void shouldClearARangeAtomicallyBesideASnapshot() {
        final int count = 10_000;
        store.run(tx -> {
            IntStream.range(0, count).forEach(i -> tx.put(Keys.of("m", i), bytes(i)));
            return null;
        });
        try (Snapshot before = store.snapshot()) {
            store.run(tx -> {
                tx.put(Keys.of("m", -1), bytes("gone"));
                tx.clear(Keys.of("m"), Keys.endOf("m"));
                tx.add(Keys.of("m", count - 1), 7);
                assertThat(tx.scan(Keys.of("m"), Keys.endOf("m"), 9)).hasSize(1);
                return null;
            });

            try (Snapshot after = other.snapshot()) {
                assertThat(after.stream(Keys.of("m"), Keys.endOf("m"))
                                .map(entry -> Transaction.numberOf(entry.getValue())))
                        .containsExactly(7L);
            }
            assertThat(before.stream(Keys.of("m"), Keys.endOf("m")).map(entry -> (int) number(entry.getValue())))
                    .containsExactlyElementsOf(IntStream.range(0, count).boxed().toList());
            assertThat(before.streamBackward(Keys.of("m"), Keys.endOf("m"))
                            .skip(200)
                            .findFirst())
                    .hasValueSatisfying(
                            entry -> assertThat(Keys.parts(entry.getKey())).containsExactly("m", count - 201L));
        }
    }

    @Test
    void shouldCommitAlthoughAReadWithoutConflictsHasChanged() {
        assertThat(runsWhenOvertaken(tx -> tx.withoutConflicts().get(bytes("n")), "n"))
                .isOne();
    }

    @Test
    void shouldGiveUpAtTheLimitOfAttempts() {
        final AtomicInteger runs = new AtomicInteger();

        assertThatThrownBy(() -> store.run(new CallLimits(null, 2), tx -> {
                    tx.get(bytes("o"));
                    put(other, "o", runs.incrementAndGet());
                    tx.put(bytes("o"), bytes("lost"));
                    return null;
                }))
                .hasMessageContaining("other transactions use the key: key=\"o\", attempts=2");
        assertThat(runs).hasValue(2);
    }

    @Test
    void shouldWriteNothingAfterACancellation() {
        final CompletableFuture<Object> gate = new CompletableFuture<>();
        final CompletableFuture<Object> hasRun = new CompletableFuture<>();
        final CompletableFuture<Object> call = store.runAsync(tx -> {
            tx.put(bytes("p"), bytes("x"));
            hasRun.complete("");
            return gate;
        });
        Spin.join(hasRun);

        assertThat(call.cancel(false)).isTrue();
        gate.complete("late");

        put(store, "p2", "later");
        assertThat(call).isCancelled();
        assertThat(store.get(bytes("p"))).isNull();
    }

    @Test
    void shouldStoreATransactionAtAllItsLimits() {
        final int rest =
                RangeStore.MAX_TRANSACTION_BYTES - 3 * RangeStore.MAX_VALUE_BYTES - 4 * (RangeStore.MAX_KEY_BYTES + 8);
        final IntFunction<byte[]> key = i -> Arrays.copyOf(bytes("f" + i), RangeStore.MAX_KEY_BYTES);
        final IntFunction<Function<Transaction, Object>> write = lastBytes -> tx -> {
            IntStream.range(0, 4)
                    .forEach(i -> tx.put(key.apply(i), new byte[i < 3 ? RangeStore.MAX_VALUE_BYTES : lastBytes]));
            return null;
        };

        store.run(write.apply(rest - 1));

        assertThat(other.<List<Map.Entry<byte[], byte[]>>>run(tx -> tx.scan(bytes("f"), bytes("g"), 9)))
                .hasSize(4);
        assertThatThrownBy(() -> store.run(write.apply(rest)))
                .isInstanceOf(LimitExceededException.class)
                .hasMessageContaining("bytes=1000001, max=1000000");
    }

    @Test
    void shouldCountOnlyTheLastChangeOfAKey() {
        final Function<Transaction, Object> write = tx -> {
            for (int i = 0; i < 4; i++) {
                final byte[] key = bytes("g" + i);
                tx.add(key, 1);
                tx.put(key, new byte[100]);
                tx.delete(key);
                tx.delete(key);
                tx.add(key, 1);
                tx.put(key, new byte[250_000]);
            }
            return null;
        };

        assertThatThrownBy(() -> store.run(write)).hasMessageContaining("bytes=1000040, max=1000000");
    }

    @Test
    void shouldRefuseLongKeysAndValues() {
        assertThatThrownBy(() -> store.get(new byte[RangeStore.MAX_KEY_BYTES + 1]))
                .isInstanceOf(LimitExceededException.class)
                .hasMessageContaining("key is too long: length=4097, max=4096");
        assertThatThrownBy(() -> put(store, "g", "x".repeat(RangeStore.MAX_VALUE_BYTES + 1)))
                .isInstanceOf(LimitExceededException.class)
                .hasMessageContaining("value is too long");
    }

    @Test
    void shouldRefuseMisuseOfATransaction() {
        final Transaction kept = store.run(tx -> tx);

        assertThatThrownBy(() -> kept.put(bytes("h"), bytes("x"))).hasMessageContaining("after its function has ended");
        assertThatThrownBy(() -> store.run(tx -> tx.scanBackward(bytes("z"), bytes("a"), 1)))
                .hasMessageContaining("pass the lower key first");
    }

    @Test
    void shouldRefuseForeignBytesWithoutHarm() {
        try (GroupClient raw = GroupClient.open(hosts.addresses())) {
            put(store, "i", "kept");
            for (final int groupId : new int[] {0, 1}) {
                assertThatThrownBy(() -> raw.group(groupId).command(bytes("hello")))
                        .isInstanceOf(RequestRejectedException.class)
                        .hasMessageContaining("use RangeStore");
            }
        }
        assertThat(text(store.get(bytes("i")))).isEqualTo("kept");
    }
}
