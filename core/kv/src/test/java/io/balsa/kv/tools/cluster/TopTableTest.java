package io.balsa.kv.tools.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.StateDifference;
import io.balsa.client.StatusReport;
import io.balsa.codec.sbe.client.NodeRole;
import io.balsa.codec.sbe.client.SyncMode;
import io.balsa.monitoring.TimeDistribution;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopTableTest {
    private final TopTable table = new TopTable();

    @Test
    void shouldShowWhatEachNodeDidBetweenTwoReports() {
        add(report(1, NodeRole.LEADER, 1_000, 500, 0, 10), report(1, NodeRole.LEADER, 3_000, 2_500, 60, 110));
        add(report(2, NodeRole.FOLLOWER, 1_000, 500, 0, 0), report(2, NodeRole.FOLLOWER, 3_000, 2_480, 20, 0));
        table.add(3, "c:1", null, null);

        final List<String> lines = table.lines(200);

        assertThat(lines.get(0)).isEqualTo("node 1 leads, 2 of 3 nodes answer, 1000 writes/s, 40 reads/s");
        assertThat(lines.get(2)).startsWith("node  role       writes/s  reads/s  commit p50  commit p99");
        assertThat(lines.get(3)).matches("1 +leader +1000 +30 +1\\.5ms +2\\.0ms .*");
        assertThat(lines.get(4)).matches("2 +follower +990 +10 +- +- .*");
        assertThat(lines.get(5)).matches("3 +no answer( +-)+  c:1");
    }

    @Test
    void shouldShowNoRatesWhenANodeWasRestarted() {
        add(report(1, NodeRole.FOLLOWER, 60_000, 500, 0, 0), report(1, NodeRole.FOLLOWER, 200, 500, 0, 0));

        assertThat(table.lines(200).get(0)).startsWith("NO LEADER, 1 of 1 nodes answer, 0 writes/s");
        assertThat(table.lines(200).get(3)).matches("1 +follower +- +- .*");
    }

    @Test
    void shouldOmitColumnsWhenTheTerminalIsNarrow() {
        add(report(1, NodeRole.LEADER, 1_000, 0, 0, 0), report(1, NodeRole.LEADER, 2_000, 7, 0, 0));

        assertThat(table.lines(60).subList(2, 4)).allMatch(line -> line.length() <= 60);
        assertThat(table.lines(60).get(2)).contains("role", "writes/s", "commit p99", "behind");
    }

    @ParameterizedTest
    @CsvSource({"0, 0us", "999_400, 999us", "1_250_000, 1.3ms", "85_200_000, 85ms", "1_500_000_000, 1.5s"})
    void shouldShowTimesInAReadableUnit(final String timeNs, final String text) {
        assertThat(TopTable.time(Long.parseLong(timeNs.replace("_", "")))).isEqualTo(text);
    }

    private void add(final StatusReport before, final StatusReport now) {
        table.add(now.nodeId(), "a:1", now, NodeRates.between(before, now));
    }

    /** @param commits number of commits that took between 1 and 2 ms */
    private static StatusReport report(
            final int nodeId,
            final NodeRole role,
            final long uptimeMs,
            final long commands,
            final long queries,
            final long commits) {
        final long[] commitTimes = new long[TimeDistribution.BUCKETS];
        commitTimes[7] = commits;
        return new StatusReport(
                7,
                nodeId,
                role,
                1,
                1,
                1,
                9,
                9,
                9,
                0,
                0,
                SyncMode.EVERY_BATCH,
                40,
                uptimeMs,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                commands,
                queries,
                0,
                0,
                0,
                0,
                "/data",
                0,
                0,
                0,
                TimeDistribution.ofCounts(commitTimes),
                TimeDistribution.EMPTY,
                5_000_000,
                StateDifference.NONE,
                0,
                false,
                false,
                0,
                0);
    }
}
