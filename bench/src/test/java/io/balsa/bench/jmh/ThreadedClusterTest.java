package io.balsa.bench.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.log.TemporaryFolder;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ThreadedClusterTest {
    @Slow
    @Test
    void shouldLetRequestsOutlastTheLongestComparison() throws IOException {
        try (ThreadedCluster cluster =
                new ThreadedCluster(new TemporaryFolder("balsa-bench-test-"), 1, 16, FixedAnswer::new)) {
            for (final ClientWay way : ClientWay.values()) {
                assertThat(cluster.clientConfig(way).build().requestTimeoutNs())
                        .isGreaterThanOrEqualTo(Duration.ofDays(1).toNanos());
            }
        }
    }
}
