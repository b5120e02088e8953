package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.Role;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.disk.FileDisk;
import io.balsa.log.directory.CatchUpMark;
import io.balsa.log.directory.DirectoryInspector;
import io.balsa.log.directory.HardStateSlot;
import io.balsa.log.directory.NewestSnapshot;
import io.balsa.log.directory.NodeStorage;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Folders;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The data directory of a node is emptied or replaced by an old copy while its cluster runs. The cluster must not lose acknowledged data.
 */
@Slow
class NodeOldCopyTest {
    private static final int COPIED = 100;
    private static final int ACKNOWLEDGED = 400;
    private static final int MORE = 500;
    /** 20 election timeouts of at most 20 ms, with 20 µs per cycle. */
    private static final int CYCLES_WITHOUT_LEADER = 20_000;

    @TempDir
    private Path directory;

    @RegisterExtension
    private final CapturedLog events = new CapturedLog("io.balsa.node");

    /** Such a copy looks like a backup, but is not a backup. */
    @Test
    void shouldWarnAboutACopyMadeWithHardLinks() throws IOException {
        try (LocalCluster cluster = cluster()) {
            cluster.stop(1);
            Files.createLink(directory.resolve("copy"), directoryOf(1).resolve("hard-state"));
            cluster.start(1);

            assertThat(events.linesWith("hard-linked to a copy")).hasSize(1);
        }
    }

    @Test
    void shouldNotVoteWithAnOldCopyUntilItHasAllEntries() throws IOException {
        try (LocalCluster cluster = cluster();
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            write(cluster, client, COPIED);
            final int copiedId = cluster.leaderId() % 3 + 1;
            run(cluster, () -> cluster.machine(copiedId).count() == COPIED);
            cluster.stop(copiedId);
            final Path copy = directory.resolve("copy");
            Folders.copy(directoryOf(copiedId), copy);
            cluster.start(copiedId);
            write(cluster, client, ACKNOWLEDGED);
            run(cluster, () -> cluster.machine(copiedId).count() == ACKNOWLEDGED);
            cluster.stop(copiedId);

            IoUtil.delete(directoryOf(copiedId).toFile(), false);
            Folders.copy(copy, directoryOf(copiedId));
            cluster.start(copiedId);
            run(cluster, () -> isMarked(copiedId));

            assertThat(events.linesWith("lacks entries that it once acknowledged"))
                    .hasSize(1);
            final int leaderId = cluster.leaderId();
            cluster.stop(leaderId);
            assertElectsNobody(cluster, 6 - leaderId - copiedId, copiedId);
            cluster.start(leaderId);
            run(cluster, () -> cluster.machine(copiedId).count() == ACKNOWLEDGED && !isMarked(copiedId));
            assertThat(events.linesWith("has recovered all committed entries that it had acknowledged"))
                    .hasSize(1);
            write(cluster, client, MORE);
            run(cluster, () -> cluster.machine(copiedId).count() == MORE);
            assertAppliedOnce(cluster, copiedId, client);
        }
    }

    /** The leader that received the acknowledgements of this node is lost. All members that have stored its last index were restarted. */
    @Thorough
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotVoteWithAnOldCopyWhenTheLeaderIsLostAndTheOthersWereRestarted(final boolean isEmptied)
            throws IOException {
        try (LocalCluster cluster = cluster();
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            write(cluster, client, COPIED);
            final int leaderId = cluster.leaderId();
            final int copiedId = leaderId % 3 + 1;
            final int completeId = 6 - leaderId - copiedId;
            run(cluster, () -> cluster.machine(copiedId).count() == COPIED);
            cluster.stop(copiedId);
            final Path copy = directory.resolve("copy");
            Folders.copy(directoryOf(copiedId), copy);
            cluster.start(copiedId);
            write(cluster, client, ACKNOWLEDGED);
            run(
                    cluster,
                    () -> cluster.machine(copiedId).count() == ACKNOWLEDGED
                            && cluster.machine(completeId).count() == ACKNOWLEDGED);
            List.of(copiedId, leaderId, completeId).forEach(cluster::stop);

            IoUtil.delete(directoryOf(copiedId).toFile(), false);
            if (!isEmptied) {
                Folders.copy(copy, directoryOf(copiedId));
            }
            cluster.start(completeId);
            cluster.start(copiedId);
            run(cluster, () -> isMarked(copiedId));

            assertThat(events.linesWith("lacks entries that it once acknowledged"))
                    .hasSize(1);
            assertElectsNobody(cluster, completeId, copiedId);
            cluster.start(leaderId);
            run(cluster, () -> cluster.machine(copiedId).count() == ACKNOWLEDGED && !isMarked(copiedId));
            write(cluster, client, MORE);
            run(cluster, () -> cluster.machine(copiedId).count() == MORE);
            assertAppliedOnce(cluster, copiedId, client);
        }
    }

