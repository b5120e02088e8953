package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.node.host.Host;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A majority of a cluster starts again with empty data directories and meets the remaining nodes of the old cluster. */
@Slow
class NodeBeginningTest {
    private static final int FEW = 20;
    private static final int MORE = 60;
    /** Ten election timeouts of at most 20 ms, with 20 µs per cycle. */
    private static final int CYCLES_TO_SEE = 10_000;

    @TempDir
    private Path directory;

    @RegisterExtension
    private final CapturedLog events = new CapturedLog("io.balsa.network");

    /** With more entries than the others, the old node could win an election. With fewer, it could follow them. */
    @ParameterizedTest
    @ValueSource(ints = {MORE, FEW})
    void shouldKeepTheLogsApartWhenTwoOfThreeNodesWereEmptied(final int countBefore) {
        final int countAfter = MORE + FEW - countBefore;
        try (LocalCluster cluster = cluster()) {
            writeAll(cluster, countBefore);
            List.of(1, 2, 3).forEach(cluster::stop);
            List.of(2, 3).forEach(this::empty);
            List.of(2, 3).forEach(cluster::startBesideEmptyMembers);
            try (NumberClient client = new NumberClient(cluster.clientAddresses())) {
                write(cluster, client, countAfter);

                cluster.start(1);
                pass(cluster);

                assertThat(cluster.machine(1).count()).isLessThanOrEqualTo(countBefore);
                assertThat(cluster.node(1).status().lastIndex()).isGreaterThan(countBefore);
                assertThat(cluster.node(1).status().leaderId()).isZero();
                assertThat(events.linesWith("two different starts of the cluster: node=1, "))
                        .hasSize(2);
                write(cluster, client, 2 * MORE);
                run(cluster, () -> cluster.machine(2).count() >= 2 * MORE);
                assertThat(cluster.machine(2).timesApplied(countAfter)).isEqualTo(1);
            }
        }
    }

    @Test
    void shouldJoinTheOthersWhenItsDirectoryIsEmptiedAsTheNodeAdvises() {
        try (LocalCluster cluster = cluster()) {
            writeAll(cluster, MORE);
            List.of(1, 2, 3).forEach(cluster::stop);
            List.of(2, 3).forEach(this::empty);
            List.of(2, 3).forEach(cluster::startBesideEmptyMembers);
            try (NumberClient client = new NumberClient(cluster.clientAddresses())) {
                write(cluster, client, FEW);
                cluster.start(1);
                run(cluster, () -> !events.linesWith("two different starts").isEmpty());

                cluster.stop(1);
                empty(1);
                cluster.start(1);

                run(cluster, () -> cluster.machine(1).count() == FEW);
                run(cluster, () -> cluster.node(1).replica().raft().status().mayVote());
                assertThat(originOf(cluster, 1)).isEqualTo(originOf(cluster, 2)).isNotZero();
            }
        }
    }

    /** Node 2 still has the old log, and tells the emptied node 1 how long that log was. The new log is shorter. */
    @Test
    void shouldVoteWhenTheNodesWithTheOldLogAreEmptiedOneByOne() {
        try (LocalCluster cluster = new LocalCluster(
                directory,
                5,
                ThreadingMode.INVOKER,
                config -> settings(config).set(NodeSetting.SEGMENT_BYTES, 1 << 20))) {
            writeAll(cluster, MORE);
            List.of(1, 2, 3, 4, 5).forEach(cluster::stop);
            List.of(3, 4, 5).forEach(this::empty);
            List.of(3, 4, 5).forEach(cluster::startBesideEmptyMembers);
            writeAll(cluster, FEW);
            cluster.start(2);

            empty(1);
            cluster.start(1);
            run(cluster, () -> !cluster.node(1).replica().raft().status().mayVote());
            cluster.stop(2);
            empty(2);
            cluster.start(2);

            run(cluster, () -> cluster.node(1).replica().raft().status().mayVote());
            assertThat(cluster.node(1).status().lastIndex()).isBetween((long) FEW, (long) MORE);
            assertThat(originOf(cluster, 1)).isEqualTo(originOf(cluster, 3));
        }
    }

