package io.balsa.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MetricsTextTest {

    @Test
    void shouldWriteEachTypeInTheFormatOfPrometheus() {
        final TimeHistogram times = new TimeHistogram();
        times.record(15_000, 2);
        times.record(60_000_000_000L);

        final String text = MetricsText.of(
                3,
                List.of(
                        new Metric.Counter("a_total", "All of it.", () -> 9_007_199_254L),
                        new Metric.Gauge("b_seconds", "Now.", () -> 0.25),
                        new Metric.Times("c_seconds", "Long.", times)));

        assertThat(text).startsWith("""
            # HELP a_total All of it.
            # TYPE a_total counter
            a_total{node_id="3"} 9007199254
            # HELP b_seconds Now.
            # TYPE b_seconds gauge
            b_seconds{node_id="3"} 0.25
            # HELP c_seconds Long.
            # TYPE c_seconds histogram
            c_seconds_bucket{node_id="3",le="0.00001"} 0
            c_seconds_bucket{node_id="3",le="0.00002"} 2
            """).endsWith("""
                c_seconds_bucket{node_id="3",le="10"} 2
                c_seconds_bucket{node_id="3",le="+Inf"} 3
                c_seconds_sum{node_id="3"} 60.00003
                c_seconds_count{node_id="3"} 3
                """);
    }
}
