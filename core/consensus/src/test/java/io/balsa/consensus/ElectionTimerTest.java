package io.balsa.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ElectionTimerTest {
    /** The core skips all work until the next known deadline. */
    @Test
    void shouldWakeTheClockWhenAnExtensionBecomesShorter() {
        final TickClock clock = new TickClock();
        final ElectionTimer timer = new ElectionTimer(clock, 10, 20, 1);
        timer.prolong(100);
        clock.sleepUntil(timer.dueAtTick());

        timer.prolong(0);

        assertThat(clock.tick()).isTrue();
    }
}