    /** The others once had these entries, and do not vote for a node without them. */
    @Test
    void shouldAdviseAgainstEmptyingAMajorityForTheDataOfTheSurvivor() {
        try (LocalCluster cluster = cluster()) {
            writeAll(cluster, MORE);
            List.of(1, 2, 3).forEach(cluster::stop);
            List.of(2, 3).forEach(this::empty);
            List.of(2, 3).forEach(cluster::startBesideEmptyMembers);
            writeAll(cluster, FEW);
            cluster.start(1);
            run(
                    cluster,
                    () -> !events.linesWith("of a minority, do not empty any directory")
                            .isEmpty());

            List.of(2, 3).forEach(cluster::stop);
            List.of(2, 3).forEach(this::empty);
            List.of(2, 3).forEach(cluster::start);
            pass(cluster);

            assertThat(cluster.leaderId()).isZero();
        }
    }

    /** The remaining node is the only member by then, and is leader. The other nodes assume that it is a member of their cluster. */
    @Test
    void shouldLeaveTheSurvivorAloneWhenRemovedMembersComeBackEmpty() {
        try (LocalCluster cluster = cluster()) {
            writeAll(cluster, MORE);
            remove(cluster, 3);
            remove(cluster, 2);
            List.of(1, 2, 3).forEach(cluster::stop);
            List.of(2, 3).forEach(this::empty);
            List.of(2, 3).forEach(cluster::startBesideEmptyMembers);
            writeAll(cluster, FEW);

            cluster.start(1);
            pass(cluster);

            assertThat(cluster.node(1).status().leaderId()).isEqualTo(1);
            assertThat(cluster.machine(1).count()).isEqualTo(MORE);
            assertThat(cluster.machine(2).count()).isEqualTo(FEW);
            assertThat(originOf(cluster, 1)).isNotEqualTo(originOf(cluster, 2));
        }
    }

    @Test
    void shouldHaveOneOriginWhenAClusterOfAnOlderReleaseIsUpgraded() {
        try (LocalCluster cluster = cluster()) {
            cluster.drawNoOrigin(true);
            writeAll(cluster, FEW);
            assertThat(originOf(cluster, 1)).isZero();

            cluster.drawNoOrigin(false);
            for (int nodeId = 1; nodeId <= 3; nodeId++) {
                cluster.stop(nodeId);
                cluster.start(nodeId);
                writeAll(cluster, FEW);
            }

            run(cluster, () -> originOf(cluster, 1) != 0);
            run(cluster, () -> originOf(cluster, 2) == originOf(cluster, 1));
            run(cluster, () -> originOf(cluster, 3) == originOf(cluster, 1));
            assertThat(events.linesWith("two different starts")).isEmpty();
        }
    }

    /** Node 5 starts for the first time, so it has no origin yet. It asks node 1 first, which has a newer snapshot, but of the old log. */
    @Thorough
    @Test
    void shouldGetNoSnapshotOfTheOldLog() {
        try (LocalCluster cluster = new LocalCluster(
                directory,
                5,
                ThreadingMode.INVOKER,
                config -> settings(config)
                        .set(NodeSetting.SEGMENT_BYTES, 64 << 10)
                        .set(NodeSetting.MAX_COMMAND_BYTES, 1 << 10)
                        .set(NodeSetting.SNAPSHOT_ENTRIES, 500)
                        .set(NodeSetting.LOG_TAIL_ENTRIES, 0)
                        .set(NodeSetting.SNAPSHOT_FROM_FOLLOWERS, 1))) {
            beginWithout(cluster, 5);
            writeAll(cluster, 4_000);
            List.of(1, 2, 3, 4).forEach(cluster::stop);
            List.of(2, 3, 4).forEach(this::empty);
            List.of(2, 3, 4).forEach(cluster::startBesideEmptyMembers);
            writeAll(cluster, 3_000);
            assertThat(cluster.node(cluster.leaderId()).status().firstIndex()).isGreaterThan(1);
            cluster.start(1);
            run(cluster, () -> !events.linesWith("two different starts").isEmpty());

            cluster.start(5);
            run(cluster, () -> cluster.machine(5).count() >= 3_000);

            assertThat(cluster.machine(5).count()).isEqualTo(3_000);
        }
    }

