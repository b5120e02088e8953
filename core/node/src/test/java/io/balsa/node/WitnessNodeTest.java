package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.consensus.membership.MembershipChange.Transition;
import io.balsa.disk.StorageException;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The full nodes 1 and 2 have started a cluster, and node 1 leads. Node 3 runs as a witness, but is not a member yet. */
@Slow
class WitnessNodeTest {
    private static final Consumer<NodeConfig.Builder> FULL = config -> {};
    private static final Consumer<NodeConfig.Builder> WITNESS = config -> config.set(NodeSetting.WITNESS, 1);
    private static final Consumer<NodeConfig.Builder> EMPTIED = config -> config.dataDirectory(Path.of("/empty"));
    private static final MembershipChange ADD = MembershipChange.of(Operation.ADD_WITNESS, 3);
    private static final Path WITNESS_DIRECTORY = Path.of("/node-3");
    /** Enough for several snapshots and segments. */
    private static final int MANY_COMMANDS = 6_000;

    private final SteppedCluster cluster = new SteppedCluster(config -> config.firstMembers(1, 2)
            .set(NodeSetting.SEGMENT_BYTES, 64 << 10)
            .set(NodeSetting.MAX_COMMAND_BYTES, 1 << 10)
            .set(NodeSetting.SESSION_WINDOW, 1)
            .set(NodeSetting.SNAPSHOT_ENTRIES, 500)
            .set(NodeSetting.LOG_TAIL_ENTRIES, 0));
    private long sessionId;

    @BeforeEach
    void start() {
        restart(3, WITNESS);
        cluster.lead(1);
        sessionId = cluster.open();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void shouldStartFromTheHeadOfASnapshotAndShortenItsOwnLog() {
        write(MANY_COMMANDS);

        cluster.change(ADD);
        final SnapshotFile received = witnessSnapshot();
        write(MANY_COMMANDS);
        final SnapshotFile own = witnessSnapshot();
        restart(3, WITNESS);
        cluster.stop(2);
        write(1);

        assertThat(received.head().writer().nodeId()).isEqualTo(1);
        assertThat(own.head().writer().nodeId()).isEqualTo(3);
        assertThat(List.of(received, own)).noneMatch(file -> file.head().hasState());
        assertThat(cluster.node(3).status().firstIndex())
                .isGreaterThan(received.head().index() + 1);
        assertThatThrownBy(() -> SnapshotCopy.verify(cluster.disk(3), own.path(), bytes -> {}))
                .hasMessageContaining("the snapshot of a witness contains no state");
    }

    @Test
    void shouldKeepRunningWithAFullDiskAndCatchUpLater() {
        cluster.change(ADD);
        cluster.disk(3).leaveRoom(0);

        write(MANY_COMMANDS);
        final long index = cluster.node(1).status().commitIndex();
        assertThat(cluster.node(3).status().lastIndex()).isLessThan(index);

        cluster.disk(3).heal();
        cluster.await(() -> cluster.node(3).appliedIndex() >= index);
    }

    @Test
    void shouldWaitForTheOnlyNodeThatHasACommittedEntry() {
        cluster.change(ADD);
        cluster.cutOff(2, true);
        write(1);
        final long index = cluster.node(1).status().commitIndex();

        cluster.stop(1);
        cluster.cutOff(2, false);
        for (int cycle = 0; cycle < 10_000; cycle++) {
            cluster.step();
        }
        assertThat(cluster.node(2).status().leaderId()).isZero();

        cluster.start(1, FULL);
        cluster.await(() -> cluster.node(2).appliedIndex() > index);
    }

    @Test
    void shouldRemoveAFullVoterThroughAJointMembership() {
        cluster.change(ADD);
        cluster.stop(2);

        final CompletableFuture<Membership> done =
                cluster.node(1).changeMembership(MembershipChange.of(Operation.REMOVE, 2));

        cluster.await(
                () -> done.isDone() || cluster.node(1).status().membership().isJoint());
        assertThat(done).isNotDone();
        cluster.await(done::isDone);
        assertThat(Spin.join(done)).hasToString("voters=(1 3) witnesses=(3)");
    }

    @Test
    void shouldApplyAllOperationsOfAChangeThatRemovesAFullVoter() {
        cluster.change(ADD);

        cluster.change(MembershipChange.builder().update(1).remove(2).build());

        assertThat(cluster.node(1).status().membership()).hasToString("voters=(1 3) witnesses=(3)");
    }

    @Test
    void shouldKeepAnExplicitTransitionThatRemovesAFullVoter() {
        cluster.change(ADD);

        cluster.change(MembershipChange.builder()
                .remove(2)
                .transition(Transition.EXPLICIT)
                .build());

        assertThat(cluster.node(1).status().membership().isJoint()).isTrue();
        cluster.change(MembershipChange.leaveJoint());
        assertThat(cluster.node(1).status().membership()).hasToString("voters=(1 3) witnesses=(3)");
    }

    @Test
    void shouldRejectAChangeThatNamesTheWrongKind() {
        assertThatThrownBy(() -> cluster.change(MembershipChange.of(Operation.ADD_VOTER, 3)))
                .hasMessageContaining("reason=WITNESS, newId=3; that node runs with the setting witness");

        restart(3, FULL);

        assertThatThrownBy(() -> cluster.change(ADD))
                .hasMessageContaining("reason=WITNESS, newId=3; that node runs without the setting witness");
    }

    @Test
    void shouldRejectAWitnessForASingleFullVoter() {
        cluster.change(MembershipChange.of(Operation.REMOVE, 2));

        assertThatThrownBy(() -> cluster.change(ADD)).hasMessageContaining("more full voters than witnesses");
    }

    @Test
    void shouldNotCountAWitnessForAZone() {
        cluster.change(ADD);
        restart(3, WITNESS.andThen(config -> config.set(NodeSetting.ZONE, 2)));
        restart(2, config -> config.set(NodeSetting.ZONE, 1));
        restart(1, config -> config.set(NodeSetting.ZONE, 1));
        assertThatThrownBy(() -> cluster.change(MembershipChange.twoZones(true)))
                .hasMessageContaining("reason=ZONES");

        restart(3, WITNESS);
        restart(2, config -> config.set(NodeSetting.ZONE, 2));
        cluster.change(MembershipChange.twoZones(true));
    }

    @Test
    void shouldNotHoldBackANewCommandVersion() {
        cluster.change(ADD);

        for (int nodeId = 1; nodeId <= 2; nodeId++) {
            cluster.stop(nodeId);
            cluster.start(nodeId, 5, FULL);
        }

        cluster.await(() -> cluster.commandVersion() == 5);
    }

    @Test
    void shouldNotUseADirectoryForTheOtherKindOfNode() {
        cluster.change(ADD);
        cluster.stop(3);
        final Map<Path, ByteBuffer> files = cluster.files(3);

        assertThatThrownBy(() -> cluster.start(3, FULL))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("data directory belongs to a witness");
        assertThat(cluster.files(3)).isEqualTo(files);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, MANY_COMMANDS})
    void shouldStopAnEmptiedWitnessUntilItHasItsSetting(final int commands) {
        cluster.change(ADD);
        write(commands);
        cluster.allowFailures();

        restart(3, EMPTIED);

        assertThat(cluster.node(3).failure()).hasMessageContaining("start it with witness=1");
        restart(3, EMPTIED.andThen(WITNESS));
        cluster.await(() ->
                cluster.node(3).status().lastIndex() == cluster.node(1).status().lastIndex());
    }

