package io.balsa.node.replica.requests;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The clock leaves the time of day only after a jump, and only for a while. */
class SteadyClockTest {
    private long passedMs;
    private long shiftMs = 10_000;
    private long pauseBeforeMs;
    private long pauseAfterMs;

    private final SteadyClock clock = new SteadyClock(this::read, () -> TimeUnit.MILLISECONDS.toNanos(passedMs));

    private long read() {
        passedMs += pauseBeforeMs + pauseAfterMs;
        return passedMs - pauseAfterMs + shiftMs;
    }

    @Test
    void shouldLengthenAShortJumpAndReturnToTheTimeOfDay() {
        assertThat(clock.timeMs(9_900, 0)).isEqualTo(10_000);
        shiftMs += 100;
        assertThat(clock.timeMs(0, 0)).isEqualTo(11_500);
        passedMs += 15_000;
        assertThat(clock.timeMs(0, 0)).isEqualTo(25_100);
    }

    @Test
    void shouldTakeNeitherAPauseNorACoarseClockForAJump() {
        pauseAfterMs = 300;
        assertThat(clock.timeMs(0, 0)).isEqualTo(10_000);
        pauseAfterMs = 0;
        pauseBeforeMs = 300;
        shiftMs += 16;
        assertThat(clock.timeMs(0, 0)).isEqualTo(10_616);
    }
}
