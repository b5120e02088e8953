package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.node.replica.Replica;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.snapshot.SnapshotWriter;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests which log entries a node deletes, and when. */
@Slow
class LogCompactionTest {
    private static final int NUMBERS = 4_000;

    @TempDir
    private Path directory;

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.node");

    /**
     * The node's own snapshot ends at a special time: the received one already has its final name, but the duty cycle does not know it yet.
     */
    @Test
    void shouldKeepUnappliedEntriesUntilAReceivedSnapshotIsInstalled() throws IOException {
        try (LocalCluster cluster = newCluster();
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            final RaftNode node = cluster.node(1);
            final Replica replica = node.replica();
            Spin.until(() -> {
                cluster.doWork();
                return client.step(100, 64) >= 0 && client.endedCount() == 100;
            });
            final SnapshotStore store = replica.local().store();
            // The node starts a snapshot, which waits for the snapshot thread.
            Spin.until(() -> {
                node.host().dutyCycle().doWork();
                node.host().syncAgent().doWork();
                return client.step(NUMBERS, 64) >= 0 && client.endedCount() == NUMBERS;
            });
            final long received = node.appliedIndex() + 1_000;
            try (SnapshotWriter writer = SnapshotWriter.create(
                    store, store.nextHead(received, 1, replica.raft().membership()))) {
                writer.publish();
            }

            for (int i = 0; i < 100; i++) {
                cluster.doWork();
            }

            assertThat(node.failure()).isNull();
            assertThat(replica.log().firstIndex()).isLessThanOrEqualTo(node.appliedIndex() + 1);
        }
    }

    @Test
    void shouldDeleteOldEntriesWhenAnOlderSnapshotCannotBeDeleted() throws IOException {
        try (LocalCluster cluster = newCluster();
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            final RaftNode node = cluster.node(1);
            // This path is neither a file nor empty.
            Files.createDirectories(node.config()
                    .dataDirectory()
                    .resolve(SnapshotStore.DIRECTORY)
                    .resolve("0.snapshot")
                    .resolve("content"));

            Spin.until(() -> {
                cluster.doWork();
                return client.step(NUMBERS, 64) >= 0 && client.endedCount() == NUMBERS;
            });

            assertThat(node.failure()).isNull();
            assertThat(node.replica().snapshots().newestIndex()).isGreaterThan(2_000);
            assertThat(node.replica().log().firstIndex()).isGreaterThan(1_000);
        }
    }

    /** The next leader first needs all entries of this node, and only a leader can send them. */
    @Test
    void shouldSendEntriesToTheNextLeaderWhileItLoadsASnapshot() {
        try (LocalCluster cluster = new LocalCluster(
                        directory, 3, ThreadingMode.INVOKER, config -> config.set(NodeSetting.TICK_MS, 1));
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            Spin.until(() -> cluster.doWork() >= 0 && cluster.leaderId() != 0);
            final int leaderId = cluster.leaderId();
            final int loadingId = leaderId % 3 + 1;
            final int awayId = loadingId % 3 + 1;
            cluster.stop(awayId);
            Spin.until(() -> cluster.doWork() >= 0 && client.step(100, 64) >= 0 && client.endedCount() == 100);
            Spin.until(() -> cluster.doWork() >= 0
                    && cluster.node(loadingId).appliedIndex()
                            == cluster.node(leaderId).appliedIndex());
            cluster.node(loadingId).replica().applier().state().snapshots().awaitRestore();
            cluster.stop(leaderId);
            cluster.start(awayId);

            Spin.until(() -> cluster.doWork() >= 0 && client.step(200, 64) >= 0 && client.endedCount() == 200);

            assertThat(cluster.leaderId()).isEqualTo(awayId);
        }
    }

