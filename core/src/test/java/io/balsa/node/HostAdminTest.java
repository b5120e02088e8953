package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.backup.GroupBackups;
import io.balsa.client.ClientConfig;
import io.balsa.client.ClusterChange;
import io.balsa.client.GroupClient;
import io.balsa.client.HostAdmin;
import io.balsa.client.HostStatus;
import io.balsa.client.HostSurvey;
import io.balsa.client.RawHostCalls;
import io.balsa.client.ReplicaReport;
import io.balsa.client.RequestRejectedException;
import io.balsa.client.SnapshotRequest;
import io.balsa.client.hosts.CallFrame;
import io.balsa.client.hosts.CallFrame.Operation;
import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.Leftovers;
import io.balsa.codec.sbe.client.ClusterOperation;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.rig.Background;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.balsa.tls.TlsMode;
import io.balsa.tools.TestAuthority;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;

class HostAdminTest extends CountingHosts {
    private static final int GROUPS = 12;

    @Test
    void shouldOnlyListAndCreateByDefault() {
        start(1, settings -> settings.set(NodeSetting.MAX_RESPONSE_BYTES, 1024));
        hosts.create(IntStream.concat(IntStream.range(0, 70), IntStream.of(Integer.MAX_VALUE)), 1);

        for (final Operation operation : EnumSet.complementOf(
                EnumSet.of(Operation.LIST, Operation.INVENTORY, Operation.GONE, Operation.CREATE))) {
            assertThatThrownBy(() -> RawHostCalls.send(config(), 1, CallFrame.of(operation, 5, 1, List.of(1))))
                    .isInstanceOf(RequestRejectedException.class)
                    .hasMessageContaining("admin.users");
        }

        assertThat(admin().survey().groups()).as("groups of all pages").hasSize(71);
    }

    @Test
    @Thorough
    void shouldAcceptOnlyTheNamedCertificates() {
        final TestAuthority authority = new TestAuthority(directory.resolve("tls"));
        start(1, settings -> settings.adminUsers("anna, deploy").tls(authority.node(TlsMode.REQUIRED, 45, 1)));
        final ClientConfig.Builder config = ClientConfig.builder().members(hosts.clientAddresses());

        HostAdmin.of(config.tls(authority.issue(TlsMode.REQUIRED, "deploy")).build())
                .create(1, 2, 1);

        final ClientConfig other =
                config.tls(authority.issue(TlsMode.REQUIRED, "bob")).build();
        final ClientConfig ofGroup = config.group(1).build();
        for (final ClusterOperation operation : List.of(ClusterOperation.LEAD, ClusterOperation.REMOVE)) {
            assertThatThrownBy(() -> ClusterChange.send(ofGroup, operation, 1)).hasMessageContaining("admin.users");
        }
        assertThatThrownBy(() -> SnapshotRequest.send(ofGroup)).hasMessageContaining("admin.users");
        assertThat(SnapshotRequest.send(
                        config.tls(authority.issue(TlsMode.REQUIRED, "anna")).build()))
                .isNotNull();
        assertThatThrownBy(() -> HostAdmin.of(other).remove(1, 1))
                .isInstanceOf(RequestRejectedException.class)
                .hasMessageContaining("user=bob");
        try (GroupClient client = GroupClient.open(other)) {
            assertThat(IntStream.of(1, 2, 1)
                            .mapToLong(id ->
                                    CountingMachine.countOf(client.group(id).commandAsync(CountingMachine.ADD))))
                    .containsExactly(1L, 1L, 2L);
        }
    }

    @Test
    @Thorough
    void shouldApplyEachCommandOnceWhileHostsAreFilledAndDrained() {
        start(3, settings -> settings.adminUsers("*"));
        admin().create(0, GROUPS, 1, 2, 3);
        final AtomicBoolean isLoaded = new AtomicBoolean(true);
        final CompletableFuture<Void> load = Background.run(() -> count(isLoaded));
        try {
            addHost(4);
            assertThatThrownBy(
                            () -> admin().balance(line -> Thread.currentThread().interrupt()))
                    .hasMessageContaining("interrupted");
            assertThat(Thread.interrupted()).isTrue();
            final CompletableFuture<Void> second = Background.run(() -> admin().balance(System.out::println));
            admin().balance(System.out::println);
            Spin.join(second);
            assertThat(replicaCounts()).containsExactly(9, 9, 9, 9);

            admin().drain(1, System.out::println);
            assertThat(replicaCounts()).containsExactly(0, GROUPS, GROUPS, GROUPS);

            hosts.kill(2);
            admin().readmit(1, System.out::println);
            admin().drain(2, System.out::println);
            assertThat(admin().survey().groups().values())
                    .allMatch(replicas -> replicas.get(0).voters().equals(List.of(1, 3, 4)));
        } finally {
            isLoaded.set(false);
        }
        Spin.join(load);
    }

