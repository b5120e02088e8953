package io.balsa.simulation.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.node.NodeSetting;
import io.balsa.node.ReplicaView;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Resting groups lose the host of their leader. The timeouts are the defaults, and all times are simulated. */
class HostFailoverTest {
    private static final int ELECTION_MS = 400;
    private static final int AT_ONCE_MS = 30;

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa");

    private ScaleCluster cluster;
    private int groups;

    private void start(final int hosts, final int groupCount, final NodeSetting setting, final long value) {
        start(hosts, groupCount, new ScaleCluster(1, hosts, (id, settings) -> settings.set(setting, value)));
    }

    private void start(final int hosts, final int groupCount, final ScaleCluster started) {
        cluster = started;
        groups = groupCount;
        for (int id = 0; id < groups; id++) {
            cluster.create(IntStream.rangeClosed(1, hosts).toArray());
        }
        cluster.awaitCalls();
        cluster.awaitLeaders();
        submitToAll();
        cluster.passMs(2 * ELECTION_MS);
    }

    private int submitToAll() {
        IntStream.range(0, groups).forEach(id -> cluster.submit(id, new byte[1]));
        return cluster.awaitCalls();
    }

    private List<Long> terms(final int addedIfLedBy) {
        return IntStream.range(0, groups)
                .mapToObj(id -> leader(id).raft().term() + (cluster.leaderOf(id) == addedIfLedBy ? 1 : 0))
                .toList();
    }

    private ReplicaView leader(final int groupId) {
        return Objects.requireNonNull(
                cluster.host(cluster.leaderOf(groupId)).agents().replica(groupId));
    }

    /** Kills the host of the first leader. Returns the time until all groups have answered a client, each after one election at most. */
    private int failOver() {
        final int deadId = cluster.leaderOf(0);
        final List<Long> expected = terms(deadId);

        cluster.kill(deadId);
        final int ms = submitToAll();

        cluster.awaitLeaders();
        assertThat(terms(0)).isEqualTo(expected);
        return ms;
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"3, 1", "3, 2", "5, 1"})
    void shouldAnswerClientsAtOnceAfterAKill(final int hosts, final int loops) {
        start(hosts, 20, NodeSetting.HOST_LOOPS, loops);

        assertThat(failOver()).isLessThan(AT_ONCE_MS);
    }

    @Test
    void shouldDoSoWhenTheGroupsHaveRestedSinceARestart() {
        start(3, 20, NodeSetting.HOST_LOOPS, 1);
        final int restartedId = cluster.leaderOf(0) % 3 + 1;
        cluster.kill(restartedId);
        cluster.start(restartedId);
        cluster.passMs(4 * ELECTION_MS);

        assertThat(failOver()).isLessThan(AT_ONCE_MS);
    }

    @Test
    void shouldKeepAllLeadersThatOnlyOneFollowerCannotReach() {
        start(3, 20, NodeSetting.HOST_LOOPS, 1);
        final List<Long> before = terms(0);

        cluster.firewall(1, 2);
        cluster.passMs(5 * ELECTION_MS);

        assertThat(terms(0)).isEqualTo(before);
    }

    @Thorough
    @Test
    void shouldElectAFewGroupsAtATimeAndShareTheLeaders() {
        start(3, 1_500, NodeSetting.HOST_LOOPS, 1);
        final List<Long> expected = terms(3);

        cluster.kill(3);

        // About 500 elections, of which each of two hosts begins 64 per tick.
        assertThat(cluster.awaitLeaders()).isBetween(20, ELECTION_MS / 4);
        assertThat(terms(0)).isEqualTo(expected);
        assertThat(IntStream.range(0, groups).filter(id -> cluster.leaderOf(id) == 1))
                .hasSizeBetween(650, 850);
    }
}
