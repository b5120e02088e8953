package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.backup.GroupBackups;
import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.ClusterChange;
import io.balsa.client.GroupClient;
import io.balsa.client.Impairment;
import io.balsa.client.IndeterminateOutcomeException;
import io.balsa.codec.sbe.client.ClusterOperation;
import io.balsa.node.PurseMachine.Kind;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The leader of group 0 has lost most of its 100 coins. */
@Slow
class QuarantinedGroupTest extends SplittingHosts {
    private final Map<Integer, PurseMachine> parents = new ConcurrentHashMap<>();
    private int wrongId;

    @BeforeEach
    void damageTheLeader() {
        hosts = new TestHosts(
                directory,
                3,
                (hostId, groupId) -> {
                    final PurseMachine purse = new PurseMachine();
                    purse.hasHash = groupId == 0;
                    parents.compute(hostId, (id, before) -> groupId == 0 ? purse : before);
                    return purse;
                },
                config -> config.set(NodeSetting.STATE_COMPARE_ENTRIES, 20).adminUsers("*"));
        hosts.create(IntStream.of(0), 1, 2, 3);
        client = GroupClient.open(hosts.clientAddresses());
        Spin.join(send(0, Kind.ADD, 100));
        IntStream.rangeClosed(1, 3).forEach(id -> catchUp(id, 0));
        wrongId = hosts.leader(0).status().leaderId();
        parents.get(wrongId).coins = 8;
        Spin.until(() -> Spin.join(send(0, Kind.ADD, 0)) != null
                && hosts.host(wrongId)
                        .group(0)
                        .replica()
                        .local()
                        .store()
                        .quarantine()
                        .isSet());
    }

    @Test
    void shouldStayOutOfServiceAfterARestartUntilTheReplicaIsReplaced() {
        assertThat(coins(0)).isEqualTo(100);

        hosts.stop(wrongId);
        hosts.start(wrongId);
        Spin.until(() -> isQuarantined(0));
        assertThat(hosts.metric(wrongId, "balsa_quarantined_replicas")).isEqualTo(1);
        assertThat(hosts.metric(wrongId, "balsa_groups_state_differs")).isEqualTo(1);

        admin().remove(0, 1, wrongId);
        admin().join(0, wrongId);
        catchUp(wrongId, 0);
        Spin.until(() -> hosts.host(wrongId).group(0).status().impairment() == null);
        assertThat(parents.get(wrongId).coins).isEqualTo(100);
    }

    @Test
    void shouldPassTheQuarantineToTheChildOfASplit() {
        Spin.join(send(0, Kind.SPLIT, 1));

        catchUp(wrongId, 1);

        Spin.until(() -> isQuarantined(1));
        assertThat(coins(0) + coins(1)).isEqualTo(100);
    }

    @Test
    void shouldTellTheCallerOfATransferTheLeadersReason() {
        assertThat(coins(0)).isEqualTo(100);
        final ClientConfig config =
                ClientConfig.builder().members(hosts.clientAddresses()).group(0).build();

        assertThatThrownBy(() -> ClusterChange.send(config, ClusterOperation.LEAD, wrongId))
                .isInstanceOf(IndeterminateOutcomeException.class)
                .hasMessageStartingWith("leadership transfer to node " + wrongId)
                .hasMessageContaining("reason=the target");
    }

    @Test
    void shouldGiveNoBackup() {
        hosts.stop(wrongId % 3 + 1);
        assertThat(coins(0)).isEqualTo(100);
        final int rightId = (wrongId + 1) % 3 + 1;
        parents.get(rightId).beforeWrite = () -> {
            throw new IllegalStateException("failed by the test");
        };
        final ClientConfig config = ClientConfig.builder()
                .members(hosts.clientAddresses())
                .requestTimeout(Duration.ofSeconds(2))
                .build();

        assertThatThrownBy(() -> GroupBackups.of(config, note -> {}).create(directory.resolve("backup")))
                .isInstanceOf(ClientException.class);
        assertThat(directory.resolve("backup/group-0.snapshot")).doesNotExist();
    }

    private boolean isQuarantined(final int groupId) {
        final Impairment impairment =
                hosts.host(wrongId).group(groupId).status().impairment();
        return impairment != null && impairment.cause() == Impairment.Cause.DIFFERENT_STATE;
    }
}
