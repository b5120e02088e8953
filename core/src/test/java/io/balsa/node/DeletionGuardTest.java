package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.balsa.client.ClientConfig;
import io.balsa.client.HostAdmin;
import io.balsa.client.RawHostCalls;
import io.balsa.client.hosts.HostCall;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A caller asks for deletions that it should not. The plan {@code trouble} of the simulator does so at every step of a move. */
@Slow
class DeletionGuardTest extends AdministeredHosts {
    private static final int GROUP = 7;

    @Test
    void shouldDeleteAReplicaOnlyWhileAMajorityServesWithoutIt() {
        begin(3, 1, 2);
        admin().join(GROUP, 3);
        change(Operation.ADD_LEARNER, 3);
        Spin.until(() -> machine(3, GROUP).count == 1);
        IntStream.rangeClosed(1, 3).forEach(this::assertKept);

        change(Operation.REMOVE, 3);
        hosts.kill(2);
        assertKept(3);
        hosts.kill(1);
        assertKept(3);

        IntStream.of(1, 2).forEach(hosts::start);
        Spin.until(() -> catchThrowable(() -> discard(3)) == null);
        assertThat(hosts.host(3).groups()).isEmpty();
    }

    @Test
    @Thorough
    void shouldGuardAReplicaThatCouldNotStartLikeAnyOther() {
        begin(3, 1, 2, 3);
        Spin.until(() -> machine(3, GROUP).count == 1);
        hosts.stop(3);
        beforeMachine = groupId -> {
            throw new IllegalStateException("failed by the test");
        };
        hosts.start(3);
        assertKept(3);

        change(Operation.REMOVE, 3);

        Spin.until(() -> catchThrowable(() -> discard(3)) == null);
        assertThat(hosts.host(3).groups()).isEmpty();
    }

    @Test
    @Thorough
    void shouldKeepALearnerWhoseVotersHaveMovedToSilentHosts() {
        begin(3, 1);
        admin().join(GROUP, 3);
        change(Operation.ADD_LEARNER, 3);
        Spin.until(() -> machine(3, GROUP).count == 1);
        hosts.stop(3);
        admin().drain(1, line -> {});
        hosts.stop(2);
        hosts.start(3);

        assertKept(3);
        assertThatThrownBy(() -> admin().remove(GROUP, 1)).hasMessageContaining("may be on hosts that do not answer");
    }

    @Test
    @Thorough
    void shouldKeepAnEmptyReplicaUntilAllHostsShowThatItsGroupHasEnded() {
        begin(3, 1);
        admin().join(GROUP, 2);
        admin().remove(GROUP, 1, 1);
        hosts.stop(3);
        assertKept(2);

        hosts.start(3);

        Spin.until(() -> catchThrowable(() -> discard(2)) == null);
        assertThat(admin().survey().groups()).isEmpty();
    }

    @Test
    @Thorough
    void shouldDrainAFormerLeaderWithUncommittedEntries() {
        begin(4, 1, 2, 3);
        final int oldId = hosts.leader(GROUP).status().leaderId();
        final int[] otherIds = IntStream.of(1, 2, 3).filter(id -> id != oldId).toArray();
        final RaftGroup old = hosts.host(oldId).group(GROUP);
        final long lastIndex = old.status().lastIndex();
        IntStream.of(otherIds).parallel().forEach(hosts::kill);
        final List<CompletableFuture<byte[]>> unused = IntStream.range(0, 14)
                .mapToObj(i -> old.submit(CountingMachine.ADD))
                .toList();
        Spin.until(() -> old.status().lastIndex() >= lastIndex + 14);
        hosts.kill(oldId);
        IntStream.of(otherIds).forEach(hosts::start);
        hosts.leader(GROUP);
        admin().drain(oldId, line -> {});
        hosts.start(oldId);
        assertThat(hosts.host(oldId).group(GROUP).status().lastIndex())
                .isGreaterThan(hosts.leader(GROUP).status().lastIndex());

        admin().drain(oldId, line -> {});

        assertThat(hosts.host(oldId).groups()).isEmpty();
    }

    @Test
    @Thorough
    void shouldRefuseARemovalWhileTheHoldersAreSilentButRepeatOneThatHasEnded() {
        begin(2, 1);
        hosts.stop(1);
        assertThatThrownBy(() -> admin().remove(GROUP, 1)).hasMessageContainingAll("nothing was removed", "groupId=7");

        hosts.start(1);
        assertThat(admin().remove(GROUP, 1)).isOne();
        hosts.stop(1);

        assertThat(admin().remove(GROUP, 1)).isZero();
    }

    @Test
    @Thorough
    void shouldRefuseARemovalWhenTheSilentHolderSharesNoGroup() {
        start(1, settings -> settings.adminUsers("*"));
        admin().create(0, 1, 1);
        hosts.start(2);
        Spin.until(() -> admin().survey().hosts().containsKey(2));
        admin().create(GROUP, 1, 2);
        hosts.stop(2);
        final HostAdmin admin =
                HostAdmin.of(ClientConfig.of(hosts.host(1).config().self().clientAddress()));
        hosts.stop(1);
        hosts.start(1);

        assertThatThrownBy(() -> admin.remove(GROUP, 1))
                .hasMessageContainingAll("nothing was removed", "host 2 does not answer");
    }

    private void begin(final int hostCount, final int... voterIds) {
        start(hostCount, settings -> settings.adminUsers("*"));
        admin().create(GROUP, 1, voterIds);
        add(voterIds[0], GROUP);
    }

    private void change(final Operation operation, final int hostId) {
        Spin.join(hosts.leader(GROUP).changeMembership(MembershipChange.of(operation, hostId)));
    }

    private void assertKept(final int hostId) {
        assertThatThrownBy(() -> discard(hostId)).hasMessageMatching(".*the replica (may be in use|is kept).*");
        assertThat(hosts.host(hostId).groups()).containsExactly(GROUP);
    }

    private void discard(final int hostId) {
        RawHostCalls.send(config(), hostId, new HostCall.Discard(GROUP, List.of()));
    }
}
