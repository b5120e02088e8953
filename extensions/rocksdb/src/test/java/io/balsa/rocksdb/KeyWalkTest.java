package io.balsa.rocksdb;

import static io.balsa.rocksdb.DrivenMachine.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Slow;
import io.balsa.typed.Codec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Statistics;
import org.rocksdb.TickerType;

/** {@link StateReader#getAll} finds what single gets find. Close keys need no lookups, and scattered ones waste few seeks. */
class KeyWalkTest {
    private static final int KEYS = 1_000;

    private final Map<Integer, String> model = new HashMap<>();

    @TempDir
    private Path folder;

    private Statistics statistics;
    private SharedDatabase database;
    private DrivenMachine machine;

    @BeforeEach
    void open() throws IOException {
        DatabaseFiles.loadLibrary();
        statistics = new Statistics();
        database = SharedDatabase.open(folder.resolve("db"), 64 << 20, options -> options.setStatistics(statistics));
        machine = new DrivenMachine(database, 1).openIn(folder.resolve("1"));
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(machine, database, statistics);
    }

    private static byte[] key(final int number) {
        return bytes(Integer.toString(1_000_000 + number));
    }

    /** @param prefix of the values; null deletes the keys */
    private void change(final IntStream numbers, final String prefix) {
        machine.run(batch -> numbers.forEach(number -> {
            if (prefix == null) {
                model.remove(number);
                batch.delete(key(number));
            } else {
                model.put(number, prefix + number);
                batch.put(key(number), bytes(prefix + number));
            }
        }));
    }

    private void write() {
        machine.write((int) machine.index + 1).calls.database().tryWriteHeld();
    }

    private List<String> getAll(final List<Integer> numbers, final long maxBytes) {
        final List<String> found = new ArrayList<>();
        machine.run(batch -> batch.getAll(numbers.stream().map(KeyWalkTest::key).toList(), maxBytes)
                .forEach(value -> found.add(value == null ? null : Codec.STRING.decode(value))));
        return found;
    }

    private void assertFinds(final List<Integer> numbers) {
        assertThat(getAll(numbers, Long.MAX_VALUE))
                .isEqualTo(numbers.stream().map(model::get).toList());
    }

    private record Costs(long lookups, long seeks, long steps, long skipped) {}

    private Costs costsOf(final IntStream numbers) {
        write();
        takeCosts();
        assertFinds(numbers.boxed().toList());
        return takeCosts();
    }

    private Costs takeCosts() {
        return new Costs(
                statistics.getAndResetTickerCount(TickerType.NUMBER_KEYS_READ),
                statistics.getAndResetTickerCount(TickerType.NUMBER_DB_SEEK),
                statistics.getAndResetTickerCount(TickerType.NUMBER_DB_NEXT),
                statistics.getAndResetTickerCount(TickerType.NUMBER_ITER_SKIP));
    }

    @Slow
    @Test
    void shouldFindKeysInAnyOrderAmongHeldChangesAndTombstones() {
        final Random random = new Random(1);
        for (int round = 0; round < 400; round++) {
            final int first = random.nextInt(2_000);
            final int gap = 1 + random.nextInt(3);
            change(
                    IntStream.range(0, random.nextInt(200)).map(i -> first + gap * i),
                    random.nextBoolean() ? round + ":" : null);
            if (random.nextBoolean()) {
                write();
            }
            final int from = random.nextInt(2_000);
            final List<Integer> asked =
                    new ArrayList<>(random.ints(1 + random.nextInt(300), from, from + 1 + random.nextInt(900))
                            .sorted()
                            .boxed()
                            .toList());
            assertFinds(asked);
            Collections.swap(asked, random.nextInt(asked.size()), random.nextInt(asked.size()));
            assertFinds(asked);
            Collections.shuffle(asked, random);
            assertFinds(asked);
        }
    }

