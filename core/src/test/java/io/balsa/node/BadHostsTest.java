package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClientConfig;
import io.balsa.client.HostAdmin;
import io.balsa.client.Impairment;
import io.balsa.client.RawHostCalls;
import io.balsa.client.ReplicaReport;
import io.balsa.client.hosts.BalancePlan;
import io.balsa.client.hosts.BalanceStep;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.disk.WatchedDisk;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Hosts that answer, but do not do their work. The plan {@code trouble} of the simulator mixes such faults. */
@Thorough
class BadHostsTest extends AdministeredHosts {
    private static final int GROUPS = 4;

    private final CompletableFuture<Void> mended = new CompletableFuture<>();
    private volatile boolean isStalled;

    private static NodeConfig.Builder placing(final NodeConfig.Builder settings) {
        return settings.adminUsers("*")
                .set(NodeSetting.PLACEMENT, 1)
                .set(NodeSetting.PLACEMENT_REPLACE_MS, 2_000)
                .set(NodeSetting.SYNC_STALL_MS, 1_000);
    }

    @Test
    void shouldKeepAllGroupsAndNameAHostThatCannotLoadSnapshots() {
        start(
                2,
                settings -> settings.adminUsers("*")
                        .set(NodeSetting.SNAPSHOT_ENTRIES, 5)
                        .set(NodeSetting.LOG_TAIL_ENTRIES, 0));
        admin().create(0, GROUPS, 1);
        Spin.until(() -> addToAll(1).size() == GROUPS
                && IntStream.range(0, GROUPS)
                        .allMatch(id -> hosts.leader(id).status().firstIndex() > 1));
        beforeLoadOnHost = hostId -> {
            // The replica has stored all entries, so only its report keeps it from becoming the voter.
            Spin.until(() -> hosts.host(2).groups().length > 0
                    && IntStream.of(hosts.host(2).groups())
                            .allMatch(id -> hosts.host(2).group(id).status().lastIndex()
                                    >= hosts.host(1).group(id).status().lastIndex()));
            throw new OutOfMemoryError("the state does not fit");
        };
        final HostAdmin impatient = HostAdmin.of(ClientConfig.builder()
                .members(hosts.clientAddresses())
                .requestTimeout(Duration.ofSeconds(2))
                .build());

        assertThatThrownBy(() -> impatient.balance(line -> {})).hasMessageContaining("to host 2");

        assertThat(admin().survey().groups().values())
                .hasSize(GROUPS)
                .allMatch(replicas -> replicas.get(0).voters().equals(List.of(1)));
        assertThat(addToAll(1)).hasSize(GROUPS);
        beforeLoadOnHost = hostId -> {};
        admin().balance(line -> {});
        assertThat(votersOn(2)).isEqualTo(GROUPS / 2);
    }

    /** Neither the planner nor the target remembers more than its disk has. */
    @Test
    void shouldTellTheLearnerOfAMoveFromThatOfAnOperatorAfterARestart() {
        start(2, settings -> settings.adminUsers("*"));
        admin().create(0, 2, 1);
        addToAll(1);
        final BalanceStep join = new BalancePlan(admin().survey(0), Set.of(1), false)
                .steps()
                .get(0)
                .get(0);
        RawHostCalls.send(config(), 2, join.call());
        admin().join(1, 2);
        IntStream.of(0, 1).forEach(id -> Spin.until(() -> addsLearner(id)));
        hosts.kill(2);
        beforeMachine = groupId -> {
            throw new IllegalStateException("failed by the test");
        };
        hosts.start(2);

        assertThat(new BalancePlan(admin().survey(), Set.of(), true).steps())
                .flatMap(steps -> steps)
                .map(BalanceStep::toString)
                .startsWith("group 0: remove the learner on host 2")
                .noneMatch(step -> step.startsWith("group 1"));

        beforeMachine = groupId -> {};
        hosts.kill(2);
        hosts.start(2);
        admin().balance(line -> {});
        assertThat(hosts.leader(1).status().membership().learners()).containsExactly(2);
        Spin.until(() -> admin().survey().groups().get(0).stream()
                .allMatch(replica -> replica.hostId() == 2 && Boolean.FALSE.equals(replica.isForMove())));
    }

