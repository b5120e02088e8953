package io.balsa.ranges.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.ranges.Keys;
import io.balsa.ranges.client.Futures;
import io.balsa.ranges.client.StoreClient;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The time is simulated. On a slow machine, a real host would rightly end attempts as too old, and their functions would run again. */
@Slow
class BulkLoadTest {
    private static final int CALLS = 150;
    private static final int OPEN_CALLS = 1_000;
    private static final int VALUE_BYTES = 200_000;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLimitTheBytesOfABulkLoadAndRunEachFunctionOnce(final boolean reads, @TempDir final Path folder)
            throws IOException {
        try (CountedGroups groups = new CountedGroups(folder)) {
            final StoreClient client = new StoreClient(groups, () -> false);
            final AtomicInteger runs = new AtomicInteger();
            final CompletableFuture<?>[] calls = new CompletableFuture<?>[CALLS];
            for (int i = 0; i < CALLS; i++) {
                calls[i] = client.runAsync(tx -> {
                    final byte[] key = Keys.of(runs.incrementAndGet());
                    return (reads ? tx.getAsync(key) : Futures.done()).thenApply(value -> {
                        tx.put(key, new byte[VALUE_BYTES]);
                        return null;
                    });
                });
            }

            final CompletableFuture<Integer> runsAtFirstEnd =
                    CompletableFuture.anyOf(calls).thenApply(first -> runs.get());

            groups.await(CompletableFuture.allOf(calls));

            // Functions that read first all begin before their size is known.
            assertThat(runsAtFirstEnd.join()).isLessThanOrEqualTo(reads ? CALLS : CALLS / 2);
            assertThat(runs).hasValue(CALLS);
            assertThat(groups.mostCommandBytes()).isBetween(VALUE_BYTES, 3 << 20);
        }
    }

    /** Each lock takes more than half of the heap that a host has for all. */
    @Test
    void shouldLetBulkLoadsOfSeveralRangesTakeTurnsWhenTheirLocksFillTheHeap(@TempDir final Path folder)
            throws IOException {
        try (CountedGroups groups = new CountedGroups(folder, 4 << 20)) {
            for (int table = 1; table < 9; table++) {
                groups.splitLastAt(Keys.of(table));
            }
            final List<CompletableFuture<Void>> loads = IntStream.range(0, 9)
                    .mapToObj(table -> new StoreClient(groups, () -> false).runAsync(tx -> {
                        IntStream.range(0, 5_000).forEach(row -> tx.put(Keys.of(table, row), new byte[0]));
                        return Futures.done();
                    }))
                    .toList();

            groups.await(Futures.all(loads));

            assertThat(groups.refusals).isPositive();
        }
    }

    /** The store answers 100 requests a second. If all open calls ran at a time, each would pass its time limit. */
    @ParameterizedTest
    @ValueSource(ints = {1, 24})
    void shouldRunFewerFunctionsAtATimeWhenTheStoreAnswersLate(final int clientCount, @TempDir final Path folder)
            throws IOException {
        try (CountedGroups groups = new CountedGroups(folder)) {
            groups.serviceNs = 10_000_000;
            final List<StoreClient> clients = Stream.generate(() -> new StoreClient(groups, () -> false))
                    .limit(clientCount)
                    .toList();
            final AtomicInteger runs = new AtomicInteger();
            final CompletableFuture<?>[] calls = new CompletableFuture<?>[OPEN_CALLS];
            for (int i = 0; i < OPEN_CALLS; i++) {
                final byte[] key = Keys.of(i);
                calls[i] = clients.get(i % clientCount).runAsync(tx -> {
                    runs.incrementAndGet();
                    return tx.getAsync(key)
                            .thenCompose(value -> tx.getAsync(Keys.of(OPEN_CALLS)))
                            .thenAccept(value -> tx.put(key, key));
                });
            }

            groups.await(CompletableFuture.allOf(calls));

            assertThat(runs).hasValueBetween(OPEN_CALLS + 1, 3 * OPEN_CALLS);
        }
    }

    @Test
    void shouldWaitForASplitThatBusyHostsCompleteLate(@TempDir final Path folder) throws IOException {
        try (CountedGroups groups = new CountedGroups(folder)) {
            final StoreClient client = new StoreClient(groups, () -> false);
            final List<CompletableFuture<byte[]>> reads = new ArrayList<>();

            groups.splitLastAt(Keys.of(1), () -> {
                reads.add(client.getAsync(Keys.of(2)));
                groups.await(groups.pause(4 * groups.timeoutNs()));
                assertThat(reads.get(0)).isNotDone();
            });

            assertThat(groups.await(reads.get(0))).isNull();
        }
    }
}
