package io.balsa.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.rig.Background;
import io.balsa.rig.Ports;
import io.balsa.testing.Allocation;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What must not grow with the number of groups. */
@Thorough
class ManyGroupsTest extends CountingHosts {
    @ParameterizedTest
    @CsvSource({"1,0", "2,1"})
    void shouldAllocateNoMemoryInSteadyState(final int loops, final int applyThread) throws Exception {
        start(
                2,
                config -> config.set(NodeSetting.HOST_LOOPS, loops)
                        .set(NodeSetting.APPLY_THREAD, applyThread)
                        .set(NodeSetting.SEGMENT_BYTES, 16 << 20));
        hosts.create(IntStream.range(0, 50), 1, 2);
        addToAll(1);
        final GroupLoad load = new GroupLoad(16);
        final Allocation.Round round = () -> {
            for (int i = 0; i < 4; i++) {
                IntStream.range(0, 50)
                        .forEach(groupId ->
                                load.offer(hosts.host(1).group(groupId).client(), 2));
                load.finish();
            }
        };

        assertThat(Allocation.leastBytesPerRound(Allocation.ofCommitThreads(), round))
                .isZero();
    }

    /** With many creations at once, a replica learns its leader several cycles before the client port learns of the group. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldServeGroupsThatElectedTheirLeaderWhileOthersWereCreated(final int loops) {
        start(
                1,
                config -> config.set(NodeSetting.HOST_LOOPS, loops)
                        .set(NodeSetting.TICK_MS, 1)
                        .set(NodeSetting.HEARTBEAT_TICKS, 1)
                        .set(NodeSetting.ELECTION_TICKS, 5));

        hosts.create(IntStream.range(0, 2_000), 1);

        assertThat(addToAll(1)).hasSize(2_000).containsOnly(1L);
    }

    @Test
    void shouldNotTakeReplicasThatAreNoMembersForServingOnes() throws IOException {
        final int port = Ports.free();
        start(1, config -> config.set(NodeSetting.MONITORING_PORT, port));

        Spin.join(hosts.host(1).join(1, 1, 2));
        Spin.join(hosts.host(1).join(2, 2, 3));

        assertThat(get(port, "/readyz")).contains(" 503 ", "most groups cannot serve", "groups=1, without leader=1");
    }

    @Test
    void shouldNotTakeARemovedReplicaForLostBeforeTheNextTick() throws IOException {
        final int port = Ports.free();
        start(1, config -> config.set(NodeSetting.MONITORING_PORT, port).set(NodeSetting.TICK_MS, 200));
        hosts.create(IntStream.range(0, 5), 1);
        Spin.until(() -> hosts.metric(1, "balsa_groups_led") == 5);

        for (int left = 4; left > 0; left--) {
            Spin.join(hosts.host(1).remove(left));

            assertThat(get(port, "/readyz")).contains(" 200 ", "groups=" + left + ", without leader=0");
        }
    }

    @Test
    void shouldKeepMetricsPagesAndEventsShort() throws IOException {
        final int port = Ports.free();
        start(1, config -> config.set(NodeSetting.MONITORING_PORT, port).set(NodeSetting.HOST_LOOPS, 2));
        final long lines = get(port, "/metrics").lines().count();
        Spin.join(hosts.host(1).join(1000, 1, 2));
        assertThat(get(port, "/readyz")).contains(" 503 ", "without leader=1");
        assertThat(get(port, "/livez")).contains(" 200 ");

        hosts.create(IntStream.range(0, 400), 1);
        Spin.until(() -> hosts.metric(1, "balsa_groups_led") == 400);
        add(1, 1);
        Spin.join(hosts.host(1).remove(1));

        assertThat(get(port, "/metrics").lines().count()).isEqualTo(lines);
        assertThat(get(port, "/readyz")).contains(" 200 ", "groups=400, without leader=1");
        assertThat(hosts.metric(1, "balsa_commands_total")).isOne();
        assertThat(hosts.metric(1, "balsa_group_elections_won_total")).isEqualTo(400);
        hosts.stop(1);
        assertThat(events.linesWith(""))
                .hasSizeLessThan(100)
                .anyMatch(line -> line.contains("more events of this kind"));
    }

    @Test
    void shouldCountTheGroupsThatAreNotOpenYetAsWithoutLeader() throws IOException {
        final int port = Ports.free();
        start(1, config -> config.set(NodeSetting.MONITORING_PORT, port));
        hosts.create(IntStream.range(0, 3), 1);
        hosts.stop(1);
        final CompletableFuture<Void> isOpening = new CompletableFuture<>();
        final CompletableFuture<Void> mayOpen = new CompletableFuture<>();
        beforeMachine = groupId -> {
            isOpening.complete(null);
            Spin.join(mayOpen);
        };
        final CompletableFuture<Void> launched = Background.run(() -> hosts.start(1));
        Spin.join(isOpening);

        final String metrics = get(port, "/metrics");
        mayOpen.complete(null);
        Spin.join(launched);
        assertThat(metrics).containsPattern("(?m)^balsa_groups_without_leader\\S* 3\\b");
    }

    static String get(final int port, final String path) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.getOutputStream().write(("GET " + path + " HTTP/1.1\r\n\r\n").getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }
}
