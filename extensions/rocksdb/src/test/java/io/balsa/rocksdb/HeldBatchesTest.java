package io.balsa.rocksdb;

import static io.balsa.rocksdb.DrivenMachine.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Statistics;
import org.rocksdb.TickerType;

/** What the groups of a shared database keep on the heap. {@code -Dbalsa.seed=N} chooses other random calls. */
class HeldBatchesTest {
    private static final long SEED = Long.getLong("balsa.seed", 1);
    private static final int MEMORY_BYTES = 8 << 20;
    private static final int SHORT_RECORD = 8;

    private final Random random = new Random(SEED);
    private final List<DrivenMachine> opened = new ArrayList<>();

    @TempDir
    private Path folder;

    private Statistics statistics;
    private SharedDatabase database;

    @BeforeEach
    void open() throws IOException {
        DatabaseFiles.loadLibrary();
        statistics = new Statistics();
        database =
                SharedDatabase.open(folder.resolve("db"), MEMORY_BYTES, options -> options.setStatistics(statistics));
    }

    @AfterEach
    void close() {
        opened.forEach(DrivenMachine::close);
        CloseHelper.closeAll(database, statistics);
    }

    private DrivenMachine group(final int groupId) throws IOException {
        opened.add(new DrivenMachine(database, groupId).openIn(folder.resolve("group-" + groupId)));
        return opened.get(opened.size() - 1);
    }

    private static void endBatch(final DrivenMachine group) {
        group.writeBatch(
                ++group.index, new UnsafeBuffer(bytes(String.valueOf(group.index + 10_000_000))), 0, SHORT_RECORD);
    }

    private byte[] anyKey() {
        final byte[] key = new byte[random.nextInt(4)];
        for (int i = 0; i < key.length; i++) {
            key[i] = (byte) (random.nextInt(4) - 1);
        }
        return key;
    }

    @Slow
    @Test
    void shouldReadAsASortedMapWhateverIsHeldCachedOrWritten() throws IOException {
        DrivenMachine group = group(1);
        NavigableMap<byte[], byte[]> model = new TreeMap<>(Arrays::compareUnsigned);
        NavigableMap<byte[], byte[]> ended = new TreeMap<>(model);
        for (int step = 0; step < 20_000; step++) {
            final NavigableMap<byte[], byte[]> changed = new TreeMap<>(model);
            if (random.nextInt(10) > 0) {
                group.run(batch -> changeAndRead(batch, changed));
                model = changed;
            } else {
                final DrivenMachine failing = group;
                assertThatThrownBy(() -> failing.run(batch -> {
                            changeAndRead(batch, changed);
                            throw new UnsupportedOperationException();
                        }))
                        .isInstanceOf(UnsupportedOperationException.class);
            }
            final int event = random.nextInt(300);
            if (event < 100) {
                endBatch(group);
                ended = new TreeMap<>(model);
            } else if (event < 130) {
                group.calls.writeIfIdle();
            } else if (event == 130) {
                final long index = group.index;
                group.close();
                group = group(1);
                assertThat(group.index).isEqualTo(index);
                model = new TreeMap<>(ended);
            }
        }
    }

    private void changeAndRead(final Batch batch, final NavigableMap<byte[], byte[]> model) {
        for (int left = random.nextInt(4); left > 0; left--) {
            final byte[] key = anyKey();
            // Some values are too long for the cache.
            final byte[] value = new byte[random.nextInt(150)];
            random.nextBytes(value);
            if (random.nextBoolean()) {
                batch.put(key, value);
                model.put(key.clone(), value.clone());
            } else {
                batch.delete(key);
                model.remove(key);
            }
            Arrays.fill(key, (byte) 9);
            Arrays.fill(value, (byte) 9);
        }
        final byte[] key = anyKey();
        assertThat(batch.get(key)).as("seed " + SEED).isEqualTo(model.get(key));
        final byte[] until = anyKey();
        final boolean hasEnd = Arrays.compareUnsigned(key, until) <= 0;
        batch.withCursor(
                key,
                hasEnd ? until : null,
                cursor -> move(cursor, hasEnd ? model.subMap(key, true, until, false) : model.tailMap(key, true)));
    }

