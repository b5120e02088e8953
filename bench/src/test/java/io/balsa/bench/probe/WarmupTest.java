package io.balsa.bench.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.balsa.rig.machine.ProcessUse;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WarmupTest {
    /** Plays a warm-up in which the processes use one processor. Both functions take the number of a slice. */
    private static WarmupRecord play(
            final double least,
            final double limit,
            final IntUnaryOperator rate,
            final IntUnaryOperator compilerPercent) {
        ProcessUse use = new ProcessUse(7_000_000_000L, 5_000_000_000L);
        final Warmup warmup = new Warmup(least, limit, use);
        for (int slice = 0; !warmup.isOver(); slice++) {
            use = use.plus(new ProcessUse(1_000_000_000, compilerPercent.applyAsInt(slice) * 10_000_000L));
            warmup.onSlice(rate.applyAsInt(slice), use);
        }
        return warmup.result();
    }

    @Test
    void shouldWaitForTheCompilerWhenTheRateIsLevel() {
        assertThat(play(12, 0, slice -> slice < 40 ? 500 : 1_000, slice -> slice < 40 ? 40 : 0))
                .isEqualTo(new WarmupRecord(50, 41.0, 16.0, null));
    }

    @Test
    void shouldWaitForTheRateWhenThereIsNoCompiler() {
        assertThat(play(12, 0, slice -> 100 * Math.min(20, slice + 1), slice -> 0))
                .isEqualTo(new WarmupRecord(27, 18.0, 0.0, null));
    }

    @Test
    void shouldKeepTheShortestTimeWhenAllIsSteady() {
        assertThat(play(30, 0, slice -> 1_000, slice -> 0)).isEqualTo(new WarmupRecord(30, 1.0, 0.0, null));
    }

    @ParameterizedTest
    @CsvSource({"12, 0, 120", "12, 20, 20", "12, 3, 3", "0.2, 0, 0.2", "2.5, 0, 2.5", "1, 30, 30"})
    void shouldRemarkWhenTheLimitIsReached(final double least, final double limit, final double seconds) {
        final WarmupRecord result = play(least, limit, slice -> 1_000, slice -> 25);

        assertThat(result.seconds()).isCloseTo(seconds, within(1e-9));
        assertThat(result.fullSpeedSeconds()).isNull();
        assertThat(result.remark()).contains("25%", "warmup.limit.seconds");
    }

    @Test
    void shouldNotCountAsWarmWhenTheTimesAreUnknown() {
        final Warmup warmup = new Warmup(12, 0, ProcessUse.NONE);

        while (!warmup.isOver()) {
            warmup.onSlice(1_000, ProcessUse.NONE);
        }

        assertThat(warmup.result().seconds()).isEqualTo(12);
        assertThat(warmup.result().fullSpeedSeconds()).isNull();
        assertThat(warmup.result().remark()).contains("may be cold");
    }

    @Test
    void shouldEndColdWhenTheCommandHasNoMoreTime() {
        final Warmup warmup = new Warmup(12, 0, ProcessUse.NONE).until(() -> true);

        warmup.onSlice(1_000, new ProcessUse(10, 5));

        assertThat(warmup.isOver()).isTrue();
        assertThat(warmup.result().remark()).contains("50%", "--minutes");
    }
}
