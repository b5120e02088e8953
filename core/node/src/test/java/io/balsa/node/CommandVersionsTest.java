package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.consensus.Refusal;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters whose nodes get a new build of the state machine, one after the other. */
@Slow
class CommandVersionsTest {
    private static final Consumer<NodeConfig.Builder> UNCHANGED = config -> {};

    @RegisterExtension
    private final CapturedLog events = new CapturedLog("io.balsa.node");

    private final SteppedCluster cluster = new SteppedCluster(config -> config.set(NodeSetting.SEGMENT_BYTES, 1 << 18)
            .set(NodeSetting.APPEND_BUFFER_BYTES, 1 << 18)
            .set(NodeSetting.SNAPSHOT_ENTRIES, 30)
            .set(NodeSetting.LOG_TAIL_ENTRIES, 10));

    @Test
    void shouldActivateAVersionWhenTheLastMemberCanApplyIt() {
        try (cluster) {
            for (int nodeId = 1; nodeId <= SteppedCluster.SIZE; nodeId++) {
                cluster.write();
                assertThat(cluster.commandVersion()).isZero();
                restart(nodeId, nodeId, UNCHANGED);
            }

            cluster.awaitCommandVersion(1);
            cluster.write();
            cluster.assertAlike();
        }
    }

    /** A second learner would never run, and so would block each new version. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 8, 12})
    void shouldAddOneLearnerWhenTheLeaderFailsDuringAJoin(final int steps) {
        try (cluster) {
            cluster.write();
            cluster.lead(1);
            final CompletableFuture<String> unused =
                    cluster.node(1).replica().adminRequests().join(0, -7);
            for (int i = 0; i < steps; i++) {
                cluster.step();
            }
            cluster.cutOff(1, true);
            cluster.stop(1);
            cluster.write();
            final RaftNode leader = cluster.node(cluster.node(2).status().leaderId());

            final CompletableFuture<String> repeated =
                    leader.replica().adminRequests().join(0, -7);
            cluster.await(repeated::isDone);
            assertThat(Spin.join(repeated)).contains("node.id=4");
            assertThat(leader.status().membership().members()).containsExactly(1, 2, 3, 4);

            final CompletableFuture<String> other =
                    leader.replica().adminRequests().join(0, -8);
            cluster.await(other::isDone);
            assertThat(Spin.join(other)).contains("node.id=5");
        }
    }

    @Test
    void shouldWarnOnceWhenTheLimitIsSetTooLate() {
        try (cluster) {
            upgradeAll(config -> config.set(NodeSetting.MAX_COMMAND_VERSION, 0));
            cluster.write();
            upgradeAll(UNCHANGED);
            cluster.awaitCommandVersion(1);
            restart(2, 2, config -> config.set(NodeSetting.MAX_COMMAND_VERSION, 1));
            cluster.write();
            assertThat(events.linesWith("too late")).isEmpty();

            restart(3, 1, config -> config.set(NodeSetting.MAX_COMMAND_VERSION, 0));
            cluster.write();
            cluster.assertAlike();

            assertThat(events.linesWith("too late"))
                    .singleElement()
                    .asString()
                    .contains("node 3", "limit=0, active version=1");
        }
    }

    /** The state machine checks that each command of the new version has a time. */
    @Test
    void shouldStartTheClockBeforeTheFirstCommandOfTheNewVersion() {
        try (cluster) {
            upgradeAll(UNCHANGED);
            final long sessionId = cluster.open();
            final int leaderId = cluster.node(1).status().leaderId();

            for (int sequence = 1; cluster.commandVersion() == 0; sequence++) {
                cluster.send(leaderId, sessionId, sequence);
                cluster.step();
            }

            cluster.write();
            cluster.assertAlike();
        }
    }

    @Test
    void shouldAcceptCommandsWhenOnlyOneEntryMayBeUncommitted() {
        final Consumer<NodeConfig.Builder> one = config -> config.set(NodeSetting.UNCOMMITTED_MAX, 1);
        try (cluster) {
            upgradeAll(one);
            cluster.awaitCommandVersion(1);

            cluster.write();

            cluster.assertAlike();
        }
    }

    @Test
    void shouldKeepTheVersionWhenNodesRestartAndLoadSnapshots() {
        try (cluster) {
            upgradeAll(UNCHANGED);
            cluster.awaitCommandVersion(1);
            cluster.stop(3);
            cluster.write();
            cluster.write();

            restart(1, 1, UNCHANGED);
            cluster.start(3, 1, UNCHANGED);

            cluster.assertAlike();
            assertThat(cluster.commandVersion()).isEqualTo(1);
        }
    }

