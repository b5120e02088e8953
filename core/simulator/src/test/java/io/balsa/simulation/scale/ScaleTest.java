package io.balsa.simulation.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.sbe.peer.AnnouncementDecoder;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Thorough;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Thorough
class ScaleTest {
    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa");

    @Test
    void shouldServeAndGrowWithMoreHostsThanAGroupCanHaveMembers() {
        final int hosts = 66;
        final ScaleCluster cluster = new ScaleCluster(1, hosts, (id, settings) -> settings);
        // Hosts 2 and 66 would have the same bit in a mask of ids.
        cluster.create(2, 65, 66);
        cluster.awaitCalls();
        cluster.submit(0, new byte[1]);
        cluster.awaitCalls();
        cluster.awaitConnections();
        cluster.passMs(100);
        assertThat(cluster.host(hosts).bufferBytes()).isLessThan(4 << 20);

        final long before = cluster.sent(AnnouncementDecoder.TEMPLATE_ID);
        cluster.start(hosts + 1);
        cluster.awaitConnections();
        cluster.passMs(100);

        assertThat(cluster.sent(AnnouncementDecoder.TEMPLATE_ID) - before).isBetween(1L, 4L * hosts * hosts);
    }

    @Test
    void shouldConnectHostsThatShareNoGroupAndCreateOneOnThem() {
        final ScaleCluster cluster = new ScaleCluster(1, 1, (id, settings) -> settings);
        cluster.start(2);
        cluster.start(3);
        cluster.awaitConnections();
        cluster.create(1, 2);
        cluster.create(1, 3);
        cluster.awaitCalls();
        cluster.awaitLeaders();
        cluster.restart();
        cluster.awaitLeaders();
        assertThat(cluster.host(2).connections()).isEqualTo(2);

        cluster.create(2, 3);
        cluster.awaitCalls();
        cluster.awaitLeaders();

        assertThat(cluster.leaderOf(2)).isIn(2, 3);
    }

    @Test
    void shouldCountOnlyBeatsBetweenIdleHosts() {
        final ByteArrayOutputStream table = new ByteArrayOutputStream();

        ScaleRun.print(
                1,
                List.of(3),
                new PrintStream(table, true, StandardCharsets.UTF_8),
                new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8));

        assertThat(table.toString(StandardCharsets.UTF_8)).contains("| idle: messages per host and second | 25 |");
    }
}
