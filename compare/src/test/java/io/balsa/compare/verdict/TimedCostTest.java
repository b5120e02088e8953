package io.balsa.compare.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.comparison.SampleForks;
import io.balsa.compare.fork.ForkDetails;
import io.balsa.compare.fork.ForkRecord;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TimedCostTest {
    /** Returns a fork without a warm-up. Its first iteration is the slowest, and has a further cost. */
    private static List<ForkRecord> forks(final double bytes, final double firstBytes) {
        final List<ForkRecord.Iteration> iterations = Stream.of(bytes + firstBytes, bytes, bytes)
                .map(all -> new ForkRecord.Iteration(1, 1, all, 0, null, null, 0, null))
                .toList();
        final ForkDetails details = new ForkDetails(
                List.of(1.0, 6.0, 7.0),
                Map.of(),
                Map.of(),
                ForkDetails.Fixtures.PER_ITERATION,
                false,
                List.of(),
                Map.of());
        return List.of(SampleForks.fork(0, "A", "b", iterations, details));
    }

    @Test
    void shouldNotLetTheStartOfAForkHideACost() {
        assertThat(TimedCost.explains(100, forks(100, 1000), forks(200, 2000), ForkRecord.Iteration::allocatedBytes))
                .isTrue();
    }
}
