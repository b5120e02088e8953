package io.balsa.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Allocation;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TimeHistogramTest {
    private final TimeHistogram histogram = new TimeHistogram();

    @Test
    void shouldCountATimeInTheBucketWhoseLimitItDoesNotExceed() {
        histogram.record(0);
        histogram.record(10_000);
        histogram.record(10_001);
        histogram.record(TimeUnit.SECONDS.toNanos(10), 3);
        histogram.record(TimeUnit.SECONDS.toNanos(10) + 1);

        final TimeDistribution times = histogram.read();

        assertThat(times.count(0)).isEqualTo(2);
        assertThat(times.count(1)).isEqualTo(1);
        assertThat(times.count(TimeDistribution.BUCKETS - 2)).isEqualTo(3);
        assertThat(times.count(TimeDistribution.BUCKETS - 1)).isEqualTo(1);
        assertThat(times.count()).isEqualTo(7);
        assertThat(times.sumNs()).isEqualTo(20_001 + TimeUnit.SECONDS.toNanos(40) + 1);
    }

    @Test
    void shouldEstimateQuantilesWithinABucket() {
        histogram.record(15_000, 90);
        histogram.record(30_000, 10);

        final TimeDistribution times = histogram.read();

        assertThat(times.quantileNs(0.45)).isEqualTo(15_000);
        assertThat(times.quantileNs(0.9)).isEqualTo(20_000);
        assertThat(times.quantileNs(0.95)).isEqualTo(35_000);
        assertThat(times.quantileNs(1)).isEqualTo(50_000);
        assertThat(TimeDistribution.EMPTY.quantileNs(0.99)).isZero();
    }

    @Test
    void shouldReturnTheHighestLimitWhenTheQuantileIsAboveIt() {
        histogram.record(TimeUnit.MINUTES.toNanos(1));

        assertThat(histogram.read().quantileNs(0.5)).isEqualTo(TimeUnit.SECONDS.toNanos(10));
    }

    @Test
    void shouldReturnOnlyTheTimesSinceAnEarlierReading() {
        histogram.record(15_000, 5);
        final TimeDistribution earlier = histogram.read();
        histogram.record(30_000, 2);

        final TimeDistribution recent = histogram.read().since(earlier);

        assertThat(recent.count()).isEqualTo(2);
        assertThat(recent.count(2)).isEqualTo(2);
        assertThat(recent.sumNs()).isEqualTo(60_000);
    }

    @Test
    void shouldAllocateNoMemoryWhenItRecords() throws Exception {
        assertThat(Allocation.leastBytesPerRound(() -> {
                    for (int i = 0; i < 10_000; i++) {
                        histogram.record(i * 1_000L);
                    }
                }))
                .isZero();
    }
}
