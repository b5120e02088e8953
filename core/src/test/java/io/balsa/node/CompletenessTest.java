package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.backup.GroupBackups;
import io.balsa.backup.GroupSet;
import io.balsa.backup.PartialBackupException;
import io.balsa.client.ClientConfig;
import io.balsa.client.HostAdmin;
import io.balsa.client.Impairment;
import io.balsa.disk.FileDisk;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The cluster remembers its hosts and groups, and the tools compare what they see with that. */
@Slow
class CompletenessTest extends CountingHosts {
    @Test
    void shouldNameASilentHostAndItsGroupAfterARestart() {
        startApart(0);
        hosts.stop(2);
        restart(1);

        assertThat(run(1, "status --check"))
                .contains("groups: 2, ", "group 7: no replica found: host 2 does not answer. To do: start its hosts");
        assertThatThrownBy(() -> backups().create(folder()))
                .isInstanceOf(PartialBackupException.class)
                .hasMessageContainingAll("groups [7]", "host 2 does not answer");
        assertThat(GroupSet.verify(new FileDisk(), folder(), line -> {}).missingIds())
                .containsExactly(7);
        assertThatThrownBy(() -> backups().create(directory.resolve("other"), 2))
                .hasMessageContaining("groups [7]");
        assertThatThrownBy(() -> admin().create(7, 1, 1)).hasMessageContaining("the id belongs to a group");
    }

    @Thorough
    @ParameterizedTest(name = "placement={0}")
    @ValueSource(ints = {0, 1})
    void shouldDrainASilentHostOnlyWhenItsLastGroupIsGivenUp(final int placement) {
        startApart(placement);
        hosts.stop(2);
        final HostAdmin impatient =
                HostAdmin.of(config().requestTimeout(Duration.ofSeconds(2)).build());

        assertThatThrownBy(() -> impatient.drain(2, line -> {})).hasMessageContaining("remove 7 --on 2");
        assertThat(admin().survey().silentHosts()).hasSize(1);
        run(0, "hosts remove 7 --on 2");
        assertThat(run(0, "hosts drain 2")).contains("keep its disk");
        restart(1);
        add(1, 0);
        run(0, "status --check");

        hosts.start(2);
        awaitKnown(1, 2, 7);
        hosts.stop(2);
        assertThat(admin().survey().unseenGroups()).containsOnlyKeys(7);
    }

    @Test
    @Thorough
    void shouldMissAGroupUntilItsRemovalWhenItsOnlyDiskIsEmptied() {
        startApart(0);
        hosts.stop(2);
        startEmpty(2);

        assertThat(run(1, "status --check")).contains("group 7: no replica found: host 2 has lost its replica");
        assertThatThrownBy(() -> backups().create(folder())).hasMessageContaining("groups [7]");
        run(0, "hosts remove 7 --everywhere");
        run(0, "status --check");
    }

    @Test
    @Thorough
    void shouldForgetAGroupWhenItsHostRemovesIt() {
        startApart(0);

        Spin.join(hosts.host(2).remove(7));

        assertThat(run(0, "status --check")).contains("groups: 1, ");
    }

    @Thorough
    @ParameterizedTest(name = "emptied={0}, admin.users={1}")
    @CsvSource({"true, *", "false, *", "true, ''", "false, ''"})
    void shouldForgetAGroupThatEndsWhileItsHostIsDown(final boolean isEmptied, final String adminUsers) {
        start(3, settings -> settings.adminUsers(adminUsers));
        hosts.create(IntStream.of(0), 1);
        hosts.create(IntStream.of(7), 1, 2, 3);
        addToAll(1);
        Spin.until(() -> machine(3, 7).count == 1);
        awaitKnown(1, 3, 7);
        hosts.stop(3);

        Spin.join(hosts.host(1).end(7));
        restart(1);
        final RaftHost back = isEmptied ? startEmpty(3) : hosts.start(3);
        add(1, 0);

        Spin.poll(() -> hosts.inventory(3).hasEnded(7));
        assertThat(run(0, "status --check")).contains("groups: 1, ");
        backups().create(folder());
        Spin.until(() -> back.groups().length == 0);
        if (isEmptied) {
            assertThatThrownBy(() -> Spin.join(back.create(7, 1, 2, 3))).hasMessageContaining("was removed");
        }
    }

