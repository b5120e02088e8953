package io.balsa.rocksdb;

import static io.balsa.rocksdb.DrivenMachine.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.typed.Codec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDB;
import org.rocksdb.Statistics;
import org.rocksdb.TickerType;

/** A cursor of a shared database finds every key among tombstones, and passes each tombstone about once. */
class TombstonesTest {
    @TempDir
    private Path folder;

    private final NavigableSet<String> keys = new TreeSet<>();
    private Statistics statistics;
    private SharedDatabase database;
    private DrivenMachine machine;

    @BeforeEach
    void open() throws IOException {
        RocksDB.loadLibrary();
        statistics = new Statistics();
        database = SharedDatabase.open(folder.resolve("db"), 64 << 20, options -> options.setStatistics(statistics));
        machine = new DrivenMachine(database, 1).openIn(folder.resolve("1"));
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(machine, database, statistics);
    }

    private static String key(final int number) {
        return Integer.toString(1_000_000 + number);
    }

    /** Writes the changes to RocksDB. */
    private void change(final IntStream numbers, final boolean puts) {
        machine.run(batch -> numbers.mapToObj(TombstonesTest::key).forEach(key -> {
            if (puts ? keys.add(key) : keys.remove(key)) {
                if (puts) {
                    batch.put(bytes(key), bytes(key));
                } else {
                    batch.delete(bytes(key));
                }
            }
        }));
        machine.write((int) machine.index + 1).calls.database().tryWriteHeld();
    }

    private void assertScan(final int from, final int until, final boolean isBackward, final int limit) {
        final List<String> found = new ArrayList<>();
        machine.run(batch -> batch.withCursor(bytes(key(from)), bytes(key(until)), cursor -> {
            boolean isOnKey = isBackward ? cursor.seekBefore(null) : cursor.seek(bytes(""));
            while (isOnKey && found.add(Codec.STRING.decode(cursor.key())) && found.size() < limit) {
                assertThat(cursor.value()).isEqualTo(cursor.key());
                isOnKey = isBackward ? cursor.previous() : cursor.next();
            }
            return found;
        }));
        final NavigableSet<String> inside = keys.subSet(key(from), true, key(until), false);
        assertThat(found)
                .isEqualTo((isBackward ? inside.descendingSet() : inside)
                        .stream().limit(limit).toList());
    }

    private long skipped() {
        return statistics.getTickerCount(TickerType.NUMBER_ITER_SKIP);
    }

    @Slow
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(ints = {1, 2})
    void shouldFindEveryKey(final int seed) {
        final Random random = new Random(seed);
        for (int round = 0; round < 500; round++) {
            final int first = random.nextInt(2_000);
            final boolean puts = random.nextInt(3) == 0;
            change(IntStream.range(first, first + (random.nextBoolean() ? 1 : random.nextInt(puts ? 200 : 600))), puts);
            for (int scan = 0; scan < 3; scan++) {
                final int from = random.nextInt(2_000);
                assertScan(from, from + random.nextInt(1_500), random.nextBoolean(), 1 + random.nextInt(30));
            }
        }
    }

    private void assertEachPassesOnce(
            final int count, final IntUnaryOperator taken, final boolean isBackward, final int limit) {
        takeEach(count, taken, isBackward, limit);
        assertThat(skipped()).isBetween((long) count, 2L * SkippingCursor.MOST_SKIPPED * count);
    }

    private void takeEach(final int count, final IntUnaryOperator taken, final boolean isBackward, final int limit) {
        change(IntStream.range(0, count), true);
        for (int i = 0; i < count; i++) {
            change(IntStream.of(taken.applyAsInt(i)), false);
            assertScan(Math.max(0, limit > 1 ? taken.applyAsInt(i) - 1 : 0), count, isBackward, limit);
        }
    }

    @Test
    void shouldReachTheHeadOfAQueue() {
        takeEach(2_000, i -> i, false, 1);

        // Once the span exists, it takes in each deleted item before a cursor meets it.
        assertThat(skipped()).isBetween((long) SkippingCursor.MOST_SKIPPED, 2_000L);
    }

    @Test
    void shouldReachTheTopOfAStack() {
        assertEachPassesOnce(2_000, i -> 1_999 - i, true, 1);

        assertThat(skipped()).isLessThan(5 * 2_000);
    }

    @Test
    void shouldPassTheEndOfATableThatShrinks() {
        assertEachPassesOnce(2_000, i -> 1_999 - i, false, 2);
    }

    @Test
    void shouldPollAnOutboxWithRandomKeys() {
        final Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            final int[] messages = random.ints(20, 0, 1_000_000).toArray();
            change(IntStream.of(messages), true);
            assertScan(0, 1_000_000, false, 50);
            change(IntStream.of(messages), false);
        }
        final long seeks = statistics.getTickerCount(TickerType.NUMBER_DB_SEEK);
        assertScan(0, 1_000_000, false, 50);

        assertThat(statistics.getTickerCount(TickerType.NUMBER_DB_SEEK) - seeks).isLessThan(3);
        assertThat(skipped()).isLessThan(20_000);
    }

    @Test
    void shouldWriteTheHeldDeletionsThatSlowAQuery() {
        change(IntStream.range(0, 200), true);
        machine.run(batch -> keys.forEach(key -> batch.delete(bytes(key))));
        machine.write(2);
        final long written = statistics.getTickerCount(TickerType.NUMBER_KEYS_WRITTEN);
        machine.calls.database().afterQuery();
        assertThat(statistics.getTickerCount(TickerType.NUMBER_KEYS_WRITTEN)).isEqualTo(written);

        assertThat(machine.keys()).isEmpty();
        machine.calls.database().afterQuery();

        assertThat(statistics.getTickerCount(TickerType.NUMBER_KEYS_WRITTEN)).isGreaterThan(written + 200);
    }

    @Test
    void shouldSeeTheKeysOfARestoreWhereItHasFoundNone() throws IOException {
        change(IntStream.range(0, 500), true);
        machine.beginCheckpoint(folder.resolve("copy")).finish();
        change(IntStream.range(0, 500), false);
        assertThat(machine.keys()).isEmpty();

        machine.restore(folder.resolve("copy"));

        assertThat(machine.keys()).hasSize(500);
    }

    @Slow
    @Test
    void shouldCompactManyTombstonesAwayWithoutFurtherWrites() throws IOException {
        change(IntStream.range(0, 40_000), true);
        machine.beginCheckpoint(folder.resolve("full")).finish();
        change(IntStream.range(0, 39_999), false);
        machine.beginCheckpoint(folder.resolve("empty")).finish();

        Spin.poll(() -> statistics.getTickerCount(TickerType.COMPACTION_KEY_DROP_OBSOLETE) >= 39_999);
    }
}
