package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.backup.GroupBackups;
import io.balsa.backup.ReplayedState;
import io.balsa.client.ClientConfig;
import io.balsa.client.GroupClient;
import io.balsa.client.StatusProbe;
import io.balsa.node.PurseMachine.Kind;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** A backup chooses among the three replicas of a group. */
class BackupSourceTest extends SplittingHosts {
    private final Queue<String> notes = new ConcurrentLinkedQueue<>();

    @Thorough
    @Test
    void shouldAskTheNextReplicaWhenOneCannotWriteASnapshot() {
        start(3, false);
        for (int healthyId = 1; healthyId <= 3; healthyId++) {
            for (int id = 1; id <= 3; id++) {
                catchUp(id, 0);
                purse(id, 0).beforeWrite = id == healthyId
                        ? () -> {}
                        : () -> {
                            throw new UncheckedIOException(new IOException("failed by the test"));
                        };
            }
            Spin.join(send(0, Kind.ADD, 1));

            assertThat(savedCoins("from-" + healthyId)).isEqualTo(100 + healthyId);
        }
        assertThat(notes).anyMatch(note -> note.contains("could not write its snapshot"));
    }

    @Thorough
    @Test
    void shouldAskTheNextReplicaWhenAHostRefusesTheCaller() {
        start(3, false);
        for (int id = 2; id <= 3; id++) {
            hosts.stop(id);
            hosts.start(hosts.config(id).adminUsers("anna").build());
            catchUp(id, 0);
        }

        assertThat(savedCoins("all")).isEqualTo(100);
    }

    @Thorough
    @Test
    void shouldSaveTheStateOfTheMajorityAndWarnWhenReplicasDiffer() {
        final Map<Integer, PurseMachine> purses = new ConcurrentHashMap<>();
        hosts = new TestHosts(
                directory,
                3,
                (hostId, groupId) -> purses.computeIfAbsent(hostId, id -> new PurseMachine()),
                config -> config.set(NodeSetting.STATE_COMPARE_ENTRIES, 20));
        hosts.create(IntStream.of(0), 1, 2, 3);
        client = GroupClient.open(hosts.clientAddresses());
        Spin.join(send(0, Kind.ADD, 100));
        IntStream.rangeClosed(1, 3).forEach(id -> catchUp(id, 0));
        // Among equal replicas, a backup asks the last follower first.
        final int oddId = hosts.leader(0).status().leaderId() == 3 ? 2 : 3;
        purses.get(oddId).coins = 7;
        purses.values().forEach(purse -> purse.hasHash = true);
        try (StatusProbe probe = StatusProbe.of(hosts.clientAddresses().split(",", -1)[oddId - 1], 45)) {
            probe.group(0);
            Spin.until(() -> {
                Spin.join(send(0, Kind.ADD, 0));
                return probe.ask(Duration.ofSeconds(30)).stateDifference().members() == 2;
            });
        }

        assertThat(savedCoins("all")).isEqualTo(100);
        assertThat(notes).anyMatch(note -> note.contains("replicas differ") && note.contains(oddId + "=2"));
    }

    private long savedCoins(final String name) {
        final Path folder = directory.resolve(name);
        GroupBackups.of(ClientConfig.of(hosts.clientAddresses()), notes::add).create(folder);
        try (ReplayedState state = ReplayedState.of(folder.resolve("group-0.snapshot"), new PurseMachine())) {
            return new UnsafeBuffer(state.query(new byte[1])).getLong(0);
        }
    }
}
