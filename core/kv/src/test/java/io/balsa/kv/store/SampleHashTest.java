package io.balsa.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Slow;
import java.nio.charset.StandardCharsets;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SampleHashTest {
    @Slow
    @ParameterizedTest
    @CsvSource({"1, 1", "100, 100", "1500, 256"})
    void shouldDifferExactlyWhenTheSampleHasTheChangedValue(final int size, final int expected) {
        try (BPlusTree one = new BPlusTree();
                BPlusTree other = new BPlusTree()) {
            for (int i = 0; i < size; i++) {
                put(one, i, "same");
                put(other, size - 1 - i, "same");
            }
            put(other, size / 2, "sane");
            final SampleHash ofOne = new SampleHash(one);
            final SampleHash ofOther = new SampleHash(other);

            assertThat(LongStream.range(0, size).filter(seed -> ofOne.of(seed) != ofOther.of(seed)))
                    .hasSize(expected);
        }
    }

    @Test
    void shouldBePartOfTheQuickHash() {
        try (RevisionStore one = new RevisionStore();
                RevisionStore other = new RevisionStore()) {
            put(one.current(), 1, "same");
            put(other.current(), 1, "sane");

            assertThat(one.quickHash()).isNotEqualTo(other.quickHash());
        }
    }

    private static void put(final BPlusTree tree, final int number, final String value) {
        final UnsafeBuffer key = new UnsafeBuffer(("key" + number).getBytes(StandardCharsets.UTF_8));
        tree.put(
                key, 0, key.capacity(), new UnsafeBuffer(value.getBytes(StandardCharsets.UTF_8)), 0, value.length(), 1);
    }
}
