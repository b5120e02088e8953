package io.balsa.bench.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.cluster.Topology;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedSyncProbeTest {
    @Test
    void shouldMeasureOneSyncWhenThereIsNoTime(@TempDir final Path directory) throws IOException, InterruptedException {
        final SharedSyncProbe probe = SharedSyncProbe.run(directory, 3, 0);

        assertThat(probe.latencies().getTotalCount()).isEqualTo(3);
        assertThat(probe.quorumLatencies(1, new long[2]).getMinValue()).isPositive();
    }

    /** A commit waits for any two disks out of three. */
    @Test
    void shouldCountTheSecondOfThreeWhenOneDiskIsSlow() {
        assertThat(quorumOf(300, 110, 115)).isEqualTo(115);
        assertThat(quorumOf(100, 410, 115)).isEqualTo(115);
        assertThat(quorumOf(100, 115, 410)).isEqualTo(115);
    }

    private static long quorumOf(final long... syncNs) {
        return CommitLimit.quorumNs(node -> syncNs[node], 0, new long[syncNs.length - 1]);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 0, 0, 110",
        "3, 0, 0, 120",
        "3, 1, 0, 2000120",
        "3, 0, 5, 120",
        "2, 1, 5, 12000120",
        "4, 1, 5, 2000120"
    })
    void shouldWaitOnlyForTheNearestMajority(final int nodes, final int delayMs, final int slowMs, final long limitNs) {
        final Topology topology = new Topology(nodes, delayMs, slowMs, List.of(), List.of());

        assertThat(CommitLimit.of(10, 100, 0, topology.addedRoundTripsNs()).ownDiskNs())
                .isEqualTo(limitNs);
    }
}