    @Test
    void shouldForgetTheWalkedKeysThatASplitDeletes() {
        final List<Integer> all = IntStream.range(0, KEYS).boxed().toList();
        change(IntStream.range(0, KEYS), "v");
        write();
        assertFinds(all);

        machine.run(batch -> batch.split(2, key(300), key(700), List.of()));
        write();
        IntStream.range(300, 700).forEach(model::remove);

        all.forEach(number -> assertFinds(List.of(number)));
        assertFinds(all);
    }

    /** RocksDB counts replaced values like tombstones, so its iterator also gives up at keys that exist. */
    @Test
    void shouldFindKeysWithManyReplacedValues() {
        final List<Integer> all = IntStream.range(0, 200).boxed().toList();
        for (int round = 0; round < 3 * KeyWalk.MOST_SKIPPED; round++) {
            final int rounds = round;
            change(IntStream.range(0, 200).filter(i -> i % 50 >= rounds), round % 5 == 3 ? null : round + ":");
            write();

            assertFinds(all);
            all.forEach(number -> assertFinds(List.of(number)));
        }
    }

    @Test
    void shouldNeedOneSeekForConsecutiveKeys() {
        change(IntStream.range(0, 3 * KEYS), "v");

        assertThat(costsOf(IntStream.range(KEYS, 2 * KEYS))).isEqualTo(new Costs(0, 1, KEYS - 1, 0));
    }

    @Test
    void shouldNeedOneSeekForNewKeysBesideTombstones() {
        change(IntStream.range(0, 3 * KEYS).filter(i -> i / KEYS != 1), "v");
        write();
        change(IntStream.range(0, 3 * KEYS).filter(i -> i / KEYS != 1), null);

        assertThat(costsOf(IntStream.range(KEYS, 2 * KEYS))).isEqualTo(new Costs(0, 1, 0, 0));
    }

    @Test
    void shouldSeekOnceForEachRunOfKeys() {
        change(IntStream.range(0, 10 * KEYS), "v");

        final Costs costs = costsOf(IntStream.range(0, 10 * KEYS).filter(i -> i % KEYS < 100));

        assertThat(costs.seeks).isEqualTo(10);
        assertThat(costs.lookups).isLessThan(10);
    }

    @Test
    void shouldLookScatteredKeysUp() {
        change(IntStream.range(0, 10 * KEYS), "v");

        final Costs costs = costsOf(IntStream.range(0, KEYS).map(i -> 10 * i));

        assertThat(costs.seeks).isLessThanOrEqualTo(3);
        assertThat(costs.steps).isLessThan(10);
    }

    @Test
    void shouldPassFewTombstones() {
        change(IntStream.range(0, 10 * KEYS), "v");
        write();
        change(IntStream.range(0, 10 * KEYS), null);

        final Costs costs = costsOf(IntStream.range(0, KEYS).map(i -> 10 * i));

        assertThat(costs.seeks).isLessThanOrEqualTo(3);
        assertThat(costs.skipped).isLessThan(100);
    }

    @Test
    void shouldNotSeekForFewKeys() {
        assertThat(costsOf(IntStream.range(1, KeyWalk.LEAST_KEYS)).seeks).isZero();
        assertThat(costsOf(IntStream.range(0, KeyWalk.LEAST_KEYS)).seeks).isOne();
    }

    @Test
    void shouldEndWithTheValueThatExceedsTheLimit() {
        change(IntStream.range(1, KEYS), "v");
        write();
        final List<Integer> all = IntStream.range(0, KEYS).boxed().toList();

        assertThat(getAll(all, 0)).containsExactly(null, "v1");
        assertThat(getAll(all, 3)).containsExactly(null, "v1", "v2");
        assertThat(getAll(all, 4)).containsExactly(null, "v1", "v2", "v3");
        assertThat(getAll(List.of(), 0)).isEmpty();
    }

    @Test
    void shouldFindTheKeysOfADatabaseOfItsOwn() throws IOException {
        machine.close();
        machine = new DrivenMachine().openIn(folder.resolve("own"));
        change(IntStream.range(0, 100), "v");
        write();
        change(IntStream.range(40, 60), null);

        assertFinds(IntStream.range(0, 200).boxed().toList());
    }
}