    @Test
    @Thorough
    void shouldRefuseAnEndedGroupWhenAllDisksWereReplaced() {
        startApart(0);
        admin().remove(7, 1);
        for (final int id : List.of(2, 1)) {
            hosts.stop(id);
            startEmpty(id);
            Spin.poll(() -> hosts.inventory(id).hasEnded(7));
        }

        for (final RaftHost host : List.of(hosts.host(1), hosts.host(2))) {
            assertThatThrownBy(() -> Spin.join(host.join(7, 2))).hasMessageContaining("removed from all hosts");
            assertThatThrownBy(() -> Spin.join(host.create(7, 1, 2))).hasMessageContaining("removed from all hosts");
        }
    }

    @Test
    @Thorough
    void shouldRefuseAJoinOfAnEndedGroupThatComesBeforeTheInventory() {
        startApart(0);
        admin().remove(7, 1);
        Spin.poll(() -> hosts.inventory(1).hasEnded(7));
        hosts.stop(1);
        hosts.stop(2);
        startEmpty(2);

        final CompletableFuture<Void> joined = hosts.host(2).join(7, 2);
        hosts.start(1);

        assertThatThrownBy(() -> Spin.join(joined)).hasMessageContaining("removed from all hosts");
    }

    @Test
    @Thorough
    void shouldMissALostGroupWhoseIdHasEndedBefore() {
        startApart(0);
        backups().create(folder());
        admin().remove(7, 1);
        backups().restore(folder().resolve("group-7.snapshot"), 7, 2);
        awaitKnown(1, 2, 7);

        hosts.stop(2);
        startEmpty(2);

        assertThat(run(1, "status --check")).contains("group 7: no replica found");
    }

    @Thorough
    @ParameterizedTest(name = "misses the restore={0}")
    @ValueSource(booleans = {false, true})
    void shouldKeepARestoredGroupWhenAnotherHostRepeatsTheEarlierEnd(final boolean missesRestore) {
        start(3, settings -> settings.adminUsers("*"));
        hosts.create(IntStream.of(7), 1, 2, 3);
        add(3, 7);
        backups().create(folder());
        List.of(3, 2, 1).forEach(id -> Spin.join(hosts.host(id).end(7)));
        if (missesRestore) {
            hosts.stop(3);
        }
        backups().restore(folder().resolve("group-7.snapshot"), 7, 2);
        final RaftHost repeating = missesRestore ? hosts.start(3) : hosts.host(3);
        awaitKnown(3, 2, 7);

        Spin.join(repeating.end(7));

        assertThat(admin().survey().groups()).containsOnlyKeys(7);
        assertThat(add(2, 7)).isEqualTo(2);
    }

    @Test
    @Thorough
    void shouldEnterAReplicaAgainWhenNoHostProvesThatItsLogHasEnded() {
        startApart(0);

        Spin.join(hosts.host(1).endId(7));

        awaitKnown(1, 2, 7);
        assertThat(hosts.inventory(1).endOf(7)).isPositive();
        assertThat(add(2, 7)).isEqualTo(2);
    }

    @Test
    @Thorough
    void shouldGrowAndBeWholeWhenTheFirstHostWasDrained() {
        startApart(0);
        admin().drain(1, line -> {});
        hosts.stop(1);
        final Member second = hosts.host(2).config().self();
        hosts.start(hosts.config(3).members(second).build());
        final ClientConfig both = ClientConfig.of(hosts.clientAddresses() + "," + second.clientAddress());
        Spin.until(() -> HostAdmin.of(both).survey().hosts().containsKey(3));

        GroupBackups.of(both, line -> {}).create(folder());

        assertThat(GroupSet.verify(new FileDisk(), folder(), line -> {}).files())
                .containsOnlyKeys(0, 7);
    }

