package io.balsa.apply;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SlownessTest {
    private static final long LIMIT_NS = 1000;

    private final Slowness slowness = new Slowness();

    @Test
    void shouldNeedSeveralSlowBatchesHoweverLongTheyAre() {
        assertThat(batchesUntilSlow(1_000_000 * LIMIT_NS)).isEqualTo(6);
    }

    @Test
    void shouldNotTakeAFullBatchOfQuickCallsForASlowOne() {
        IntStream.range(0, 1000).forEach(_ -> slowness.onBatch(17, 10 * LIMIT_NS, LIMIT_NS));

        assertThat(slowness.isSlow()).isFalse();
    }

    @Test
    void shouldNeedTwiceAsManyQuickCallsAfterEachSlowSpell() {
        for (final int expected : new int[] {2560, 5120, 10_240}) {
            assertThat(batchesUntilSlow(LIMIT_NS)).isEqualTo(41);
            assertThat(callsUntilQuick()).isEqualTo(expected);
        }
    }

    @Test
    void shouldForgetALongSlowSpellAsSoonAsAShortOne() {
        IntStream.range(0, 100_000).forEach(_ -> slowness.onBatch(1, 8 * LIMIT_NS, LIMIT_NS));

        assertThat(callsUntilQuick()).isEqualTo(2560);
    }

    @Test
    void shouldStaySlowWhileSomeCallsAre() {
        batchesUntilSlow(LIMIT_NS);

        for (int i = 0; i < 10_000; i++) {
            slowness.onBatch(100, LIMIT_NS / 2, LIMIT_NS);
            slowness.onBatch(1, 8 * LIMIT_NS, LIMIT_NS);
            assertThat(slowness.isSlow()).isTrue();
        }
    }

    @Test
    void shouldStillDecideAfterManySpells() {
        for (int i = 0; i < 40; i++) {
            assertThat(batchesUntilSlow(LIMIT_NS)).isEqualTo(41);
            slowness.onBatch(Integer.MAX_VALUE, 0, LIMIT_NS);
        }
    }

    private int batchesUntilSlow(final long usedNs) {
        int count = 0;
        for (; !slowness.isSlow() && count < 1000; count++) {
            slowness.onBatch(1, usedNs, LIMIT_NS);
        }
        return count;
    }

    private int callsUntilQuick() {
        int count = 0;
        for (; slowness.isSlow() && count < 1_000_000; count++) {
            slowness.onBatch(1, 1, LIMIT_NS);
        }
        return count;
    }
}
