package io.balsa.apply;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlownessTest {
    private static final long LIMIT_NS = 1000;

    private final Slowness slowness = new Slowness();

    @Test
    void shouldNeedSeveralSlowBatchesHoweverLongTheyAre() {
        assertThat(batchesUntilSlow(1_000_000 * LIMIT_NS)).isEqualTo(6);
    }

    @Test
    void shouldNeedOnlyOneVeryLongBatchOnceItHasBeenSlow() {
        batchesUntilSlow(LIMIT_NS);
        callsUntilQuick();

        assertThat(batchesUntilSlow(42 * LIMIT_NS)).isOne();
    }

    /** Both kinds of batches use up their time: one by its many calls, the other by one slow call among them. */
    @ParameterizedTest
    @CsvSource({"17, 1, false", "256, 10, false", "31, 16, true"})
    void shouldJudgeALongBatchByTheTimeOfItsCalls(final int count, final int limits, final boolean isSlow) {
        IntStream.range(0, 1000).forEach(_ -> slowness.onBatch(count, limits * LIMIT_NS, LIMIT_NS));

        assertThat(slowness.isSlow()).isEqualTo(isSlow);
    }

    @Test
    void shouldNeedFarMoreQuickCallsAfterEachSlowSpell() {
        for (final int expected : new int[] {2560, 40_960, 655_360}) {
            assertThat(batchesUntilSlow(LIMIT_NS)).isEqualTo(43);
            assertThat(callsUntilQuick()).isEqualTo(expected);
        }
    }

    @Test
    void shouldForgetALongSlowSpellAsSoonAsAShortOne() {
        IntStream.range(0, 100_000).forEach(_ -> slowness.onBatch(1, 8 * LIMIT_NS, LIMIT_NS));

        assertThat(callsUntilQuick()).isEqualTo(2560);
    }

    @ParameterizedTest
    @CsvSource({"100, 1, 8", "39, 1, 2", "70, 31, 16", "1, 40, 2", "2000, 1, 400"})
    void shouldStaySlowWhileSomeCallsAre(final int quickCount, final int countInSlowBatch, final int limits) {
        batchesUntilSlow(LIMIT_NS);

        for (int i = 0; i < 10_000; i++) {
            slowness.onBatch(quickCount, LIMIT_NS / 2, LIMIT_NS);
            slowness.onBatch(countInSlowBatch, limits * LIMIT_NS, LIMIT_NS);
            assertThat(slowness.isSlow()).isTrue();
        }
    }

    @Test
    void shouldStillDecideAfterManySpells() {
        for (int i = 0; i < 40; i++) {
            assertThat(batchesUntilSlow(LIMIT_NS)).isEqualTo(43);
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