    /**
     * The snapshot thread of node 3 is slow. It already has all parts of the old log's snapshot when the new log reaches the node, as entries
     * or as the offer of a snapshot.
     */
    @Thorough
    @ParameterizedTest
    @ValueSource(ints = {0, 500})
    void shouldDiscardASnapshotOfTheOldLogThatIsStillBeingWritten(final int newSnapshotEntries) {
        final AtomicInteger snapshotEntries = new AtomicInteger(500);
        try (LocalCluster cluster = new LocalCluster(
                directory,
                3,
                ThreadingMode.INVOKER,
                config -> settings(config)
                        .set(NodeSetting.SEGMENT_BYTES, 64 << 10)
                        .set(NodeSetting.MAX_COMMAND_BYTES, 1 << 10)
                        .set(NodeSetting.SNAPSHOT_ENTRIES, snapshotEntries.get())
                        .set(NodeSetting.SNAPSHOT_FROM_FOLLOWERS, 0)
                        .set(NodeSetting.LOG_TAIL_ENTRIES, 0))) {
            beginWithout(cluster, 3);
            writeAll(cluster, 2_000);
            cluster.start(3);
            final File snapshots = directory.resolve("node-3/snapshots").toFile();
            run(cluster, () -> Objects.requireNonNull(snapshots.list()).length > 0);
            passWithoutDiskWork(cluster, 3);
            snapshotEntries.set(newSnapshotEntries);
            beginLongerLogWithoutNode3(cluster);
            passWithoutDiskWork(cluster, 3);

            run(cluster, () -> cluster.machine(3).timesApplied(5_499) > 0);
            pass(cluster);
            pass(cluster);
            assertThat(cluster.machine(3).timesApplied(0)).isZero();

            cluster.stop(3);
            cluster.start(3);
            assertThat(cluster.machine(3).timesApplied(0)).isZero();
        }
    }

    /**
     * Node 3 is new, and stops before the snapshot has arrived. Node 2 loses its disk. The new log must not be mistaken for the log of node
     * 1.
     */
    @Test
    void shouldBeginAnotherLogWhenANodeHasOnlyAwaitedASnapshotOfTheOldOne() {
        try (LocalCluster cluster = new LocalCluster(
                directory,
                3,
                ThreadingMode.INVOKER,
                config -> settings(config)
                        .set(NodeSetting.SEGMENT_BYTES, 64 << 10)
                        .set(NodeSetting.MAX_COMMAND_BYTES, 1 << 10)
                        .set(NodeSetting.SNAPSHOT_ENTRIES, 500)
                        .set(NodeSetting.LOG_TAIL_ENTRIES, 0))) {
            beginWithout(cluster, 3);
            writeAll(cluster, 2_000);
            final long oldOrigin = originOf(cluster, 1);
            cluster.start(3);
            while (cluster.node(3).replica().raft().status().pendingSnapshotIndex() == 0) {
                stepWithoutDiskWork(cluster, 3);
            }
            List.of(1, 2, 3).forEach(cluster::stop);
            empty(2);
            List.of(2, 3).forEach(cluster::startBesideEmptyMembers);

            writeAll(cluster, FEW);

            assertThat(originOf(cluster, 3)).isEqualTo(originOf(cluster, 2)).isNotEqualTo(oldOrigin);
        }
    }

    /** Node 3 remembers the term and the length of the old log. The new one exceeds both, so that the node follows it. */
    private void beginLongerLogWithoutNode3(final LocalCluster cluster) {
        List.of(1, 2).forEach(cluster::stop);
        List.of(1, 2).forEach(this::empty);
        List.of(1, 2).forEach(cluster::startBesideEmptyMembers);
        final String addresses = cluster.clientAddresses();
        try (NumberClient client = new NumberClient(addresses.substring(0, addresses.lastIndexOf(',')), 3_000)) {
            Spin.until(() -> cluster.doWorkWithout(3) + client.step(5_500, 64) >= 0 && client.endedCount() == 5_500);
        }
        while (cluster.node(1).status().term() <= cluster.node(3).status().term()) {
            List.of(1, 2).forEach(cluster::stop);
            List.of(1, 2).forEach(cluster::start);
            Spin.until(() -> cluster.doWorkWithout(3) >= 0 && cluster.leaderId() != 0);
        }
    }

    private static void passWithoutDiskWork(final LocalCluster cluster, final int nodeId) {
        for (int i = 0; i < CYCLES_TO_SEE; i++) {
            stepWithoutDiskWork(cluster, nodeId);
        }
    }

    private static void stepWithoutDiskWork(final LocalCluster cluster, final int nodeId) {
        final Host host = cluster.node(nodeId).host();
        cluster.doWorkWithout(nodeId);
        host.dutyCycle().doWork();
        host.syncAgent().doWork();
    }