    /** The leader has no connection to offer its snapshot, so a newer one would not help. */
    @Test
    void shouldTakeNoAdditionalSnapshotsForAnAbsentMember() {
        try (LocalCluster cluster = new LocalCluster(directory, 3, ThreadingMode.INVOKER, LogCompactionTest::settings);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            Spin.until(() -> cluster.doWork() >= 0 && client.step(100, 64) >= 0 && client.endedCount() == 100);
            cluster.stop(cluster.leaderId() % 3 + 1);

            Spin.until(() -> cluster.doWork() >= 0 && client.step(NUMBERS, 64) >= 0 && client.endedCount() == NUMBERS);

            assertThat(log.linesWith("node " + cluster.leaderId() + " took a snapshot"))
                    .hasSizeBetween(1, 1 + NUMBERS / 1_000);
        }
    }

    /** The snapshot is loaded from the file that was opened before the log was deleted. */
    @Test
    void shouldLoadASnapshotWhoseFileWasDeleted() throws IOException {
        try (LocalCluster cluster = new LocalCluster(directory, 3, ThreadingMode.INVOKER, LogCompactionTest::settings);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            Spin.until(() -> cluster.doWork() >= 0 && client.step(100, 64) >= 0 && client.endedCount() == 100);
            final int awayId = cluster.leaderId() % 3 + 1;
            cluster.stop(awayId);
            Spin.until(() -> cluster.doWork() >= 0 && client.step(NUMBERS, 64) >= 0 && client.endedCount() == NUMBERS);
            cluster.start(awayId);
            final RaftNode node = cluster.node(awayId);
            final Replica replica = node.replica();
            final SnapshotStore store = replica.local().store();
            Spin.until(() -> cluster.doWork() >= 0 && store.newestIndex() > 0);
            final SnapshotFile installed = Objects.requireNonNull(store.latest());
            Spin.until(() ->
                    node.host().dutyCycle().doWork() >= 0 && replica.applier().isLoading());
            try (SnapshotWriter writer = SnapshotWriter.create(
                    store,
                    store.nextHead(
                            installed.head().index() + NUMBERS,
                            1,
                            replica.raft().membership()))) {
                writer.publish();
            }
            assertThat(installed.path()).doesNotExist();

            Spin.until(() -> cluster.doWork() >= 0 && cluster.machine(awayId).count() == NUMBERS);

            assertThat(node.failure()).isNull();
            cluster.assertAppliedOnce(awayId, client, NUMBERS);
        }
    }

    /** The node could not start again without a snapshot. No new entry arrives that would make it take one. */
    @Test
    void shouldReplaceADamagedSnapshotAsSoonAsTheDiskAcceptsOne() throws IOException {
        try (LocalCluster cluster = newCluster();
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            Spin.until(() -> cluster.doWork() >= 0 && client.step(NUMBERS, 64) >= 0 && client.endedCount() == NUMBERS);
            for (int i = 0; i < 100; i++) {
                cluster.doWork();
            }
            final SnapshotStore store = cluster.node(1).replica().local().store();
            final SnapshotFile damaged = Objects.requireNonNull(store.latest());
            final long index = cluster.node(1).appliedIndex();
            // The next snapshot cannot be written, because a directory has its name.
            final Path inTheWay = damaged.path().resolveSibling(String.format("%020d-%020d.unfinished", index, 1));
            final Path content = Files.createDirectories(inTheWay.resolve("content"));
            Files.write(damaged.path(), new byte[1024]);
            assertThat(store.withdrawIfDamaged(damaged)).isNotNull();
            Spin.until(() -> cluster.doWork() >= 0 && cluster.node(1).status().failedSnapshotIndex() == index);

            Files.delete(content);
            Files.delete(inTheWay);

            Spin.until(() -> cluster.doWork() >= 0 && store.newestIndex() == index);
        }
    }

    private LocalCluster newCluster() {
        return new LocalCluster(directory, 1, ThreadingMode.INVOKER, LogCompactionTest::settings);
    }

    private static NodeConfig.Builder settings(final NodeConfig.Builder config) {
        return config.set(NodeSetting.SEGMENT_BYTES, 128 << 10)
                .set(NodeSetting.MAX_COMMAND_BYTES, 16 << 10)
                .set(NodeSetting.SNAPSHOT_ENTRIES, 1_000)
                .set(NodeSetting.SNAPSHOT_RETAINED, 1)
                .set(NodeSetting.LOG_TAIL_ENTRIES, 100);
    }
}