    @Test
    @Thorough
    void shouldRefuseStepsOfAnOutdatedPlanAfterASoleVoterHasMovedAndReturned() {
        start(3, settings -> settings.adminUsers("*"));
        admin().create(7, 1, 1);
        add(1, 7);
        admin().drain(1, System.out::println);
        final ReplicaReport away = admin().survey(7).groups().get(7).get(0);
        admin().readmit(1, System.out::println);
        admin().drain(away.hostId(), System.out::println);
        admin().readmit(away.hostId(), System.out::println);
        admin().join(7, 3);

        assertThatThrownBy(() -> RawHostCalls.send(config(), 1, new HostCall.Discard(7, List.of())))
                .hasMessageContaining("may be in use");
        assertThatThrownBy(
                        () -> RawHostCalls.send(config(), 1, new HostCall.Replace(7, away.hostId(), 3, away.voters())))
                .hasMessageContaining("voters have changed");

        assertThat(hosts.leader(7).status().membership().members()).containsExactly(1);
        assertThat(add(1, 7)).isEqualTo(2);
    }

    @Test
    @Thorough
    void shouldDeleteAnEmptyReplicaOfAnotherLog() {
        start(2, settings -> settings.adminUsers("*"));
        admin().create(7, 1, 2);
        add(2, 7);
        final HostCall lateJoin =
                HostCall.Join.of(admin().survey().groups().get(7).get(0));
        final GroupBackups backups = GroupBackups.of(config(), line -> {});
        backups.create(directory.resolve("backup"));
        admin().remove(7, 1, 2);
        hosts.stop(2);
        backups.replace(directory.resolve("backup"), 7, 1);
        hosts.start(2);
        add(1, 7);
        RawHostCalls.send(config(), 2, lateJoin);
        assertThat(admin().survey().problemOf(7)).contains("another group with this id");

        Leftovers.find(admin().survey().groups())
                .forEach(step -> RawHostCalls.send(config(), step.hostId(), step.call()));

        assertThat(admin().survey().problemOf(7)).isEmpty();
    }

    @Test
    @Thorough
    void shouldUndoAJoinThatEndsSurveysAfterItsGroupWasRemoved() {
        start(2, settings -> settings.adminUsers("*"));
        admin().create(7, 1, 1);
        add(1, 7);
        final HostSurvey before = admin().survey();
        final HostCall lateJoin = HostCall.Join.of(before.groups().get(7).get(0));
        assertThat(Leftovers.find(admin().survey().groups())).isEmpty();
        admin().remove(7, 1, 1);
        assertThat(Leftovers.find(admin().survey().groups())).isEmpty();
        RawHostCalls.send(config(), 2, lateJoin);

        Leftovers.find(admin().survey().groups())
                .forEach(step -> RawHostCalls.send(config(), step.hostId(), step.call()));

        assertThat(admin().survey().groups()).isEmpty();
    }

    @Test
    @Thorough
    void shouldKeepASoleVoterThatASurveyHasMistakenForALeftover() {
        start(2, settings -> settings.adminUsers("*"));
        admin().create(7, 1, 1);
        add(1, 7);
        admin().join(7, 2);
        Spin.join(hosts.leader(7).changeMembership(MembershipChange.of(MembershipChange.Operation.ADD_LEARNER, 2)));
        Spin.until(() -> hosts.host(2).group(7).status().commitIndex() > 0);

        // Another run completes the move between two answers to one survey.
        final HostStatus early = admin().survey().hosts().get(2);
        admin().drain(1, System.out::println);
        final HostStatus late = admin().survey().hosts().get(1);
        assertThat(Leftovers.find(new HostSurvey(List.of(early, late), List.of()).groups()))
                .isEmpty();

        // An older release concludes that the group was removed.
        assertThatThrownBy(() -> RawHostCalls.send(config(), 2, new HostCall.Discard(7, List.of())))
                .hasMessageContaining("may be in use");
        assertThat(add(2, 7)).isEqualTo(2);
    }

    @Test
    @Thorough
    void shouldKeepAGroupRemovedOnIdleAndSilentHosts() {
        start(
                3,
                settings -> settings.adminUsers("*")
                        .set(NodeSetting.MAX_COMMAND_BYTES, 16)
                        .set(NodeSetting.MAX_RESPONSE_BYTES, 16));
        admin().create(0, CallFrame.MAX_COUNT, 1);
        add(1, 7);
        admin().join(8, 3);
        admin().join(7, 3);
        final HostCall outdated =
                HostCall.Join.of(admin().survey(7).groups().get(7).get(0));
        hosts.stop(3);

        assertThat(admin().remove(0, CallFrame.MAX_COUNT)).isEqualTo(CallFrame.MAX_COUNT);

        IntStream.of(1, 2).forEach(hosts::stop);
        beforeMachine = groupId -> {
            if (groupId == 8) {
                throw new IllegalStateException("failed by the test");
            }
        };
        IntStream.of(2, 3).forEach(hosts::start);
        Spin.until(() -> hosts.host(3).groups().length == 0);
        for (final int hostId : new int[] {2, 3}) {
            assertThatThrownBy(() -> RawHostCalls.send(config(), hostId, outdated))
                    .hasMessageContaining("removed from all hosts");
        }
    }