    private boolean addsLearner(final int groupId) {
        return Spin.join(hosts.leader(groupId)
                .changeMembership(MembershipChange.of(MembershipChange.Operation.ADD_LEARNER, 2))
                .handle((members, error) -> error == null));
    }

    @Test
    void shouldPauseAndDrainWithoutWaitingForAStalledDisk() {
        try {
            stallFirstHost(true);

            admin().pausePlacement(false);
            admin().pausePlacement(true);
            final List<String> lines = new ArrayList<>();
            admin().drain(1, lines::add);

            assertThat(votersOn(1)).isZero();
            assertThat(lines).anyMatch(line -> line.contains("host 1 is no member any more, but cannot delete"));
        } finally {
            mended.complete(null);
        }
    }

    @Test
    void shouldReplaceAStalledHostAndDeleteItsReplicasWhenItsDiskAnswers() {
        try {
            stallFirstHost(false);
            Spin.until(() -> votersOn(1) == 0);
            assertThat(run(0, "status")).contains("\nhost 1: the disk does not answer; check that disk");
            admin().drain(1, line -> {});
        } finally {
            mended.complete(null);
        }

        Spin.until(() -> hosts.host(1).groups().length == 0);
    }

    private void stallFirstHost(final boolean isPaused) {
        start(4, BadHostsTest::placing);
        hosts.stop(1);
        hosts.start(1, WatchedDisk.ofForces((operation, file) -> {
            if (isStalled) {
                mended.join();
            }
        }));
        admin().pausePlacement(true);
        admin().create(0, GROUPS, 1, 2, 3);
        addToAll(2);
        // No group writes from here on.
        isStalled = true;
        Spin.until(() -> admin().survey().problemOf(0).contains("host 1: " + Impairment.Cause.STALLED_DISK.text()));
        admin().pausePlacement(isPaused);
    }

    @Test
    void shouldEmptyTheActingHostWhenOneOfItsLoopsIsBlocked() {
        start(4, settings -> placing(settings).set(NodeSetting.HOST_LOOPS, 2));
        admin().pausePlacement(true);
        admin().create(0, GROUPS, 1, 2, 3);
        addToAll(2);
        machine(1, 1).beforeApply = mended::join;
        try {
            final CompletableFuture<byte[]> unused = hosts.host(2).group(1).submit(CountingMachine.ADD);
            admin().pausePlacement(false);

            Spin.until(() -> votersOn(1) == 0);
            assertThat(run(0, "status")).contains("host 1 (restarts or hangs)");
        } finally {
            mended.complete(null);
        }
    }

    @Test
    void shouldKeepTwoCopiesAndSayWhatIsLackingWhenARepairDoesNotFit() {
        start(4, BadHostsTest::placing);
        hosts.stop(4);
        hosts.start(4, WatchedDisk.withFreeBytes(2 << 20));
        admin().create(0, GROUPS, 1, 2, 3);
        addToAll(1);

        hosts.kill(3);

        Spin.until(() -> IntStream.of(1, 2, 4)
                .anyMatch(id -> hosts.metric(id, "balsa_placement_groups_without_target") == GROUPS));
        assertThat(run(0, "status")).contains("host 4 lacks disk space");
        assertThat(hosts.host(4).groups()).isEmpty();
        hosts.stop(4);
        hosts.start(4);
        Spin.until(() -> votersOn(4) == GROUPS);
    }

    private long votersOn(final int hostId) {
        return admin().survey().groups().values().stream()
                .map(replicas -> replicas.get(0))
                .map(ReplicaReport::voters)
                .filter(voters -> voters.contains(hostId))
                .count();
    }
}
