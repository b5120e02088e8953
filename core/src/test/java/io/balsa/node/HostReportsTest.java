package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.apply.JournaledMachine;
import io.balsa.client.ClientConfig;
import io.balsa.client.HostAdmin;
import io.balsa.client.ReplicaReport;
import io.balsa.client.SnapshotRequest;
import io.balsa.disk.FileDisk;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What hosts report for {@code cluster status} and for the weights of a plan. */
class HostReportsTest extends CountingHosts {
    @Test
    @Thorough
    void shouldReportTheFilesAndTheLogOfAStateOnDisk() {
        hosts = new TestHosts(
                directory,
                1,
                (hostId, groupId) -> new JournaledMachine<>(new CountingMachine(), new FileDisk()),
                settings -> settings);
        hosts.create(IntStream.of(7), 1);
        IntStream.range(0, 5).forEach(i -> Spin.join(hosts.host(1).group(7).submit(new byte[20_000])));
        assertThat(report().sizeBytes()).as("the log").isBetween(99_000L, 110_000L);

        SnapshotRequest.send(
                ClientConfig.builder().members(hosts.clientAddresses()).group(7).build());
        Spin.until(() -> hosts.host(1).group(7).status().snapshotIndex() > 0);
        assertThat(report().sizeBytes()).as("the table of the machine").isBetween(10_000L, 50_000L);
        hosts.stop(1);
        hosts.start(1);
        Spin.join(hosts.host(1).group(7).query(CountingMachine.ADD));

        assertThat(report().sizeBytes()).as("after a restart").isBetween(10_000L, 50_000L);
        Spin.until(() -> report().queryCount() == 1);
    }

    @Test
    @Thorough
    void shouldNameTheHostsWhoseVersionIsLimitedTooLate() {
        final AtomicInteger limit = new AtomicInteger(2);
        hosts = new TestHosts(
                directory,
                2,
                (hostId, groupId) -> new CountingMachine(3),
                settings -> settings.set(NodeSetting.MAX_COMMAND_VERSION, limit.get()));
        hosts.create(IntStream.range(0, 3), 1, 2);
        addToAll(1);
        assertThat(run(0, "status")).doesNotContain("too late");

        limit.set(1);
        hosts.stop(1);
        hosts.start(1);
        addToAll(1);

        Spin.until(() -> run(0, "status").contains("hosts [1] got max.command.version too late"));
    }

    private ReplicaReport report() {
        return HostAdmin.of(ClientConfig.of(hosts.clientAddresses()))
                .survey(7)
                .groups()
                .get(7)
                .get(0);
    }

    @Test
    @Thorough
    void shouldShowTheCommandVersionsDuringAnUpgrade() {
        final Set<Integer> upgraded = ConcurrentHashMap.newKeySet();
        hosts = new TestHosts(
                directory,
                2,
                (hostId, groupId) -> new CountingMachine(upgraded.contains(hostId) ? 2 : 1),
                settings -> settings);
        hosts.create(IntStream.range(0, 3), 1, 2);
        addToAll(1);
        Spin.until(() -> !run(0, "status").contains("command version"));

        upgraded.add(1);
        hosts.stop(1);
        hosts.start(1);
        addToAll(1);
        assertThat(run(0, "status"))
                .contains(
                        "command version 1 is active, and 2 waits: groups=3",
                        "hosts [1] can apply command version 2",
                        "hosts [2] can apply command version 1");

        upgraded.add(2);
        hosts.stop(2);
        hosts.start(2);
        Spin.until(() -> !run(0, "status").contains("command version"));
        assertThat(run(0, "status --json")).contains("\"commandVersion\":2");
    }

    /** A replica that joins waits for all other voters. */
    @Test
    @Thorough
    void shouldCountTheReplicasThatStillCatchUp() {
        start(3, settings -> settings);
        hosts.create(IntStream.range(0, 2), 1, 2, 3);
        addToAll(1);
        IntStream.range(0, 2).forEach(id -> Spin.join(hosts.host(2).remove(id)));
        hosts.stop(3);
        IntStream.range(0, 2).forEach(id -> Spin.join(hosts.host(2).join(id, 1, 2, 3)));

        Spin.until(() -> run(0, "status").contains("replicas that still catch up: 2 on host 2"));
        hosts.start(3);

        Spin.until(() -> !run(0, "status").contains("catch up"));
    }
}
