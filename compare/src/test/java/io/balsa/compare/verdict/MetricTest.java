package io.balsa.compare.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.ForkRecord.Iteration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which kind of time is used to judge a benchmark. */
class MetricTest {
    private static List<ForkRecord> forks(final double cpu, final @Nullable Double queued) {
        return IntStream.range(0, 6)
                .mapToObj(block -> new ForkRecord(
                        ForkRecord.SCHEMA_VERSION,
                        block,
                        block,
                        "A",
                        "Log.append",
                        Map.of(),
                        "ns/op",
                        100,
                        "2026-11-25T12:00:00Z",
                        1,
                        List.of(),
                        List.of(new Iteration(100, cpu, 0, 0, null, null, 0.0, null, queued)),
                        Map.of(),
                        null,
                        null))
                .toList();
    }

    @ParameterizedTest(name = "{0} ns on a processor, {1} ns without one, of 100: {2}")
    @CsvSource({
        "98,     , PROCESSOR_TIME", // a calm machine
        "25,   74, PROCESSOR_TIME", // a busy one
        "25,  130, PROCESSOR_TIME", // one so busy that threads also wait between iterations
        "25,    0, WALL_TIME", // it sleeps, or waits for a disk
        "25,     , WALL_TIME", // an older record of either
        "60,   10, WALL_TIME",
        "300,   0, WALL_TIME" // other threads do a part of the work
    })
    void shouldUseProcessorTimeWhenABenchmarkAlwaysComputes(
            final double cpu, final @Nullable Double queued, final Metric expected) {
        assertThat(Metric.choose(forks(cpu, queued), forks(cpu, queued))).isEqualTo(expected);
        assertThat(Metric.choose(forks(98, null), forks(25, 0.0))).isEqualTo(Metric.WALL_TIME);
    }
}
