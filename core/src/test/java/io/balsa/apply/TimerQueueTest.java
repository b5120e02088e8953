package io.balsa.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.statemachine.Timers;
import io.balsa.testing.Seeds;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The queue behaves like a sorted map, after any sequence of operations. */
class TimerQueueTest {
    private static final int SEEDS = 100;
    private static final int STEPS = 2_000;

    @Test
    void shouldReturnTimersInTheOrderOfExpiryAndId() {
        Seeds.forEach(TimerQueueTest.class, SEEDS, TimerQueueTest::run);
    }

    private static void run(final long seed) {
        final Random random = new Random(seed);
        final Map<Long, Long> model = new HashMap<>();
        final TimerQueue queue = new TimerQueue();
        final int ids = 1 + random.nextInt(500);
        final int times = 1 + random.nextInt(1_000);
        for (int step = 0; step < STEPS; step++) {
            final long id = random.nextLong(ids) - ids / 2;
            switch (random.nextInt(5)) {
                case 0 -> assertThat(queue.remove(id)).isEqualTo(model.remove(id) != null);
                case 1 -> removeFirst(queue, model);
                default -> {
                    final long expiry = random.nextInt(times);
                    queue.put(id, expiry);
                    model.put(id, expiry);
                }
            }
            assertThat(queue.size()).isEqualTo(model.size());
            assertThat(queue.expiryOf(id)).isEqualTo(model.getOrDefault(id, Timers.NOT_SCHEDULED));
        }
        final TimerQueue copy = copyOf(queue);
        while (queue.size() > 0) {
            assertThat(copy.firstId()).isEqualTo(queue.firstId());
            copy.remove(copy.firstId());
            removeFirst(queue, model);
        }
        assertThat(queue.firstExpiry()).isEqualTo(Timers.NOT_SCHEDULED);
    }

    private static void removeFirst(final TimerQueue queue, final Map<Long, Long> model) {
        model.entrySet().stream()
                .min(Comparator.comparingLong(Map.Entry<Long, Long>::getValue).thenComparing(Map.Entry::getKey))
                .ifPresent(first -> {
                    assertThat(queue.firstExpiry()).isEqualTo(first.getValue());
                    assertThat(queue.firstId()).isEqualTo(first.getKey());
                    assertThat(queue.remove(first.getKey())).isTrue();
                    model.remove(first.getKey());
                });
    }

    private static TimerQueue copyOf(final TimerQueue queue) {
        final TimerQueue copy = new TimerQueue();
        copy.put(1, 1);
        copy.clear();
        final TimerQueue.View view = queue.view();
        for (int place = 0; place < view.size(); place++) {
            copy.put(view.idAt(place), view.expiryAt(place));
            assertThat(copy.idAt(place)).isEqualTo(view.idAt(place));
        }
        return copy;
    }
}