    @Test
    @Thorough
    void shouldRefuseARestoreWhenFewerHostsAreSilentThanAnyGroupHasVoters() {
        start(3, settings -> settings.adminUsers("*"));
        admin().create(0, 1, 1, 2, 3);
        backups().create(folder());
        admin().create(7, 1, 3);
        hosts.stop(3);

        assertThatThrownBy(() -> backups().restore(folder().resolve("group-0.snapshot"), 7, 1, 2))
                .hasMessageContainingAll("may run on silent hosts", "host 3 does not answer");
    }

    @Thorough
    @ParameterizedTest(name = "emptied={0}")
    @ValueSource(booleans = {false, true})
    void shouldIgnoreACreationWhenTheReplicaHasMovedAway(final boolean isEmptied) {
        startApart(0);
        admin().drain(2, line -> {});
        hosts.stop(2);

        final RaftHost host = isEmptied ? startEmpty(2) : hosts.start(2);
        Spin.join(host.create(7, 2));

        assertThat(host.groups()).isEmpty();
        assertThat(add(1, 7)).isEqualTo(2);
    }

    @Test
    @Thorough
    void shouldNotFoundAGroupAgainWhenAMajorityHasLostItsDisks() {
        start(4, settings -> settings);
        hosts.create(IntStream.of(7), 1, 2, 3);
        add(1, 7);
        List.of(1, 2).forEach(id -> awaitKnown(4, id, 7));
        List.of(1, 2, 3).forEach(hosts::stop);

        List.of(1, 2).forEach(this::startEmpty);
        List.of(1, 2).forEach(id -> Spin.join(hosts.host(id).create(7, 1, 2, 3)));

        assertThat(List.of(1, 2))
                .extracting(id -> hosts.host(id).group(7).status().impairment().cause())
                .containsOnly(Impairment.Cause.REJOIN);
    }

    @Test
    @Thorough
    void shouldRefuseACreationWhenTheClusterExistsAndAllItsDataIsSilent() {
        startApart(0);
        awaitKnown(2, 1, 0);
        List.of(1, 2).forEach(hosts::stop);
        final RaftHost emptied = hosts.start(hosts.config(1)
                .dataDirectory(directory.resolve("empty"))
                .set(NodeSetting.CLUSTER_EXISTS, 1)
                .build());

        assertThatThrownBy(() -> Spin.join(emptied.create(0, 1)))
                .hasMessageContaining("reaches no host that knows the groups");
        hosts.start(2);
        awaitKnown(1, 1, 0);
        Spin.join(emptied.create(0, 1));

        assertThat(emptied.group(0).status().impairment().cause()).isEqualTo(Impairment.Cause.REJOIN);
    }

    /** Host 1 has group 0. Host 2 is not in its settings, and has group 7. */
    private void startApart(final int placement) {
        start(1, settings -> settings.adminUsers("*").set(NodeSetting.PLACEMENT, placement));
        hosts.create(IntStream.of(0), 1);
        Spin.join(hosts.start(2).create(7, 2));
        add(1, 0);
        add(2, 7);
        awaitKnown(1, 2, 7);
    }

    private void awaitKnown(final int hostId, final int holderId, final int groupId) {
        Spin.poll(() -> hosts.inventory(hostId).holds(holderId, groupId));
    }

    private void restart(final int hostId) {
        hosts.stop(hostId);
        hosts.start(hostId);
    }

    private RaftHost startEmpty(final int hostId) {
        IoUtil.delete(directory.resolve("host-" + hostId).toFile(), false);
        return hosts.start(hostId);
    }

    private Path folder() {
        return directory.resolve("backup");
    }

    private ClientConfig.Builder config() {
        return ClientConfig.builder().members(hosts.clientAddresses());
    }

    private HostAdmin admin() {
        return HostAdmin.of(config().build());
    }

    private GroupBackups backups() {
        return GroupBackups.of(config().build(), line -> {});
    }
}
