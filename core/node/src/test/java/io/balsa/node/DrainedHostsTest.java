package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.backup.GroupBackups;
import io.balsa.client.ClientConfig;
import io.balsa.client.HostAdmin;
import io.balsa.node.PurseMachine.Kind;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A drained host gets no replica until it is readmitted. These hosts begin without placement. */
@Slow
class DrainedHostsTest extends SplittingHosts {
    private static final String REFUSAL = "cluster hosts readmit 1";

    @Test
    void shouldNotRefillAHostByLaterDrainsBalancesOrSplits() {
        startWithSpares(6);
        admin().create(1, 8, 1, 2, 3);

        admin().drain(1, line -> {});
        IntStream.rangeClosed(1, 6).forEach(hosts::kill);
        IntStream.rangeClosed(1, 6).forEach(hosts::start);
        awaitHosts(6);
        admin().drain(2, line -> {});
        admin().drain(3, line -> {});
        Spin.join(send(0, Kind.SPLIT, 20));
        admin().balance(line -> {});

        assertThat(IntStream.of(1, 2, 3)).allMatch(id -> hosts.host(id).groups().length == 0);
        assertThat(admin().survey().drainedHosts()).containsExactly(1, 2, 3);
        admin().readmit(2, line -> {});
        admin().balance(line -> {});
        assertThat(hosts.host(1).groups()).isEmpty();
        assertThat(hosts.host(2).groups()).isNotEmpty();
    }

    @Test
    void shouldRefuseCreationsJoinsAndRestoresUntilTheHostIsReadmitted() {
        startWithSpares(4);
        final GroupBackups backups = GroupBackups.of(ClientConfig.of(hosts.clientAddresses()), line -> {});
        final Path file = directory.resolve("saved");
        backups.createOfGroup(0, file);
        admin().drain(1, line -> {});

        assertThatThrownBy(() -> admin().create(5, 1, 1, 2, 3)).hasMessageContaining(REFUSAL);
        for (final int hostId : new int[] {1, 2}) {
            assertThatThrownBy(() -> Spin.join(hosts.host(hostId).create(5, 1, 2, 3)))
                    .hasMessageContaining(REFUSAL);
        }
        assertThatThrownBy(() -> admin().join(0, 1)).hasMessageContaining(REFUSAL);
        assertThatThrownBy(() -> Spin.join(hosts.host(1).join(0, 1, 2, 3))).hasMessageContaining(REFUSAL);
        assertThatThrownBy(() -> backups.restore(file, 6, 1, 2, 3)).hasMessageContaining(REFUSAL);
        assertThatThrownBy(() -> backups.replace(file, 0, 1, 2, 3)).hasMessageContaining(REFUSAL);
        Spin.join(hosts.host(1).create(0, 1, 2, 3));
        admin().create(0, 1, 1, 2, 3);
        assertThat(hosts.host(1).groups()).isEmpty();
        assertThat(admin().survey().groups()).containsOnlyKeys(0);

        admin().readmit(1, line -> {});
        admin().create(5, 1, 1, 2, 3);
        backups.restore(file, 6, 1, 2, 3);
        assertThat(hosts.host(1).groups()).containsExactly(5, 6);
    }

    @Test
    void shouldKeepAHostDrainedThatWasDownDuringItsDrain() {
        startWithSpares(4);
        hosts.kill(1);
        admin().drain(1, line -> {});

        hosts.start(1);
        awaitHosts(4);
        admin().create(1, 8, 2, 3, 4);
        admin().balance(line -> {});

        assertThat(hosts.host(1).groups()).isEmpty();
    }

    @Test
    void shouldServeSplitAndSayHowToGoBackAfterAFailedDrain() {
        start(3, false);
        final HostAdmin impatient = HostAdmin.of(ClientConfig.builder()
                .members(hosts.clientAddresses())
                .requestTimeout(Duration.ofSeconds(1))
                .build());

        assertThatThrownBy(() -> impatient.drain(1, line -> {})).hasMessageContaining(REFUSAL);

        Spin.join(send(0, Kind.SPLIT, 1));
        catchUp(1, 1);
        assertThat(admin().survey().drainedHosts()).containsExactly(1);
    }

    @Test
    void shouldStayEmptyWhenPlacementIsTurnedOnLater() {
        startWithSpares(5);
        admin().drain(1, line -> {});
        admin().create(1, 12, 2, 3, 4);

        IntStream.rangeClosed(1, 5).forEach(hosts::stop);
        IntStream.rangeClosed(1, 5)
                .forEach(id -> hosts.start(hosts.config(id)
                        .set(NodeSetting.PLACEMENT, 1)
                        .set(NodeSetting.PLACEMENT_REPLACE_MS, 2_000)
                        .build()));

        Spin.until(() -> hosts.host(5).groups().length >= 6);
        assertThat(hosts.host(1).groups()).isEmpty();
    }

    private void startWithSpares(final int hostCount) {
        start(3, false);
        IntStream.rangeClosed(4, hostCount).forEach(hosts::start);
        awaitHosts(hostCount);
    }

    private void awaitHosts(final int count) {
        Spin.until(() -> admin().survey().hosts().size() == count);
    }
}