    /** The log gets its origin with the upgrade. After the loss of all data, another client gets the same session id. */
    @Test
    void shouldEndASessionFromBeforeAnUpgradeWhenAllNodesAreEmptied() {
        try (LocalCluster cluster = new LocalCluster(directory, 1, ThreadingMode.INVOKER, config -> settings(config));
                NumberClient old = new NumberClient(cluster.clientAddresses(), MORE)) {
            cluster.drawNoOrigin(true);
            write(cluster, old, MORE + 1);
            cluster.stop(1);
            cluster.drawNoOrigin(false);
            cluster.start(1);
            write(cluster, old, MORE + 2);
            cluster.stop(1);
            empty(1);
            cluster.start(1);
            try (NumberClient other = new NumberClient(cluster.clientAddresses())) {
                write(cluster, other, FEW);
                run(cluster, () -> old.step(0, 0) >= 0 && !old.isConnected());
                run(cluster, () -> old.step(0, 0) >= 0 && old.isConnected());

                write(cluster, old, MORE + 3);

                assertThat(cluster.machine(1).timesApplied(MORE + 2)).isEqualTo(1);
            }
        }
    }

    /** Node 1 is a majority of the first members. With an empty disk, it could form a new cluster before the others connect. */
    @Test
    void shouldJoinTheOthersWhenTheFirstNodeIsEmptied() {
        try (LocalCluster cluster = new LocalCluster(
                directory, 3, ThreadingMode.INVOKER, config -> settings(config).firstMembers(1))) {
            run(cluster, () -> cluster.node(1).appliedIndex() > 0);
            change(cluster, Operation.ADD_VOTER, 2);
            change(cluster, Operation.ADD_VOTER, 3);
            writeAll(cluster, FEW);
            List.of(1, 2, 3).forEach(cluster::stop);
            empty(1);

            cluster.start(1);
            pass(cluster);
            List.of(2, 3).forEach(cluster::start);
            pass(cluster);

            assertThat(cluster.machine(1).count()).isEqualTo(FEW);
            assertThat(originOf(cluster, 1)).isEqualTo(originOf(cluster, 2));
        }
    }

    private void beginWithout(final LocalCluster cluster, final int nodeId) {
        cluster.stopBeforeFirstElection(nodeId);
        empty(nodeId);
    }

    private static long originOf(final LocalCluster cluster, final int nodeId) {
        return cluster.node(nodeId).status().logOrigin();
    }

    /** If this node is the one to remove, another node becomes leader first. */
    private static void remove(final LocalCluster cluster, final int nodeId) {
        if (cluster.leaderId() != 1) {
            final CompletableFuture<Void> unused =
                    cluster.node(cluster.leaderId()).transferLeadership(1);
            run(cluster, () -> cluster.leaderId() == 1);
            // The leader can change members after it has committed an entry of its own term.
            pass(cluster);
        }
        change(cluster, Operation.REMOVE, nodeId);
    }

    private static void change(final LocalCluster cluster, final Operation operation, final int nodeId) {
        final CompletableFuture<Membership> done =
                cluster.node(1).changeMembership(MembershipChange.of(operation, nodeId));
        run(cluster, done::isDone);
        assertThat(done).isCompleted();
    }

    private LocalCluster cluster() {
        return new LocalCluster(
                directory,
                3,
                ThreadingMode.INVOKER,
                config -> settings(config).set(NodeSetting.SEGMENT_BYTES, 1 << 20));
    }

    private static NodeConfig.Builder settings(final NodeConfig.Builder config) {
        return config.set(NodeSetting.TICK_MS, 1)
                .set(NodeSetting.ELECTION_TICKS, 10)
                .set(NodeSetting.HEARTBEAT_TICKS, 2);
    }

    private void empty(final int nodeId) {
        IoUtil.delete(directory.resolve("node-" + nodeId).toFile(), false);
    }

    /** Writes the first numbers and waits until all running nodes have applied them. */
    private static void writeAll(final LocalCluster cluster, final int count) {
        try (NumberClient client = new NumberClient(cluster.clientAddresses())) {
            write(cluster, client, count);
        }
        pass(cluster);
    }

    private static void write(final LocalCluster cluster, final NumberClient client, final int untilNumber) {
        run(cluster, () -> client.step(untilNumber, 64) >= 0 && client.endedCount() == untilNumber);
    }

    private static void pass(final LocalCluster cluster) {
        for (int i = 0; i < CYCLES_TO_SEE; i++) {
            cluster.doWork();
        }
    }

    private static void run(final LocalCluster cluster, final BooleanSupplier isDone) {
        Spin.stepUntil(cluster::doWork, isDone);
    }
}