    @Test
    void shouldStopAWitnessThatTakesThePlaceOfAFullVoter() {
        restart(3, FULL);
        cluster.change(MembershipChange.of(Operation.ADD_VOTER, 3));
        cluster.stop(3);
        final Map<Path, ByteBuffer> files = cluster.files(3);
        assertThatThrownBy(() -> cluster.start(3, WITNESS))
                .hasMessageContaining("data directory belongs to a full node");
        assertThat(cluster.files(3)).isEqualTo(files);

        cluster.start(3, WITNESS.andThen(config -> config.dataDirectory(Path.of("/empty"))));

        assertThatThrownBy(() -> cluster.await(() -> false))
                .hasStackTraceContaining("an empty data directory; the node stops: it cannot run with this node id")
                .rootCause()
                .hasMessageContaining("its id belongs or belonged to a full node");
    }

    @Test
    void shouldStopAWitnessWhoseSnapshotNamesItAFullVoter() {
        final Consumer<NodeConfig.Builder> emptied = WITNESS.andThen(config -> config.dataDirectory(Path.of("/empty")));
        restart(3, FULL);
        cluster.change(MembershipChange.of(Operation.ADD_VOTER, 3));
        cluster.stop(3);
        write(MANY_COMMANDS);

        cluster.start(3, emptied);

        assertThatThrownBy(() -> cluster.await(() -> false))
                .rootCause()
                .hasMessageContaining("its id belongs or belonged to a full node");
        cluster.stop(3);
        assertThatThrownBy(() -> cluster.start(3, emptied))
                .hasMessageContaining("its id belongs or belonged to a full node");
    }

    @Test
    void shouldSkipAWitnessAmongThePreferredLeaders() {
        final Consumer<NodeConfig.Builder> priorities = config -> config.preferredLeaders(3, 2);
        cluster.change(ADD);
        restart(3, WITNESS.andThen(priorities));
        restart(1, priorities);
        cluster.lead(1);

        cluster.await(() -> cluster.node(3).status().leaderId() == 2);
    }

    @Test
    void shouldRejectSettingsThatAWitnessCannotHave() {
        cluster.stop(3);

        assertRejected(config -> config.firstMembers(1, 2, 3), "a witness cannot be one of the first members");
        assertRejected(config -> config.archiveDirectory(Path.of("/archive")), "key=archive.dir");
    }

    private void assertRejected(final Consumer<NodeConfig.Builder> setting, final String message) {
        assertThatThrownBy(() -> cluster.start(3, WITNESS.andThen(setting)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    private void restart(final int nodeId, final Consumer<NodeConfig.Builder> settings) {
        cluster.stop(nodeId);
        cluster.start(nodeId, settings);
        for (int cycle = 0; cycle < 100; cycle++) {
            cluster.step();
        }
    }

    /** Commits entries through node 1. Their sequence number does not matter. */
    private void write(final int count) {
        final NodeStatus leader = cluster.node(1).status();
        final long index = leader.lastIndex() + count;
        for (int i = 0; i < count; i++) {
            cluster.send(1, sessionId, 1);
            cluster.step();
        }
        cluster.await(() -> leader.commitIndex() >= index);
    }

    private SnapshotFile witnessSnapshot() {
        final Path newest = Objects.requireNonNull(SnapshotCopy.newest(cluster.disk(3), WITNESS_DIRECTORY));
        return SnapshotCopy.describe(cluster.disk(3), newest);
    }
}
