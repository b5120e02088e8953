package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.backup.GroupBackups;
import io.balsa.client.ClientConfig;
import io.balsa.client.GroupClient;
import io.balsa.client.HostAdmin;
import io.balsa.kv.tools.data.StoreBackup;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An id means one group on all hosts, from its creation to its end. */
@Slow
class GroupLifeTest extends CountingHosts {
    private static final String TAKEN = "another group has or had this id";
    private static final String WAITS = "too few hosts answer";

    @ParameterizedTest(name = "replicas={0}")
    @ValueSource(ints = {3, 1})
    void shouldFoundNothingAfterARestoreOfAllGroups(final int replicas) {
        start(5, settings -> settings);
        hosts.create(IntStream.range(0, 5), 1, 2, 3);
        addToAll(1);
        backups().create(folder());
        hosts.close();
        final Path restored = directory.resolve("new");
        assertThat(StoreBackup.commandLine(System.out)
                        .execute(
                                "restore",
                                folder().toString(),
                                "--to",
                                restored.toString(),
                                "--cluster-id",
                                "8",
                                "--nodes",
                                "5",
                                "--replicas",
                                "" + replicas))
                .isZero();
        directory = restored;
        start(5, settings -> settings.clusterId(8).set(NodeSetting.CLUSTER_EXISTS, 1));

        hosts.create(IntStream.range(0, 5), 1, 2, 3);
        admin().create(0, 5, 1, 2, 3);

        assertThat(admin().survey().groups().values()).hasSize(5).allMatch(all -> all.size() == replicas);
        assertThat(IntStream.range(0, 5).mapToLong(this::addAnywhere)).containsOnly(2L);
    }

    @Test
    @Thorough
    void shouldAcceptTheUsualCreationAfterADrainAndAReplace() {
        start(4, settings -> settings.adminUsers("*"));
        hosts.create(IntStream.of(7), 1, 2, 3);
        add(1, 7);
        admin().drain(3, line -> {});
        backups().create(folder());
        backups().replace(folder(), 7);
        IntStream.rangeClosed(1, 4).forEach(hosts::stop);
        IntStream.rangeClosed(1, 4).forEach(hosts::start);

        hosts.create(IntStream.of(7), 1, 2, 3);
        admin().create(7, 1, 1, 2, 3);

        assertThat(hosts.host(3).groups()).isEmpty();
        assertThat(addAnywhere(7)).isEqualTo(2);
    }

    @Test
    @Thorough
    void shouldAcceptTheOneCallWhenItsHostsWereDrainedAndStopped() {
        start(2, settings -> settings.adminUsers("*"));
        admin().create(7, 1, 2);
        add(2, 7);
        admin().drain(2, line -> {});
        hosts.stop(2);

        admin().create(7, 1, 2);

        assertThat(add(1, 7)).isEqualTo(2);
    }

    @Test
    void shouldRefuseAnIdThatOtherHostsHaveJustTaken() {
        start(2, settings -> settings);
        hosts.create(IntStream.of(7), 1);

        assertThatThrownBy(() -> Spin.join(hosts.host(2).create(7, 2))).hasMessageContaining(TAKEN);
        assertThatThrownBy(() -> admin().create(7, 1, 2)).hasMessageContaining(TAKEN);
        Spin.join(hosts.host(1).remove(7));
        Spin.poll(() -> !hosts.inventory(2).holds(1, 7));
        assertThatThrownBy(() -> Spin.join(hosts.host(2).create(7, 2))).hasMessageContaining(TAKEN);
    }

    @Test
    void shouldGiveAnIdToAtMostOneOfTwoCreationsAtTheSameMoment() {
        start(2, settings -> settings);

        IntStream.range(0, 200)
                .boxed()
                .flatMap(groupId ->
                        IntStream.of(1, 2).mapToObj(id -> hosts.host(id).create(groupId, id)))
                .toList()
                .forEach(created -> Spin.until(created::isDone));

        assertThat(admin().survey().groups().values()).allMatch(replicas -> replicas.size() == 1);
    }

    @Test
    @Thorough
    void shouldWaitWhenOnlyASilentHostCanKnowTheId() {
        start(3, settings -> settings);
        hosts.create(IntStream.of(0), 1, 2, 3);
        hosts.stop(3);
        admin().create(7, 1, 1, 2, 3);
        add(1, 7);
        List.of(1, 2).forEach(hosts::stop);
        IoUtil.delete(directory.resolve("host-1").toFile(), false);
        List.of(1, 3).forEach(hosts::start);
        Spin.poll(() -> hosts.inventory(1).holds(3, 0));
        hosts.stop(1);
        hosts.start(1);

        final List<CompletableFuture<Void>> created =
                List.of(hosts.host(1).create(7, 1, 2, 3), hosts.host(3).create(7, 1, 2, 3));

        Spin.poll(() -> events.linesWith(WAITS).size() == 2);
        assertThat(created).noneMatch(CompletableFuture::isDone);
        assertThatThrownBy(() -> admin().create(7, 1, 1, 2, 3)).hasMessageContaining(WAITS);
        hosts.start(2);
        created.forEach(Spin::join);
        assertThat(addAnywhere(7)).isEqualTo(2);
    }

