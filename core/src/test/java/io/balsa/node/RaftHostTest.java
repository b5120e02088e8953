package io.balsa.node;

import static io.balsa.node.CountingMachine.ADD;
import static io.balsa.node.CountingMachine.countOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.balsa.apply.JournaledMachine;
import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.GroupClient;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.disk.FileDisk;
import io.balsa.rig.Ports;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.balsa.tls.TlsMode;
import io.balsa.tools.TestAuthority;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RaftHostTest extends CountingHosts {
    @Test
    void shouldKeepGroupsAndTombstonesAcrossARestartWithMoreLoops() {
        start(1, config -> config.set(NodeSetting.TICK_MS, 2));
        hosts.create(IntStream.of(0, 1, 3, Integer.MAX_VALUE), 1);
        assertThat(addToAll(1)).containsOnly(1L);
        add(1, 1);
        Spin.join(hosts.host(1).remove(3));
        assertThat(machine(1, 3).isClosed).isTrue();
        hosts.stop(1);

        final RaftHost host =
                hosts.start(hosts.config(1).set(NodeSetting.HOST_LOOPS, 2).build());
        hosts.create(IntStream.of(1, 5), 1);

        assertThat(host.groups()).containsExactly(0, 1, 5, Integer.MAX_VALUE);
        assertThat(addToAll(1)).containsExactly(2L, 3L, 1L, 2L);
        assertThatThrownBy(() -> Spin.join(host.create(3, 1))).hasMessageContaining("was removed");
        assertThatThrownBy(() -> host.group(3)).isInstanceOf(NoSuchElementException.class);
    }

    @Test
    void shouldRefuseWrongCallsAndRunTheOthersInOrder() {
        start(1, config -> config);
        final RaftHost host = hosts.host(1);

        List.of(host.create(1, 1), host.remove(1), host.join(1, 1), host.create(2, 1), host.remove(2), host.remove(9))
                .forEach(Spin::join);

        assertThatThrownBy(() -> host.create(-1, 1)).hasMessageContaining("groupId=-1");
        assertThatThrownBy(() -> host.join(4)).hasMessageContaining("needs members");
        assertThatThrownBy(() -> host.create(4, 2)).hasMessageContaining("use join");
        assertThatThrownBy(() -> Spin.join(host.create(4, 1, 2))).hasMessageContaining("no address");
        assertThatThrownBy(() -> Spin.join(host.create(1, 1, 2)))
                .hasMessageContaining("first members=[1, 2], found=[1]");
        assertThat(host.groups()).containsExactly(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldRefuseABlockingCallOnEachLoopAndApplyThread(final int applyThread) {
        start(
                1,
                config -> config.set(NodeSetting.HOST_LOOPS, 2)
                        .set(NodeSetting.TICK_MS, 2)
                        .set(NodeSetting.APPLY_THREAD, applyThread));
        hosts.create(IntStream.of(0, 1), 1);
        for (final int groupId : hosts.host(1).groups()) {
            final BalsaClient client = hosts.host(1).clientOf(groupId);
            final CompletableFuture<Throwable> thrown = new CompletableFuture<>();
            machine(1, groupId).beforeApply = () -> thrown.complete(catchThrowable(() -> client.query(new byte[1])));

            add(1, groupId);

            assertThat(Spin.join(thrown)).hasMessageContaining("blocking call");
        }
    }

    @Test
    void shouldEndAllOperationsWhenTheHostCloses() {
        start(1, config -> config);
        final RaftHost host = hosts.host(1);
        final List<CompletableFuture<Void>> open =
                IntStream.range(0, 300).mapToObj(id -> host.create(id, 1)).toList();

        hosts.stop(1);

        assertThat(open).allMatch(CompletableFuture::isDone);
        assertThatThrownBy(() -> Spin.join(host.remove(1))).hasMessageContaining("has stopped");
    }

    @ParameterizedTest
    @CsvSource({
        "archive.dir,archive",
        "stages.capacity,8",
        "threading.mode,SHARED_INLINE_SYNC",
        "threading.mode,SHARED_ADAPTIVE_SYNC",
        "witness,1"
    })
    void shouldRefuseSettingsOfASingleNode(final String key, final String value) {
        final Properties properties = new Properties();
        properties.setProperty(key, value);
        start(
                0,
                config -> config.members(new Member(9, "127.0.0.1", Ports.free(), Ports.free()))
                        .properties(properties));

        assertThatThrownBy(() -> hosts.start(1)).hasMessageContainingAll("RaftHost", key + "=");
        assertThat(directory).isEmptyDirectory();
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void shouldServeAllGroupsWhileHostsStopAndDie(final int loops) {
        start(3, config -> config.set(NodeSetting.HOST_LOOPS, loops));
        hosts.create(IntStream.range(0, 30), 1, 2, 3);
        assertThat(addToAll(1)).containsOnly(1L);

        hosts.stop(1);
        assertThat(events.linesWith("node 1 handed over")).isNotEmpty();
        assertThat(addToAll(2)).containsOnly(2L);
        hosts.start(1);
        hosts.kill(2);

        assertThat(addToAll(1)).hasSize(30).containsOnly(3L);
        Spin.join(hosts.host(3).group(7).submit(CountingMachine.TIMER));
        Spin.until(() -> machine(1, 7).count == 5);
        assertThat(countOf(hosts.host(3).group(7).query(ADD))).isEqualTo(5);
    }

    @Thorough
    @Test
    void shouldMoveAReplicaToAnUnknownHostAndBack() {
        start(
                2,
                config -> config.set(NodeSetting.SNAPSHOT_ENTRIES, 5)
                        .set(NodeSetting.LOG_TAIL_ENTRIES, 0)
                        .set(NodeSetting.HOST_LOOPS, 2));
        hosts.create(IntStream.of(7), 1, 2);
        Spin.until(() -> add(1, 7) > 0 && hosts.leader(7).status().firstIndex() > 1);
        hosts.start(3);
        hosts.start(4);
        Spin.until(
                () -> hosts.host(1).hosts().size() == 4 && hosts.host(2).hosts().size() == 4);

        move(1, 3);
        assertThat(directory.resolve("host-1/groups/7")).doesNotExist();
        move(2, 4);
        move(3, 1);

        final long count = add(4, 7);
        Spin.until(() -> machine(1, 7).count == count);
        assertThat(hosts.leader(7).status().members())
                .extracting(Member::nodeId)
                .containsExactly(1, 4);
    }

    @Thorough
    @Test
    void shouldServeGroupsOverTls() {
        final TestAuthority authority = new TestAuthority(directory.resolve("tls"));
        start(
                2,
                config -> config.set(NodeSetting.HOST_LOOPS, 2)
                        .tls(authority.node(TlsMode.REQUIRED, 45, config.build().nodeId())));
        hosts.create(IntStream.range(0, 4), 1, 2);

        assertThat(addToAll(1)).containsOnly(1L);
        assertThat(addToAll(2)).containsOnly(2L);
        try (GroupClient client = GroupClient.open(ClientConfig.builder()
                .members(hosts.clientAddresses())
                .tls(authority.client(TlsMode.REQUIRED))
                .build())) {
            assertThat(countOf(client.group(3).commandAsync(ADD))).isEqualTo(3);
        }
    }

    @Thorough
    @Test
    void shouldKeepAndDeleteStatesOnDisk() {
        hosts = new TestHosts(
                directory,
                1,
                (hostId, groupId) -> new JournaledMachine<>(new CountingMachine(), new FileDisk()),
                config -> config);
        hosts.create(IntStream.range(0, 3), 1);
        addToAll(1);

        Spin.join(hosts.host(1).remove(1));
        hosts.kill(1);
        hosts.start(1);

        assertThat(addToAll(1)).containsExactly(2L, 2L);
        assertThat(directory.resolve("host-1/groups").toFile().list()).containsExactlyInAnyOrder("0", "2");
    }

    @Thorough
    @Test
    void shouldNotLetJoinedReplicasFoundTheGroupAgain() {
        start(2, config -> config.set(NodeSetting.TICK_MS, 5));
        hosts.create(IntStream.of(1), 1, 2);
        add(1, 1);
        List.of(hosts.host(1).remove(1), hosts.host(2).remove(1)).forEach(Spin::join);

        for (final int hostId : new int[] {1, 2}) {
            Spin.join(hosts.host(hostId).join(1, 1, 2));
            Spin.join(hosts.host(hostId).join(2, 1, 2));
        }
        // Three elections in a row leave enough time for one.
        for (int groupId = 3; groupId < 6; groupId++) {
            hosts.create(IntStream.of(groupId), 1, 2);
            add(1, groupId);
        }

        assertThat(hosts.host(1).group(1).status().lastIndex()).isZero();
        assertThat(hosts.host(1).group(2).status().lastIndex()).isZero();
    }

    private void move(final int from, final int to) {
        Spin.join(hosts.host(to).join(7, hosts.leader(7).firstMembers()));
        Spin.join(hosts.leader(7).changeMembership(MembershipChange.of(Operation.ADD_VOTER, to)));
        Spin.join(hosts.leader(7).transferLeadership(to));
        Spin.join(hosts.leader(7).changeMembership(MembershipChange.of(Operation.REMOVE, from)));
        Spin.join(hosts.host(from).remove(7));
    }
}
