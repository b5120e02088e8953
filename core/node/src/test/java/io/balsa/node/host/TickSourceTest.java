package io.balsa.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TickSourceTest {
    private static final long TICK_NS = 10;

    @Test
    void shouldTickOncePerPeriod() {
        final TickSource ticks = new TickSource(TICK_NS, 100);
        int count = 0;

        for (long now = 100; now < 200; now++) {
            count += ticks.take(now) ? 1 : 0;
        }

        assertThat(count).isEqualTo(9);
    }

    @Test
    void shouldKeepThePeriodWhenCalledALittleLate() {
        final TickSource ticks = new TickSource(TICK_NS, 0);

        assertThat(ticks.take(13)).isTrue();
        assertThat(ticks.untilNextNs(13)).isEqualTo(7);
        assertThat(ticks.take(19)).isFalse();
        assertThat(ticks.take(20)).isTrue();
    }

    @Test
    void shouldTickOnceWhenTheProcessWasPaused() {
        final TickSource ticks = new TickSource(TICK_NS, 0);

        assertThat(ticks.take(1_000_000)).isTrue();
        assertThat(ticks.take(1_000_001)).isFalse();
        assertThat(ticks.untilNextNs(1_000_000)).isEqualTo(TICK_NS);
    }

    @Test
    void shouldProduceOnlyThePlannedTicksWhenPausedDuringASleep() {
        final TickSource ticks = new TickSource(TICK_NS, 0);
        final List<Long> late = new ArrayList<>();

        assertThat(ticks.beginSleep(3, 2)).isEqualTo(38);
        ticks.endSleep(1_000_000, late::add);

        assertThat(late).containsExactly(10L, 20L, 30L);
        assertThat(ticks.take(1_000_000)).isTrue();
        assertThat(ticks.take(1_000_001)).isFalse();
    }

    @Test
    void shouldTickWhenTheClockWrapsAround() {
        final TickSource ticks = new TickSource(TICK_NS, Long.MAX_VALUE - 3);

        assertThat(ticks.take(Long.MAX_VALUE)).isFalse();
        assertThat(ticks.take(Long.MIN_VALUE + 6)).isTrue();
    }
}
