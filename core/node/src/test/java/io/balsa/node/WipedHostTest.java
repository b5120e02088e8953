package io.balsa.node;

import static io.balsa.node.CountingMachine.countOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.client.GroupClient;
import io.balsa.client.HostAdmin;
import io.balsa.client.Impairment;
import io.balsa.client.StatusProbe;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.node.PurseMachine.Kind;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host loses its disk with the tombstones, and then applies an old split again. */
@Thorough
class WipedHostTest {
    @TempDir
    private Path directory;

    private TestHosts hosts;

    @AfterEach
    void close() {
        CloseHelper.close(hosts);
    }

    @ParameterizedTest(name = "first group {0}")
    @ValueSource(ints = {0, 1})
    void shouldJoinParentAndChildInAnyOrder(final int firstId) {
        start(1, 2, 3);
        send(3, 0, Kind.SPLIT, 1);
        send(3, 1, Kind.ADD, 7);
        hosts.stop(3);
        wipe(3);

        for (final int groupId : new int[] {firstId, 1 - firstId}) {
            Spin.join(hosts.host(3).join(groupId, 1, 2, 3));
            catchUp(3, groupId);
        }

        hosts.stop(1);
        assertThat(send(3, 1, Kind.ADD, 1)).isEqualTo(58);
    }

    @Test
    void shouldNotReviveAChildThatWasRemovedEverywhere() {
        start(1, 2, 3);
        send(3, 0, Kind.SPLIT, 1);
        IntStream.of(1, 2, 3).forEach(id -> catchUp(id, 0));
        admin().remove(1, 1);
        hosts.stop(3);
        wipe(3);

        Spin.join(hosts.host(3).join(0, 1, 2, 3));

        catchUp(3, 0);
        assertThat(hosts.host(3).groups()).containsExactly(0);
    }

    @Test
    void shouldNotFoundAChildAgainThatHasMovedAway() {
        start(1);
        admin().balance(line -> {}, 1, 3);
        send(2, 0, Kind.SPLIT, 1);
        send(2, 1, Kind.ADD, 7);
        admin().balance(line -> {}, 2, 3);
        hosts.stop(2);
        // Host 3 never sees the old replica of host 2, so it cannot report a loss.
        admin().drain(1, line -> {});
        wipe(2);

        Spin.join(hosts.host(2).join(0, 1));
        Spin.join(hosts.leader(0)
                .changeMembership(MembershipChange.builder().addVoter(2).build()));

        catchUp(2, 0);
        assertThat(hosts.host(2).groups()).containsExactly(0);
        assertThat(send(2, 1, Kind.ADD, 1)).isEqualTo(58);
        admin().readmit(1, line -> {});
        admin().drain(2, line -> {});
        assertThat(hosts.host(2).groups()).isEmpty();
    }

    @Test
    void shouldNotVoteAfterAJoinAlthoughItIsNoFirstMember() {
        start(1);
        hosts.stop(1);

        Spin.join(hosts.host(2).join(0, 1));
        hosts.stop(2);

        assertThat(hosts.start(2).group(0).status().impairment().cause()).isEqualTo(Impairment.Cause.REJOIN);
        final String address = hosts.host(2).config().self().clientAddress();
        assertThat(StatusProbe.ask(address, 0, Duration.ofSeconds(60)).isRejoining())
                .isTrue();
    }

    private void start(final int... memberIds) {
        hosts = new TestHosts(directory, 3, (hostId, groupId) -> new PurseMachine(), config -> config.adminUsers("*"));
        hosts.create(IntStream.of(0), memberIds);
        send(1, 0, Kind.ADD, 100);
    }

    private void wipe(final int hostId) {
        IoUtil.delete(directory.resolve("host-" + hostId).toFile(), false);
        hosts.start(hostId);
    }

    private void catchUp(final int hostId, final int groupId) {
        send(hostId, groupId, Kind.ADD, 0);
        final long index = hosts.leader(groupId).status().lastIndex();
        Spin.until(() -> hosts.host(hostId).group(groupId).status().appliedIndex() >= index);
    }

    /** Sends a command with a new client that asks this host first. */
    private long send(final int hostId, final int groupId, final Kind kind, final int number) {
        try (GroupClient client = GroupClient.open(ClientConfig.of(hosts.host(hostId)))) {
            return countOf(client.group(groupId).commandAsync(PurseMachine.command(kind, number)));
        }
    }

    private HostAdmin admin() {
        return HostAdmin.of(
                ClientConfig.builder().members(hosts.clientAddresses()).build());
    }
}
