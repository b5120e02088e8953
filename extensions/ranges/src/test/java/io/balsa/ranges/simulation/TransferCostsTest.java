package io.balsa.ranges.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.balsa.ranges.Keys;
import io.balsa.ranges.Transaction;
import io.balsa.ranges.client.Futures;
import io.balsa.ranges.client.StoreClient;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Counts what a transfer costs all three hosts together, with 64 outstanding on eight ranges. The client, the register, the ranges and RocksDB
 * are real, and only the time is simulated. RocksDB works in the background, so the counts are compared with a tolerance.
 */
@Slow
class TransferCostsTest {
    private static final String SCENARIO = "transfer/8-ranges/64-outstanding";
    private static final int ACCOUNTS = 40_000;
    private static final int RANGES = 8;
    private static final int OUTSTANDING = 64;
    private static final int COUNTED = 40_000;

    private final Random random = new Random(1);
    private int transfers;

    @Test
    void shouldHaveTheCostsInTheFile(@TempDir final Path folder) throws IOException {
        final Map<String, Double> costs = new LinkedHashMap<>();
        try (CountedGroups groups = new CountedGroups(folder)) {
            final StoreClient client = new StoreClient(groups, () -> false);
            for (int range = 1; range < RANGES; range++) {
                groups.splitLastAt(Keys.of(range * ACCOUNTS / RANGES));
            }
            for (int first = 0; first < ACCOUNTS; first += 1_000) {
                final int from = first;
                groups.await(client.runAsync(tx -> {
                    for (int account = from; account < from + 1_000; account++) {
                        tx.put(Keys.of(account), Keys.of(0));
                    }
                    return Futures.done();
                }));
            }
            transfer(groups, client);
            final Map<String, Long> before = groups.counts();
            transfer(groups, client);
            groups.counts().forEach((name, count) -> costs.put(name, (count - before.get(name)) / (double) COUNTED));
        }

        assertThat(costs.get("commands")).isLessThanOrEqualTo(1);
        assertThat(costs.get("rocksdb.gets")).isLessThanOrEqualTo(4);
        assertThat(costs.get("rocksdb.rows")).isLessThanOrEqualTo(12);
        final Map<String, Double> inFile = new LinkedHashMap<>();
        Files.readAllLines(Path.of("../../results/counters.txt")).stream()
                .map(line -> line.split(" +", -1))
                .filter(words -> words[0].equals(SCENARIO))
                .forEach(words -> inFile.put(words[1], Double.valueOf(words[2])));
        costs.forEach((name, cost) -> assertThat(inFile.get(name))
                .as("if the change is intended, write these counts into results/counters.txt: " + costs)
                .isCloseTo(cost, withinPercentage(5)));
    }

    private void transfer(final CountedGroups groups, final StoreClient client) {
        transfers = 0;
        final CompletableFuture<?>[] callers = new CompletableFuture<?>[OUTSTANDING];
        for (int i = 0; i < OUTSTANDING; i++) {
            callers[i] = Futures.repeat(() -> {
                final int from = random.nextInt(ACCOUNTS);
                final int to = (from + 1 + random.nextInt(ACCOUNTS - 1)) % ACCOUNTS;
                return client.runAsync(tx -> CompletableFuture.allOf(book(tx, from, -1), book(tx, to, 1)))
                        .thenApply(none -> ++transfers <= COUNTED - OUTSTANDING);
            });
        }
        groups.await(CompletableFuture.allOf(callers));
    }

    private static CompletableFuture<Void> book(final Transaction tx, final int account, final long amount) {
        return tx.getAsync(Keys.of(account))
                .thenAccept(value -> tx.put(
                        Keys.of(account), Keys.of((Long) Keys.parts(value).get(0) + amount)));
    }
}