    @Test
    void shouldActivateAVersionBeforeTheFirstSessionWhenANewClusterLacksAMember() {
        try (cluster) {
            cluster.stop(3);
            restart(1, 1, UNCHANGED);
            restart(2, 1, UNCHANGED);
            SteppedNode.hearOfEmptyMembers(cluster.node(1));
            SteppedNode.hearOfEmptyMembers(cluster.node(2));

            cluster.open();

            assertThat(cluster.commandVersion()).isEqualTo(1);
            assertThatThrownBy(() -> {
                        cluster.start(3, 0, UNCHANGED);
                        cluster.write();
                    })
                    .rootCause()
                    .hasMessageContaining("version=1, newest supported version=0");
        }
    }

    @Test
    void shouldWaitForADisconnectedMember() {
        try (cluster) {
            cluster.write();
            cluster.stop(3);
            restart(1, 1, UNCHANGED);
            restart(2, 1, UNCHANGED);
            cluster.write();
            assertThat(cluster.commandVersion()).isZero();

            cluster.start(3, 1, UNCHANGED);

            cluster.awaitCommandVersion(1);
        }
    }

    @Test
    void shouldLetAllNodesReturnWhileASettingHoldsOne() {
        try (cluster) {
            restart(1, 1, config -> config.set(NodeSetting.MAX_COMMAND_VERSION, 0));
            restart(2, 1, UNCHANGED);
            restart(3, 1, UNCHANGED);
            cluster.write();
            assertThat(cluster.commandVersion()).isZero();

            for (int nodeId = 1; nodeId <= SteppedCluster.SIZE; nodeId++) {
                restart(nodeId, 0, UNCHANGED);
                cluster.write();
            }
            cluster.assertAlike();
        }
    }

    @Test
    void shouldStopANodeThatReturnsTooLate() {
        try (cluster) {
            upgradeAll(UNCHANGED);
            cluster.awaitCommandVersion(1);
            cluster.stop(3);

            assertThatThrownBy(() -> {
                        cluster.start(3, 0, UNCHANGED);
                        cluster.write();
                    })
                    .rootCause()
                    .hasMessageContaining("version=1, newest supported version=0");
        }
    }

    /** The leader knows the version of the new build, which no longer runs. */
    @Test
    void shouldNotActivateAVersionWhenAMemberHasReturnedEarlier() {
        try (cluster) {
            restart(3, 1, UNCHANGED);
            cluster.lead(3);
            restart(1, 1, UNCHANGED);
            cluster.write();
            restart(1, 0, UNCHANGED);
            restart(2, 1, UNCHANGED);
            cluster.write();

            cluster.assertAlike();
            assertThat(cluster.commandVersion()).isZero();
        }
    }

    @Test
    void shouldNotAddANodeThatWouldStopImmediately() {
        try (cluster) {
            upgradeWithoutNode3();
            cluster.start(3, 0, UNCHANGED);
            cluster.write();

            assertThatThrownBy(() -> cluster.change(MembershipChange.of(Operation.ADD_VOTER, 3)))
                    .rootCause()
                    .isInstanceOfSatisfying(
                            ChangeException.class,
                            refused -> assertThat(refused.refusal()).isEqualTo(Refusal.TOO_OLD))
                    .hasMessageContaining("tooOldId=3; start that node with the release that the others run");

            restart(3, 1, UNCHANGED);
            cluster.write();
            cluster.change(MembershipChange.of(Operation.ADD_VOTER, 3));
            cluster.assertAlike();
        }
    }

    @Test
    void shouldNotAddANodeThatConnectsLaterAndWouldStopImmediately() {
        try (cluster) {
            upgradeWithoutNode3();
            cluster.lead(1);
            cluster.cutOff(3, true);
            cluster.start(3, 0, UNCHANGED);
            final CompletableFuture<?> added =
                    cluster.node(1).changeMembership(MembershipChange.of(Operation.ADD_VOTER, 3));
            cluster.step();

            cluster.cutOff(3, false);
            cluster.await(added::isDone);

            assertThatThrownBy(() -> Spin.join(added))
                    .rootCause()
                    .isInstanceOfSatisfying(
                            ChangeException.class,
                            refused -> assertThat(refused.refusal()).isEqualTo(Refusal.TOO_OLD));
        }
    }

    private void upgradeWithoutNode3() {
        cluster.lead(1);
        cluster.change(MembershipChange.of(Operation.REMOVE, 3));
        cluster.stop(3);
        restart(2, 1, UNCHANGED);
        restart(1, 1, UNCHANGED);
        cluster.awaitCommandVersion(1);
    }

    private void upgradeAll(final Consumer<NodeConfig.Builder> changes) {
        for (int nodeId = 1; nodeId <= SteppedCluster.SIZE; nodeId++) {
            restart(nodeId, 1, changes);
        }
    }

    private void restart(final int nodeId, final int commandVersion, final Consumer<NodeConfig.Builder> changes) {
        cluster.stop(nodeId);
        cluster.start(nodeId, commandVersion, changes);
    }
}
