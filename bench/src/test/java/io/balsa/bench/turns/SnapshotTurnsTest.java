package io.balsa.bench.turns;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.cluster.InProcessCluster;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.stats.LatencySummary;
import io.balsa.bench.turns.SnapshotTurns.Round;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvEntry;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotTurnsTest {
    private static final int MEGABYTES = 2;

    @TempDir
    private Path place;

    @Thorough
    @Test
    void shouldHoldAsMuchAsWasAskedForWhenTheStoreIsFilled() throws IOException {
        final RunDirectory files = RunDirectory.create(place, Instant.EPOCH, "test", "abc");
        try (InProcessCluster cluster = InProcessCluster.create(place, files.nodes(), NodeProfile.ofDefaults())) {
            cluster.start();
            try (KvClient client = KvClient.connect(cluster.clientConfig().build())) {
                SnapshotTurns.fill(cluster, MEGABYTES);

                final KvEntry first = client.get("state/0000000000".getBytes(UTF_8));
                assertThat(first).isNotNull();
                assertThat(client.scan("state/".getBytes(UTF_8), null, 1_000, true)
                                .entries())
                        .hasSize((MEGABYTES << 20) / first.value().length);
            }
        }
    }

    @Test
    void shouldCompareTheSlowestInAThousandWhenARoundIsOver() {
        assertThat(new Round(latencies(8), latencies(12)).ratio()).isEqualTo(1.5);
    }

    private static LatencySummary latencies(final long p999Ns) {
        return new LatencySummary(1_000, 1, 1, 2, 3, p999Ns, 99);
    }
}