    @Test
    void shouldCreateAGroupOnAMemberThatIsDownWithOneCall() {
        start(3, settings -> settings);
        admin().create(0, 1, 1, 2, 3);
        hosts.stop(3);

        run(0, "hosts create 1-3 --on 1,2,3");
        addToAll(1);
        hosts.start(3);

        Spin.until(() -> hosts.host(3).groups().length == 4 && machine(3, 3).count == 1);
    }

    @Test
    void shouldFinishACreationThatHasReachedOnlyOneMember() {
        start(3, settings -> settings);

        hosts.create(IntStream.of(0), 1, 2, 3);
        Spin.join(hosts.host(1).create(7, 1, 2, 3));

        Spin.until(() -> IntStream.of(2, 3).allMatch(id -> hosts.host(id).groups().length == 2));
        assertThat(addAnywhere(7)).isOne();
    }

    @Test
    void shouldElectALeaderWithAMemberThatHasMissedTheCreation() {
        start(3, settings -> settings);
        hosts.create(IntStream.of(0), 1, 2, 3);
        Spin.poll(() -> IntStream.of(1, 2).allMatch(id -> hosts.inventory(3).holds(id, 0)));
        hosts.stop(3);
        admin().create(7, 1, 1, 2, 3);
        add(1, 7);
        List.of(1, 2).forEach(hosts::stop);

        List.of(1, 3).forEach(hosts::start);

        Spin.until(() -> hosts.host(3).groups().length == 2);
        assertThat(add(1, 7)).isEqualTo(2);
    }

    @Test
    void shouldCreateTheFirstGroupWhenClusterExistsWasSetAfterTheFirstStart() {
        start(2, settings -> settings);
        List.of(1, 2)
                .forEach(id -> Spin.until(
                        () -> Files.exists(directory.resolve("host-" + id).resolve("inventory"))));
        List.of(1, 2).forEach(hosts::stop);
        List.of(1, 2)
                .forEach(id -> hosts.start(
                        hosts.config(id).set(NodeSetting.CLUSTER_EXISTS, 1).build()));

        hosts.create(IntStream.of(7), 1, 2);

        assertThat(add(1, 7)).isOne();
    }

    @ParameterizedTest(name = "on host {0}")
    @ValueSource(ints = {1, 4})
    void shouldEndAGroupOnAllHostsWithOneCall(final int hostId) {
        start(4, settings -> settings);
        hosts.create(IntStream.of(7), 1, 2, 3);
        add(1, 7);
        Spin.until(() -> machine(3, 7).count == 1);
        hosts.stop(3);

        Spin.join(hosts.host(hostId).end(7));

        assertThat(List.of(1, 2)).allMatch(id -> hosts.host(id).groups().length == 0);
        final RaftHost back = hosts.start(3);
        Spin.until(() -> back.groups().length == 0);
        for (final int id : List.of(1, 3, 4)) {
            assertThatThrownBy(() -> Spin.join(hosts.host(id).create(7, id)))
                    .hasMessageContaining("removed from all hosts");
        }
    }

    @Test
    void shouldEndGroupsThatHaveJustBeenCreated() {
        start(3, settings -> settings);

        for (int groupId = 0; groupId < 10; groupId++) {
            hosts.create(IntStream.of(groupId), 1, 2, 3);
            Spin.join(hosts.host(1 + groupId % 3).end(groupId));
        }

        assertThat(List.of(1, 2, 3)).allMatch(id -> hosts.host(id).groups().length == 0);
    }

    @Test
    void shouldRefuseToEndAGroupThatOnlySilentHostsHave() {
        start(2, settings -> settings);
        hosts.create(IntStream.of(7), 2);
        add(2, 7);
        Spin.poll(() -> hosts.inventory(1).holds(2, 7));
        hosts.stop(2);

        assertThatThrownBy(() -> Spin.join(hosts.host(1).end(7))).hasMessageContaining("has not ended");

        assertThat(admin().survey().unseenGroups()).containsOnlyKeys(7);
    }

    @Test
    void shouldShowAndSaveAGroupThatTakesWritesAfterTheEndOfItsId() {
        start(2, settings -> settings);
        hosts.create(IntStream.of(7), 2);
        add(2, 7);

        Spin.join(hosts.host(1).endId(7));

        assertThat(admin().survey().groups()).containsOnlyKeys(7);
        backups().create(folder());
        assertThat(folder().resolve("group-7.snapshot")).exists();
    }

    private long addAnywhere(final int groupId) {
        try (GroupClient client = GroupClient.open(hosts.clientAddresses())) {
            return CountingMachine.countOf(client.group(groupId).commandAsync(CountingMachine.ADD));
        }
    }

    private Path folder() {
        return directory.resolve("backup");
    }

    private HostAdmin admin() {
        return HostAdmin.of(ClientConfig.of(hosts.clientAddresses()));
    }

    private GroupBackups backups() {
        return GroupBackups.of(ClientConfig.of(hosts.clientAddresses()), line -> {});
    }
}
