package io.balsa.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Spin;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PacerTest {
    private final List<Long> waitsNs = new ArrayList<>();
    private final AtomicInteger wakeups = new AtomicInteger();
    private final CommandPort port = new CommandPort() {
        @Override
        public boolean offer(final long tag) {
            return true;
        }

        @Override
        public void poll(final AnswerHandler handler, final long maxWaitNs) {
            waitsNs.add(maxWaitNs);
        }

        @Override
        public void wakeup() {
            wakeups.incrementAndGet();
        }
    };

    @Test
    void shouldWakeAGeneratorThatWaitsInItsPortWhenTheRateIsLow() {
        try (Pacer pacer = new Pacer(port, System.nanoTime(), Arrivals.constant(19_999))) {
            pacer.start();
            pacer.await((tag, failure) -> {}, 1_000);

            Spin.until(() -> wakeups.get() > 1);
            assertThat(waitsNs).containsExactly(1_000L);
        }
    }

    @Test
    void shouldNeedNoWakeUpsWhenTheRateIsHigh() {
        try (Pacer pacer = new Pacer(port, System.nanoTime(), Arrivals.constant(20_000))) {
            pacer.start();
            for (int i = 0; i < 100; i++) {
                pacer.await((tag, failure) -> {}, Long.MAX_VALUE);
            }

            assertThat(wakeups).hasValue(0);
            assertThat(waitsNs).hasSize(100).containsOnly(0L);
        }
    }
}
