package io.balsa.bench.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Slow;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

@Slow
class TransportPairTest {
    private static final long PAUSE_NS = TimeUnit.HOURS.toNanos(1);

    @Test
    void shouldKeepTheConnectionWhenAComparisonPausesTheBenchmark() throws IOException {
        final AtomicLong nowNs = new AtomicLong(System.nanoTime());
        try (TransportPair pair = new TransportPair(true, 16, 1, nowNs::incrementAndGet)) {
            final long before = pair.roundTrip();

            nowNs.addAndGet(PAUSE_NS);
            pair.roundTrip();

            assertThat(pair.roundTrip()).isEqualTo(before + 2);
        }
    }
}
