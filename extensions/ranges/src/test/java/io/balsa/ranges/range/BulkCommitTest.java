package io.balsa.ranges.range;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.ranges.protocol.Decision;
import io.balsa.ranges.protocol.Footprint;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Span;
import io.balsa.rocksdb.Batch;
import io.balsa.rocksdb.RocksStateMachine;
import io.balsa.rocksdb.SharedDatabase;
import io.balsa.rocksdb.StateReader;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.Statistics;
import org.rocksdb.TickerType;

/** What commits with many keys ask of RocksDB, and what they write. */
class BulkCommitTest {
    private static final int KEYS = 2_000;

    private final Versions versions = new Versions(new RecentValues(1 << 20), Rows.STEP_ROWS, Clears.NONE, 0);
    private Head head = Head.empty(Span.ALL).identified(1).inFormatThree();
    private long version;
    private Statistics statistics;
    private SharedDatabase database;
    private Machine machine;

    private static final class Machine extends RocksStateMachine {
        private Consumer<Batch> work;
        private long index;

        Machine(final SharedDatabase database) {
            super(database, 1);
        }

        void run(final Consumer<Batch> command) {
            work = command;
            apply(new DrivenRange.Command(new UnsafeBuffer(), 0, ++index, 1, 1, 0), null);
            writeBatch(index, new UnsafeBuffer(new byte[1]), 0, 1);
        }

        @Override
        protected void apply(final CommittedCommand command, final Batch batch, final ResponseWriter response) {
            work.accept(batch);
        }

        @Override
        protected void query(
                final DirectBuffer query,
                final int offset,
                final int length,
                final StateReader state,
                final ResponseWriter response) {
            throw new UnsupportedOperationException();
        }
    }

    @BeforeEach
    void open(@TempDir final Path folder) throws IOException {
        SharedDatabase.checkLibrary();
        statistics = new Statistics();
        database = SharedDatabase.open(folder.resolve("db"), 64 << 20, options -> options.setStatistics(statistics));
        machine = new Machine(database);
        machine.open(Files.createDirectory(folder.resolve("1")));
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(machine, database, statistics);
    }

    private static Key key(final int number) {
        return Key.of(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
    }

    private void commit(final Footprint footprint, final long keepBelow) {
        machine.run(batch -> head = versions.apply(batch, head, footprint, new Decision(++version, keepBelow)));
    }

    private void write(final int first, final int count, final byte[] value) {
        final Footprint footprint = Footprint.empty();
        IntStream.range(first, first + count).forEach(number -> footprint.put(key(number), value));
        commit(footprint, 0);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"new keys, 2, true, 2", "overwrites, 1, true, 1", "deletes, 1, false, 1", "missing keys, 2, false, 2"})
    void shouldNeedNoLookupForConsecutiveKeys(final String name, final int part, final boolean puts, final int seeks) {
        write(0, 2 * KEYS, new byte[1]);
        write(0, KEYS, null);
        statistics.getAndResetTickerCount(TickerType.NUMBER_KEYS_READ);
        statistics.getAndResetTickerCount(TickerType.NUMBER_DB_SEEK);

        write(part * KEYS, KEYS, puts ? new byte[1] : null);

        assertThat(statistics.getTickerCount(TickerType.NUMBER_KEYS_READ)).isZero();
        assertThat(statistics.getTickerCount(TickerType.NUMBER_DB_SEEK)).isEqualTo(seeks);
    }

    /** Few keys for each commit, so that no cursor takes the place of the lookups. */
    @Test
    void shouldLookUpANewKeyOnlyOnceAfterASweep() {
        write(0, KEYS, new byte[1]);
        write(0, KEYS, null);
        write(KEYS, KEYS, new byte[1]);
        machine.run(batch -> head = versions.sweep(batch, head, 0, false));
        statistics.getAndResetTickerCount(TickerType.NUMBER_KEYS_READ);

        IntStream.range(0, KEYS / 10).forEach(part -> write(2 * KEYS + 10 * part, 10, new byte[1]));

        assertThat(statistics.getTickerCount(TickerType.NUMBER_KEYS_READ)).isBetween((long) KEYS, KEYS * 21L / 20);
        write(0, KEYS, new byte[1]);
        assertThat(head.oldBytes()).as("each deleted key was found").isZero();
    }

    @Test
    void shouldReadLongValuesAFewAtATime() {
        final MemoryRows rows = new MemoryRows((groupId, child) -> {});
        final Footprint puts = Footprint.empty();
        IntStream.range(0, 40).forEach(number -> puts.put(key(2 * number), new byte[256 << 10]));
        final Footprint deletes = Footprint.empty();
        IntStream.range(0, 80).forEach(number -> deletes.put(key(number), null));
        head = versions.apply(rows, head, puts, new Decision(1, 0));

        head = versions.apply(rows, head, deletes, new Decision(2, 0));

        assertThat(head.liveBytes()).isZero();
        assertThat(rows.mostBytesAtOnce()).isBetween(1L << 20, 3L << 20);
    }

    /** Replicas compare this hash of their puts and deletes. The numbers come from a build that reads each key by itself. */
    @Slow
    @ParameterizedTest(name = "format {0}")
    @CsvSource({"2, -2205136192994371251", "3, 3270495598424995545"})
    void shouldWriteTheSameRowsAsEarlierReleases(final int format, final long hash) {
        head = format == 2 ? Head.empty(Span.ALL).identified(1) : head;
        final Random random = new Random(1);
        for (int round = 0; round < 300; round++) {
            final Footprint footprint = Footprint.empty();
            if (random.nextInt(20) == 0) {
                final int from = random.nextInt(KEYS);
                footprint.clear(new Span(key(from), key(from + random.nextInt(KEYS))));
            }
            final int gap = random.nextBoolean() ? 1 : 10;
            final int kind = random.nextInt(4);
            int number = random.nextInt(KEYS);
            for (int left = random.nextInt(300); left > 0; left--) {
                number += 1 + random.nextInt(gap);
                switch (kind < 3 ? kind : random.nextInt(3)) {
                    case 0 -> footprint.put(key(number), new byte[random.nextInt(50)]);
                    case 1 -> footprint.put(key(number), null);
                    default -> footprint.add(key(number), round);
                }
            }
            commit(footprint, random.nextInt(4) == 0 ? version : 0);
            if (random.nextInt(15) == 0) {
                machine.run(batch -> head = versions.deleteCleared(batch, head, 0));
                machine.run(batch -> head = versions.sweep(batch, head, version - 3, false));
            }
            machine.run(batch -> batch.put(Layout.HEAD, head.encode()));
        }

        assertThat(machine.quickHash()).isEqualTo(hash);
    }
}
