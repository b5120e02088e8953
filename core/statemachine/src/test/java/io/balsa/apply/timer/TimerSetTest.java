package io.balsa.apply.timer;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.statemachine.StateMemory;
import io.balsa.testing.Slow;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimerSetTest {
    /** Replicas may change the form at different entries, even between two timers of one entry. */
    @Slow
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void shouldBehaveLikeTheWheelInBothForms(final long seed) {
        final Random random = new Random(seed);
        final TimerSet set = new TimerSet();
        final TimerQueue wheel = new TimerQueue();
        long time = 0;
        while (set.size() < 3 * TimerSet.FEW) {
            final long id = random.nextInt(2000) - 1000L;
            assertThat(set.expiryOf(id)).isEqualTo(wheel.expiryOf(id));
            switch (random.nextInt(5)) {
                case 0 -> assertThat(set.remove(id)).isEqualTo(wheel.remove(id));
                case 1 -> {
                    final TimerQueue.Step step = wheel.advance(time);
                    assertThat(set.advance(time)).isEqualTo(step);
                    if (step == TimerQueue.Step.EXPIRED) {
                        assertThat(set.expiredId()).isEqualTo(wheel.expiredId());
                        assertThat(set.expiredAt()).isEqualTo(wheel.expiredAt());
                    } else {
                        time += random.nextInt(10);
                    }
                }
                default -> {
                    final long expiry = time + 1 + random.nextInt(30);
                    set.put(id, expiry);
                    wheel.put(id, expiry);
                }
            }
            assertThat(set.hash()).isEqualTo(wheel.hash());
            assertThat(set.ids()).isEqualTo(wheel.ids().sorted().toArray()).hasSize(set.size());
        }
        set.clear();
        wheel.clear();
    }

    @Test
    void shouldFreeTheMemoryOfACrowdAndKeepTheRemainingTimers() {
        final TimerSet set = new TimerSet();
        LongStream.range(0, 200_000).forEach(id -> set.put(id, 10 + id));
        set.advance(1);
        LongStream.range(1_000, 200_000).forEach(set::remove);
        final long hash = set.hash();
        final long freeBytes = StateMemory.freeBytes();

        assertThat(set.advance(2)).isEqualTo(TimerQueue.Step.DONE);

        assertThat(StateMemory.freeBytes()).isGreaterThan(freeBytes + (2 << 20));
        assertThat(set.hash()).isEqualTo(hash);
        assertThat(set.nextExpiry()).isBetween(2L, 10L);
        set.clear();
    }
}