    @Test
    @Thorough
    void shouldRemoveNothingWhenAHostRefusesOrTwoGroupsHaveTheId() {
        start(2, settings -> settings.adminUsers("*"));
        final Member second = hosts.host(2).config().self();
        hosts.create(IntStream.of(7, 8), 1);
        // Host 2 founds its group while it takes itself for a cluster.
        hosts.stop(2);
        hosts.stop(1);
        IoUtil.delete(directory.resolve("host-2").toFile(), false);
        Spin.join(hosts.start(hosts.config(2).members(second).build()).create(8, 2));
        hosts.stop(2);
        hosts.start(1);
        hosts.start(hosts.config(2).adminUsers("anna").build());
        IntStream.of(1, 2).forEach(this::addToAll);
        // A replica answers a command before it publishes its status.
        Spin.until(() -> admin().survey(8).groups().get(8).stream()
                .allMatch(replica -> replica.commitIndex() > 0 && replica.logOrigin() != 0));

        assertThatThrownBy(() -> admin().remove(7, 1)).isInstanceOf(RequestRejectedException.class);
        assertThatThrownBy(() -> admin().remove(8, 1)).hasMessageContaining("two groups have this id");

        assertThat(replicaCounts()).containsExactly(2, 1);
    }

    @Test
    @Thorough
    void shouldUndoItsJoinWhenEachHostHasRemovedTheGroupDuringADrain() {
        start(2, settings -> settings.adminUsers("*"));
        admin().create(7, 1, 1);
        add(1, 7);
        beforeMachine = groupId -> Spin.join(hosts.host(1).remove(7));

        admin().drain(1, line -> {});

        assertThat(machine(2, 7)).isNotNull();
        assertThat(admin().survey().groups()).isEmpty();
    }

    @Test
    @Thorough
    void shouldOperateHostsFromTheCommandLine() {
        start(3, settings -> settings.adminUsers("*"));
        assertThat(run(0, "hosts create 1-6 --on 1,2")).contains("6 of 6");
        assertThat(run(0, "hosts create 1-6 --on 1,2")).contains("6 of 6");
        assertThat(run(1, "hosts create 6 --on 3")).contains("first members=[3], found=[1, 2]");
        addToAll(1);
        assertThat(run(0, "status")).contains("groups: 6");
        assertThat(run(0, "status --json")).contains("\"voters\":[1,2]");
        assertThat(run(0, "top --count 1")).contains("entries/s");
        assertThat(run(0, "hosts balance --dry-run")).contains("to host 3");
        assertThat(run(1, "add 3 --group 5")).contains("hosts join 5 --on 3");
        run(0, "hosts join 5 --on 3");
        assertThat(run(0, "add 3 --group 5")).contains("voters=(1 2 3)");
        run(0, "lead 3 --group 5");
        assertThat(run(0, "remove 1 --group 5")).contains("voters=(2 3)");
        assertThat(run(0, "status --group 5")).contains("leader");
        run(0, "top --group 5 --count 1");
        assertThat(run(0, "hosts drain 1")).contains("done");
        assertThat(run(0, "hosts groups --host 3")).hasLineCount(7);
        assertThat(run(2, "hosts remove 5")).contains("say where");
        assertThat(run(2, "hosts remove 6-5 --everywhere")).contains("not a range of groups");
        assertThat(run(2, "hosts drain 2 --group 5")).contains("--group does not apply");
        run(0, "hosts remove 5 --everywhere");
        assertThat(run(1, "lead 2 --group 5")).contains("no host has the group");
        hosts.kill(3);
        assertThat(run(0, "status"))
                .contains("healthy: 0", "host 3 does not answer", ". To do: ", "start host 3, or drain it");
        final HostAdmin impatient = HostAdmin.of(ClientConfig.builder()
                .members(hosts.clientAddresses())
                .requestTimeout(Duration.ofSeconds(1))
                .build());
        assertThatThrownBy(() -> impatient.balance(line -> {}))
                .hasMessageContainingAll("no more progress", "host 3 does not answer");
    }

    private void count(final AtomicBoolean goesOn) {
        try (GroupClient client = GroupClient.open(config())) {
            for (long round = 1; goesOn.get(); round++) {
                final List<CompletableFuture<byte[]>> answers = IntStream.range(0, GROUPS)
                        .mapToObj(id -> client.group(id).commandAsync(CountingMachine.ADD))
                        .toList();
                assertThat(answers).map(CountingMachine::countOf).containsOnly(round);
            }
        }
    }

    private void addHost(final int hostId) {
        hosts.start(hostId);
        Spin.until(() -> admin().survey().hosts().containsKey(hostId));
    }

    private List<Integer> replicaCounts() {
        return admin().survey().hosts().values().stream()
                .map(host -> host.replicas().size())
                .toList();
    }

    private ClientConfig config() {
        return ClientConfig.builder()
                .members(hosts.clientAddresses())
                .requestTimeout(Duration.ofSeconds(20))
                .build();
    }

    private HostAdmin admin() {
        return HostAdmin.of(config());
    }
}
