package io.balsa.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.balsa.bench.workload.Operation;
import io.balsa.bench.workload.Workload;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.testing.Slow;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.agrona.DirectBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class YcsbTest {
    private static final int OPERATIONS = 50_000;

    /** The shares of the hottest key are those of YCSB 0.17.0, for 1,000 records. */
    @Slow
    @ParameterizedTest
    @CsvSource({
        "a, read update, 50, 3.9",
        "b, read update, 95, 3.9",
        "c, read, 100, 3.9",
        "d, read insert, 95, 12.9",
        "e, scan insert, 95, 3.9",
        "f, read read-modify-write, 50, 3.9"
    })
    void shouldHaveTheMixAndTheSkewOfYcsb(
            final char letter, final String kinds, final double first, final double hottest) {
        final Workload workload = new Ycsb(letter, 1_000, List.of(8, 100));
        final Sent sent = new Sent();
        final Map<String, Integer> keys = new HashMap<>();
        int reads = 0;
        for (int i = 0; i < OPERATIONS; i++) {
            if (workload.next(sent) == 0) {
                reads++;
                keys.merge(sent.key, 1, Integer::sum);
            }
        }

        assertThat(String.join(" ", workload.kinds())).isEqualTo(kinds);
        assertThat(100.0 * reads / OPERATIONS).isCloseTo(first, within(0.7));
        assertThat(100.0 * Collections.max(keys.values()) / reads).isCloseTo(hottest, within(0.5));
        assertThat(keys).as("no read of an unanswered insert").hasSizeLessThanOrEqualTo(1_000);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 1_000, 10_000_000_000L})
    void shouldDrawFromTheFirstRankToTheLast(final long count) {
        assertThat(Zipfian.rank(count, 0)).isZero();
        assertThat(Zipfian.rank(count, Math.nextDown(1.0))).isEqualTo(count - 1);
    }

    private static final class Sent implements Operation {
        private final RandomGenerator random = new SplittableRandom(1);
        private String key = "";

        @Override
        public long number() {
            return 0;
        }

        @Override
        public int kind() {
            return 0;
        }

        @Override
        public RandomGenerator random() {
            return random;
        }

        @Override
        public void note(final long value) {}

        @Override
        public long note() {
            return 0;
        }

        @Override
        public void command(final DirectBuffer buffer, final int offset, final int length) {}

        @Override
        public void query(final DirectBuffer buffer, final int offset, final int length) {
            key = buffer.getStringWithoutLengthAscii(
                    KvRequestLayout.HEADER_LENGTH, length - KvRequestLayout.HEADER_LENGTH);
        }
    }
}
