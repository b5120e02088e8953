package io.balsa.ranges;

import static io.balsa.ranges.Texts.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ranges on three real hosts manage themselves. */
@Thorough
class GrowthTest {
    private static final int KEYS = 400;
    private static final int VALUE_BYTES = 60_000;

    @TempDir
    Path folder;

    private static void writeEach(
            final RangeStore store, final IntPredicate keys, final BiConsumer<Transaction, byte[]> write) {
        IntStream.range(0, KEYS)
                .filter(keys)
                .forEach(i -> store.run(tx -> {
                    write.accept(tx, bytes(1000 + i));
                    return null;
                }));
    }

    private static long bytesOutsideTheLog(final File file) {
        final File[] files = file.listFiles(child -> !child.getName().equals("loops"));
        return files == null
                ? file.length()
                : Arrays.stream(files).mapToLong(GrowthTest::bytesOutsideTheLog).sum();
    }

    @Test
    void shouldSplitAndThenFreeTheSpaceOfDeletedData() throws IOException {
        final Random random = new Random(1);
        try (LocalStore hosts = new LocalStore(folder, 3, new RangeSettings(16 << 20, 8 << 20, 1_000_000, 1_000));
                RangeStore store = hosts.open()) {
            writeEach(store, i -> true, (tx, key) -> {
                final byte[] value = new byte[VALUE_BYTES];
                random.nextBytes(value);
                tx.put(key, value);
            });
            Spin.poll(() -> store.ranges().stream().allMatch(range -> range.liveBytes() <= 8 << 20));
            assertThat(store.ranges()).hasSizeGreaterThan(2);

            // A tenth stays in each range, so no merge frees this space.
            writeEach(store, i -> i % 10 != 0, Transaction::delete);
            Spin.poll(() -> store.ranges().stream().allMatch(range -> range.oldBytes() == 0));
            Spin.poll(() -> bytesOutsideTheLog(hosts.folderOf(3).toFile()) < KEYS * VALUE_BYTES / 3);

            writeEach(store, i -> i % 200 != 0, Transaction::delete);
            Spin.poll(() -> store.ranges().size() == 1 && hosts.server(2).host().groups().length == 2);

            IntStream.of(1, 2, 3).forEach(hosts::stop);
            hosts.start(1);
            hosts.start(3);
            assertThat(store.<List<Map.Entry<byte[], byte[]>>>run(tx -> tx.scan(new byte[0], null, KEYS)))
                    .extracting(Map.Entry::getKey)
                    .containsExactly(bytes(1000), bytes(1200));
        }
    }

    @Test
    void shouldSplitUnderLoadOnlyForAnotherHostAndMergeAfterIt() throws IOException {
        try (LocalStore hosts = new LocalStore(folder, 1, new RangeSettings(16 << 20, 8 << 20, 100, 3_000));
                RangeStore store = hosts.open()) {
            final IntSupplier rangesUnderLoad = () -> {
                IntStream.range(0, KEYS)
                        .mapToObj(i -> store.getAsync(bytes(i)))
                        .toList()
                        .forEach(Spin::join);
                return store.ranges().size();
            };
            final AtomicInteger rounds = new AtomicInteger();
            Spin.poll(() -> rangesUnderLoad.getAsInt() > 1 || rounds.incrementAndGet() == 80);
            assertThat(store.ranges()).hasSize(1);

            hosts.start(2);
            Spin.poll(() -> rangesUnderLoad.getAsInt() > 1);

            Spin.poll(() -> store.ranges().size() == 1);
        }
    }
}
