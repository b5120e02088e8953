package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ResponseStatus;
import io.balsa.codec.sbe.client.ClusterOperation;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Commits need two zones, and the second one is away. The nodes 1 and 2 are in zone 1, and node 1 is the leader. */
class ZoneRuleTest {
    private static final int SECOND_CYCLES = 2_000;
    private static final byte[] STRANGER = {};
    private static final byte[] ADMINISTRATOR = {1};

    private final SteppedCluster cluster = new SteppedCluster(config -> config.set(NodeSetting.ZONE, 1));
    private long sessionId;

    @BeforeEach
    void loseAZone() {
        cluster.stop(3);
        cluster.start(3, config -> config.set(NodeSetting.ZONE, 2));
        cluster.assertAlike();
        cluster.lead(1);
        cluster.change(MembershipChange.twoZones(true));
        sessionId = cluster.open();
        cluster.send(1, sessionId, 1);
        passASecond();
        cluster.stop(3);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void shouldNotCountOldAcknowledgementsForTheNewZoneOfANode() {
        final long commitIndex = cluster.node(1).status().commitIndex();
        cluster.send(1, sessionId, 2);
        passASecond();

        cluster.stop(2);
        cluster.start(2, config -> config.set(NodeSetting.ZONE, 2).dataDirectory(Path.of("/empty")));
        passASecond();

        assertThat(cluster.node(2).status().lastIndex()).isZero();
        assertThat(cluster.node(1).status().commitIndex()).isEqualTo(commitIndex);
    }

    @Test
    void shouldCommitWhenANodeMovesToAnotherZoneWithItsLog() {
        final long commitIndex = cluster.node(1).status().commitIndex();
        cluster.send(1, sessionId, 2);
        passASecond();

        cluster.stop(2);
        cluster.start(2, config -> config.set(NodeSetting.ZONE, 2));
        passASecond();

        assertThat(cluster.node(1).status().commitIndex()).isGreaterThan(commitIndex);
    }

    /** After a restart, the nodes do not know that the command which protects the cluster was committed. */
    @Test
    void shouldCheckTheRightToLiftTheRuleWithTheWholeLog() {
        for (int nodeId = 1; nodeId <= 2; nodeId++) {
            cluster.stop(nodeId);
            cluster.start(nodeId, config -> {});
        }
        cluster.await(() -> cluster.node(1).status().leaderId() != 0);
        final int leaderId = cluster.node(1).status().leaderId();
        final NodeStatus status = cluster.node(leaderId).status();

        assertThat(lift(leaderId, STRANGER)).isEqualTo(ResponseStatus.CHANGE_DELAYED);
        passASecond();
        assertThat(lift(leaderId, STRANGER)).isEqualTo(ResponseStatus.CHANGE_REFUSED);

        final long commitIndex = status.commitIndex();
        cluster.send(leaderId, sessionId, 2);
        passASecond();
        assertThat(status.lastIndex()).isGreaterThan(commitIndex);
        assertThat(status.commitIndex()).isEqualTo(commitIndex);

        assertThat(lift(leaderId, ADMINISTRATOR)).isEqualTo(ResponseStatus.OK);
    }

    @Test
    void shouldNotConfirmTwoZonesWhenALiftCommitsTheRequest() {
        cluster.start(3, config -> config.set(NodeSetting.ZONE, 2));
        cluster.assertAlike();
        cluster.pause(3, true);
        final CompletableFuture<?> required = cluster.node(1).changeMembership(MembershipChange.twoZones(true));
        cluster.await(() ->
                cluster.node(1).status().lastIndex() > cluster.node(1).status().commitIndex());

        final CompletableFuture<?> lifted = cluster.node(1).changeMembership(MembershipChange.twoZones(false));
        cluster.await(() -> lifted.isDone() && required.isDone());

        assertThat(lifted).isCompleted();
        assertThatThrownBy(() -> Spin.join(required)).hasMessageContaining("another request lifts the rule");
    }

    private ResponseStatus lift(final int nodeId, final byte[] credentials) {
        return cluster.change(nodeId, ClusterOperation.LIFT_ZONES, credentials);
    }

    private void passASecond() {
        for (int cycle = 0; cycle < SECOND_CYCLES; cycle++) {
            cluster.step();
        }
    }
}