    private boolean move(final Cursor cursor, final NavigableMap<byte[], byte[]> model) {
        Map.Entry<byte[], byte[]> at = null;
        for (int i = 0; i < 8; i++) {
            final byte[] target = anyKey();
            final int kind = random.nextInt(at == null ? 3 : 9);
            final boolean isOnKey = kind == 0
                    ? cursor.seek(target)
                    : kind < 3
                            ? cursor.seekBefore(kind == 1 ? target : null)
                            : kind < 6 ? cursor.next() : cursor.previous();
            at = switch (kind) {
                case 0 -> model.ceilingEntry(target);
                case 1 -> model.lowerEntry(target);
                case 2 -> model.lastEntry();
                default -> kind < 6 ? model.higherEntry(at.getKey()) : model.lowerEntry(at.getKey());
            };
            assertThat(isOnKey).as("seed " + SEED).isEqualTo(at != null);
            if (isOnKey) {
                assertThat(cursor.key()).as("seed " + SEED).isEqualTo(at.getKey());
                assertThat(cursor.value()).as("seed " + SEED).isEqualTo(at.getValue());
            }
        }
        return true;
    }

    @Test
    void shouldWriteNeitherShortLivedKeysNorReplacedValues() throws IOException {
        final DrivenMachine group = group(1);
        final long before = statistics.getTickerCount(TickerType.NUMBER_KEYS_WRITTEN);

        for (int i = 0; i < 100; i++) {
            final byte[] lock = bytes("lock" + i);
            group.run(batch -> batch.put(lock, lock));
            endBatch(group);
            group.put("hot").run(batch -> batch.delete(lock));
            endBatch(group);
        }
        group.close();

        // The records, the head and the hot key; a flush in between would add a few.
        assertThat(statistics.getTickerCount(TickerType.NUMBER_KEYS_WRITTEN) - before)
                .isBetween(202L, 210L);
    }

    @Test
    void shouldLimitTheHeapOfAllGroupsAndFreeThatOfIdleOnes() throws IOException {
        for (int groupId = 0; groupId < 20; groupId++) {
            final DrivenMachine group = group(groupId);
            group.run(batch -> batch.put(bytes("key"), new byte[50_000]));
            endBatch(group);
            assertThat(database.heap.heldBytes()).isBetween(1L, MEMORY_BYTES / 32L);
        }

        database.reclaim();
        database.reclaim();

        assertThat(database.heap.heldBytes()).isZero();
    }

    @Test
    void shouldNotBringBackTheHeldKeysOfARemovedOrRestoredGroup() throws IOException {
        final DrivenMachine removed = group(1).put("old").write(1);
        final DrivenMachine restored = group(2).put("old").write(1);

        removed.delete();
        removed.close();
        restored.restore(Files.createDirectory(folder.resolve("empty")));

        assertThat(restored.keys()).isEmpty();
        assertThat(database.heap.heldBytes()).isZero();
        assertThat(group(1).keys()).isEmpty();
    }

    @Test
    void shouldReadAllRecordsWithFewIterators() throws IOException {
        final DrivenMachine written = group(1);
        for (int i = 0; i < 5_000; i++) {
            endBatch(written);
        }
        written.close();
        final DrivenMachine group = group(1);
        final long before = statistics.getTickerCount(TickerType.NO_ITERATOR_CREATED);

        for (long index = 1; index <= 5_000; index++) {
            assertThat(group.readRecord(index)).isEqualTo(bytes(String.valueOf(index + 10_000_000)));
        }

        assertThat(statistics.getTickerCount(TickerType.NO_ITERATOR_CREATED) - before)
                .isBetween(1L, 5L);
        assertThat(group.readRecord(7)).isEqualTo(bytes("10000007"));
    }
}