    /**
     * A cluster of one gets a second voter whose disk was emptied. From then on, no leader can be elected without the vote of this node, even
     * if it crashes immediately.
     */
    @Test
    void shouldVoteAfterACrashAsSoonAsItsVoteIsNeeded() {
        try (LocalCluster cluster = clusterOfOneAndAnother()) {
            change(cluster, Operation.ADD_VOTER);
            run(
                    cluster,
                    () -> ((NodeStorage) cluster.node(1).host().loops().get(0).storage())
                                    .state()
                                    .readPeers(file -> {})
                                    .getOrDefault(2, 0L)
                            > 0);
            change(cluster, Operation.REMOVE);
            cluster.stop(2);
            IoUtil.delete(directoryOf(2).toFile(), false);
            cluster.start(2);
            run(cluster, () -> isMarked(2));

            final CompletableFuture<?> done =
                    cluster.node(1).changeMembership(MembershipChange.of(Operation.ADD_VOTER, 2));
            run(cluster, () -> cluster.node(1).replica().raft().membership().isVoter(2));

            assertThat(done).isNotDone();
            assertThat(isMarked(2)).isFalse();
        }
    }

    private LocalCluster clusterOfOneAndAnother() {
        return new LocalCluster(
                directory,
                2,
                ThreadingMode.INVOKER,
                config -> config.firstMembers(1).set(NodeSetting.SEGMENT_BYTES, 1 << 20));
    }

    private static void change(final LocalCluster cluster, final Operation operation) {
        run(cluster, () -> cluster.node(1).appliedIndex() > 0);
        final CompletableFuture<?> done = cluster.node(1).changeMembership(MembershipChange.of(operation, 2));
        run(cluster, done::isDone);
        Spin.join(done);
    }

    /** The node with all entries needs the vote of the node with the old copy, but does not get it. */
    private void assertElectsNobody(final LocalCluster cluster, final int completeId, final int copiedId) {
        final HardStateSlot before = hardStateOf(copiedId);
        boolean asked = false;
        for (int i = 0; i < CYCLES_WITHOUT_LEADER; i++) {
            cluster.doWork();
            asked |= cluster.node(completeId).status().role() == Role.PRE_CANDIDATE;
            assertThat(cluster.leaderId()).isZero();
        }
        assertThat(asked).as("it asked for votes").isTrue();
        assertThat(hardStateOf(copiedId)).isEqualTo(before);
        assertThat(isMarked(copiedId)).isTrue();
    }

    private HardStateSlot hardStateOf(final int nodeId) {
        return Objects.requireNonNull(
                DirectoryInspector.inspect(new FileDisk(), directoryOf(nodeId), () -> NewestSnapshot.NONE, bytes -> {})
                        .newestHardState());
    }

    /** Entries are sent one at a time, so the transfer takes long enough to be observed. */
    private LocalCluster cluster() {
        return new LocalCluster(
                directory,
                3,
                ThreadingMode.INVOKER,
                config -> config.set(NodeSetting.SEGMENT_BYTES, 1 << 20)
                        .set(NodeSetting.TICK_MS, 1)
                        .set(NodeSetting.ELECTION_TICKS, 10)
                        .set(NodeSetting.HEARTBEAT_TICKS, 2)
                        .set(NodeSetting.APPEND_MAX_ENTRIES, 1)
                        .set(NodeSetting.INFLIGHT_MAX, 1));
    }

    private static void write(final LocalCluster cluster, final NumberClient client, final int untilNumber) {
        run(cluster, () -> client.step(untilNumber, 64) >= 0 && client.endedCount() == untilNumber);
    }

    private static void assertAppliedOnce(final LocalCluster cluster, final int nodeId, final NumberClient client) {
        for (int number = 0; number < MORE; number++) {
            assertThat(client.isAcknowledged(number)).isTrue();
            assertThat(cluster.machine(nodeId).timesApplied(number)).isEqualTo(1);
        }
    }

    private static void run(final LocalCluster cluster, final BooleanSupplier isDone) {
        Spin.stepUntil(cluster::doWork, isDone);
    }

    private Path directoryOf(final int nodeId) {
        return directory.resolve("node-" + nodeId);
    }

    private boolean isMarked(final int nodeId) {
        return CatchUpMark.isSet(directoryOf(nodeId));
    }
}
