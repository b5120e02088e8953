package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.client.SnapshotPromise;
import io.balsa.client.SnapshotRequest;
import io.balsa.client.StatusProbe;
import io.balsa.client.StatusReport;
import io.balsa.disk.DiskFile;
import io.balsa.disk.DiskFullException;
import io.balsa.disk.SimDisk;
import io.balsa.disk.WatchedDisk;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Nodes take snapshots, delete old log entries, and send snapshots to nodes that were stopped for too long (paper, section 7). */
@Slow
class NodeSnapshotTest {
    private static final int NUMBERS = 10_000;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource(
            value = ThreadingMode.class,
            names = {"SHARED", "SHARED_INLINE_SYNC"})
    void shouldSendASnapshotToANodeThatWasStoppedForTooLong(final ThreadingMode mode) {
        try (LocalCluster cluster = cluster(mode);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            Spin.until(() -> client.step(1_000, 64) >= 0 && client.endedCount() == 1_000);
            final int awayId = cluster.leaderId() % 3 + 1;
            cluster.stop(awayId);
            Spin.until(() -> client.step(NUMBERS, 64) >= 0 && client.endedCount() == NUMBERS);
            final int leaderId = cluster.leaderId();
            Spin.until(() -> cluster.node(leaderId).status().firstIndex() > 2_000);

            cluster.start(awayId);

            Spin.until(() -> cluster.machine(awayId).count() == NUMBERS);
            Spin.until(() -> cluster.node(awayId).status().firstIndex() > 2_000);
            cluster.assertAppliedOnce(awayId, client, NUMBERS);
            Spin.until(() -> client.step(NUMBERS + 1_000, 64) >= 0 && client.endedCount() == NUMBERS + 1_000);
            Spin.until(() -> cluster.machine(awayId).count() == NUMBERS + 1_000);
            cluster.assertAppliedOnce(awayId, client, NUMBERS + 1_000);
        }
    }

    @Thorough
    @Test
    void shouldGetTheSnapshotFromAFollowerIfConfigured() {
        try (LocalCluster cluster = new LocalCluster(
                        directory,
                        3,
                        ThreadingMode.SHARED,
                        config -> settings(config).set(NodeSetting.SNAPSHOT_FROM_FOLLOWERS, 1));
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            Spin.until(() -> client.step(1_000, 64) >= 0 && client.endedCount() == 1_000);
            final int awayId = cluster.leaderId() % 3 + 1;
            cluster.stop(awayId);
            Spin.until(() -> client.step(NUMBERS, 64) >= 0 && client.endedCount() == NUMBERS);
            final int leaderId = cluster.leaderId();
            Spin.until(() -> cluster.node(leaderId).status().firstIndex() > 2_000);

            cluster.start(awayId);

            Spin.until(() -> cluster.machine(awayId).count() == NUMBERS);
            cluster.assertAppliedOnce(awayId, client, NUMBERS);
        }
    }

    @Thorough
    @Test
    void shouldStoreAndAcknowledgeEntriesWhileItLoadsASnapshot() {
        final CountDownLatch released = new CountDownLatch(1);
        final AtomicInteger loadingId = new AtomicInteger();
        try (LocalCluster cluster = new LocalCluster(
                        directory,
                        3,
                        ThreadingMode.SHARED,
                        NodeSnapshotTest::settings,
                        nodeId -> WatchedDisk.of((operation, file) -> {
                            if (nodeId == loadingId.get() && isLoading(nodeId, operation, file)) {
                                await(released);
                            }
                        }));
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            Spin.until(() -> client.step(1_000, 64) >= 0 && client.endedCount() == 1_000);
            final int awayId = cluster.leaderId() % 3 + 1;
            cluster.stop(awayId);
            Spin.until(() -> client.step(NUMBERS, 64) >= 0 && client.endedCount() == NUMBERS);
            final int leaderId = cluster.leaderId();
            Spin.until(() -> cluster.node(leaderId).status().firstIndex() > 2_000);
            loadingId.set(awayId);
            cluster.start(awayId);
            Spin.until(() -> cluster.node(awayId).status().firstIndex() > 2_000);

            // From here on, commits need the node that is loading.
            cluster.stop(6 - awayId - cluster.leaderId());
            Spin.until(() -> client.step(NUMBERS + 500, 64) >= 0 && client.endedCount() == NUMBERS + 500);

            assertThat(client.failedCount()).isZero();
            assertThat(cluster.machine(awayId).count())
                    .as("applied, from its own log alone")
                    .isLessThanOrEqualTo(1_000);

            // If this node becomes leader anyway, it must not stay leader, because it cannot answer clients.
            final CompletableFuture<?> unused = cluster.node(cluster.leaderId()).transferLeadership(awayId);
            Spin.until(() -> client.step(NUMBERS + 600, 64) >= 0 && client.endedCount() == NUMBERS + 600);

            released.countDown();
            Spin.until(() -> cluster.machine(awayId).count() == NUMBERS + 600);
            cluster.assertAppliedOnce(awayId, client, NUMBERS + 600);
        } finally {
            released.countDown();
        }
    }

    @Thorough
    @Test
    void shouldStopWhenAReceivedSnapshotCannotBeLoaded() {
        final AtomicInteger failingId = new AtomicInteger();
        try (LocalCluster cluster = new LocalCluster(
                        directory,
                        3,
                        ThreadingMode.SHARED,
                        NodeSnapshotTest::settings,
                        nodeId -> WatchedDisk.of((operation, file) -> {
                            if (nodeId == failingId.get() && isLoading(nodeId, operation, file)) {
                                throw new IOException("too many open files");
                            }
                        }));
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            Spin.until(() -> client.step(1_000, 64) >= 0 && client.endedCount() == 1_000);
            final int awayId = cluster.leaderId() % 3 + 1;
            cluster.stop(awayId);
            Spin.until(() -> client.step(NUMBERS, 64) >= 0 && client.endedCount() == NUMBERS);
            final int leaderId = cluster.leaderId();
            Spin.until(() -> cluster.node(leaderId).status().firstIndex() > 2_000);

            cluster.start(awayId);
            failingId.set(awayId);

            Spin.until(() -> cluster.node(awayId).failure() != null);
            assertThat(cluster.node(awayId).failure()).hasStackTraceContaining("too many open files");
            Spin.until(() -> Thread.getAllStackTraces().keySet().stream()
                    .noneMatch(thread -> thread.getName().equals("balsa-" + awayId)));
        }
    }

    /** No data was deleted for it yet. */
    @Thorough
    @Test
    void shouldTryAgainWhenAReceivedSnapshotCannotBeOpened() {
        final AtomicInteger failingId = new AtomicInteger();
        final AtomicInteger refusedCount = new AtomicInteger();
        try (LocalCluster cluster = new LocalCluster(
                        directory,
                        3,
                        ThreadingMode.SHARED,
                        NodeSnapshotTest::settings,
                        nodeId -> WatchedDisk.of((operation, file) -> {
                            if (nodeId == failingId.get()
                                    && operation.equals("read")
                                    && file.path().toString().endsWith(".snapshot")) {
                                refusedCount.incrementAndGet();
                                throw new IOException("too many open files");
                            }
                        }));
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            Spin.until(() -> client.step(1_000, 64) >= 0 && client.endedCount() == 1_000);
            final int awayId = cluster.leaderId() % 3 + 1;
            cluster.stop(awayId);
            Spin.until(() -> client.step(NUMBERS, 64) >= 0 && client.endedCount() == NUMBERS);
            final int leaderId = cluster.leaderId();
            Spin.until(() -> cluster.node(leaderId).status().firstIndex() > 2_000);
            cluster.start(awayId);
            failingId.set(awayId);
            Spin.until(() -> refusedCount.get() >= 2 || cluster.node(awayId).failure() != null);
            assertThat(cluster.node(awayId).failure()).isNull();

            failingId.set(0);

            Spin.until(() -> cluster.machine(awayId).count() == NUMBERS);
            cluster.assertAppliedOnce(awayId, client, NUMBERS);
        }
    }

    @Thorough
    @Test
    void shouldNotDelayOthersWhenTheDiskHasNoSpaceForANewLog() {
        final AtomicInteger fullId = new AtomicInteger();
        final AtomicInteger refusedCount = new AtomicInteger();
        try (LocalCluster cluster = new LocalCluster(
                        directory,
                        3,
                        ThreadingMode.SHARED,
                        // The segments are so long that the next one does not exist yet after a few entries.
                        config -> settings(config).set(NodeSetting.SEGMENT_BYTES, 2 << 20),
                        nodeId -> WatchedDisk.of((operation, file) -> {
                            if (nodeId == fullId.get()
                                    && operation.equals("writeZeroes")
                                    && file.path().toString().endsWith(".tmp")) {
                                refusedCount.incrementAndGet();
                                throw new DiskFullException("no room: file=" + file.path(), new IOException("full"));
                            }
                        }));
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            Spin.until(() -> client.step(100, 64) >= 0 && client.endedCount() == 100);
            final int awayId = cluster.leaderId() % 3 + 1;
            cluster.stop(awayId);
            Spin.until(() -> client.step(NUMBERS, 64) >= 0 && client.endedCount() == NUMBERS);
            final int leaderId = cluster.leaderId();
            Spin.until(() -> cluster.node(leaderId).status().firstIndex() > 2_000);
            fullId.set(awayId);
            cluster.start(awayId);
            final RaftNode away = cluster.node(awayId);
            Spin.until(() -> away.replica().snapshots().newestIndex() > 0);
            final int refusedBefore = refusedCount.get();
            Spin.until(() -> refusedCount.get() > refusedBefore || away.failure() != null);

            assertThat(away.failure()).isNull();
            final long snapshotIndex = away.replica().snapshots().newestIndex();
            // A leader deletes old entries whenever it takes a snapshot, so it needs new commands for that.
            Spin.until(() -> client.step(client.endedCount() + 64, 64) >= 0
                    && cluster.node(leaderId).status().firstIndex() > snapshotIndex + 1);
            fullId.set(0);

            final int more = client.endedCount() + NUMBERS;
            Spin.until(() -> client.step(more, 64) >= 0 && client.endedCount() == more);
            Spin.until(() -> cluster.machine(awayId).count() == more);
            cluster.assertAppliedOnce(awayId, client, more);
        }
    }

    /** The disk has space for another snapshot, but not for a log segment as well. */
    @Test
    void shouldInstallASnapshotWhenTheDiskHasSpaceForOnlyOneMore() {
        final int segmentBytes = 256 << 10;
        final SimDisk[] disks = {new SimDisk(), new SimDisk(), new SimDisk()};
        try (LocalCluster cluster = new LocalCluster(
                        directory,
                        3,
                        ThreadingMode.INVOKER,
                        config -> settings(config).set(NodeSetting.SEGMENT_BYTES, segmentBytes),
                        nodeId -> disks[nodeId - 1]);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            Spin.until(() -> cluster.doWork() >= 0 && client.step(100, 64) >= 0 && client.endedCount() == 100);
            final int awayId = cluster.leaderId() % 3 + 1;
            cluster.stop(awayId);
            Spin.until(() -> cluster.doWork() >= 0 && client.step(NUMBERS, 64) >= 0 && client.endedCount() == NUMBERS);
            final SnapshotFile newest = Objects.requireNonNull(
                    cluster.node(cluster.leaderId()).replica().local().store().latest());
            final SimDisk renewed = new SimDisk();
            disks[awayId - 1] = renewed;
            cluster.start(awayId);
            renewed.limitTo(renewed.usedBytes() + 2 * newest.length() + segmentBytes + segmentBytes / 2);

            for (int i = 0; i < 3 * 20_000 && cluster.machine(awayId).count() < NUMBERS; i++) {
                cluster.doWorkOf(i % 3 + 1, 4_000_000);
            }

            assertThat(cluster.machine(awayId).count()).isEqualTo(NUMBERS);
        }
    }

    /** The error happens later than the open call, which the duty cycle makes. */
    private static boolean isLoading(final int nodeId, final String operation, final DiskFile file) {
        return operation.equals("read")
                && file.path().toString().endsWith(".snapshot")
                && Thread.currentThread().getName().equals("balsa-snapshot-" + nodeId);
    }

    private static void await(final CountDownLatch latch) {
        try {
            latch.await();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Thorough
    @Test
    void shouldContinueWithSnapshotAndLogWhenAllNodesAreRestarted() {
        try (LocalCluster cluster = cluster(ThreadingMode.SHARED);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            Spin.until(() -> client.step(NUMBERS, 64) >= 0 && client.endedCount() == NUMBERS);
            for (int nodeId = 1; nodeId <= 3; nodeId++) {
                cluster.stop(nodeId);
            }
            for (int nodeId = 1; nodeId <= 3; nodeId++) {
                cluster.start(nodeId);
            }

            Spin.until(() -> client.step(NUMBERS + 500, 64) >= 0 && client.endedCount() == NUMBERS + 500);

            assertThat(client.failedCount()).isZero();
            for (int nodeId = 1; nodeId <= 3; nodeId++) {
                final int id = nodeId;
                Spin.until(() -> cluster.machine(id).count() == NUMBERS + 500);
                cluster.assertAppliedOnce(nodeId, client, NUMBERS + 500);
                Spin.until(() -> cluster.node(id).status().firstIndex() > 2_000);
            }
        }
    }

    @Thorough
    @Test
    void shouldKeepTheConfiguredNumberOfSnapshots() throws IOException {
        try (LocalCluster cluster = cluster(ThreadingMode.SHARED);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            Spin.until(() -> client.step(NUMBERS, 64) >= 0 && client.endedCount() == NUMBERS);
        }
        for (int nodeId = 1; nodeId <= 3; nodeId++) {
            final Path snapshots = directory.resolve("node-" + nodeId).resolve(SnapshotStore.DIRECTORY);
            try (Stream<Path> files = Files.list(snapshots)) {
                assertThat(files).hasSizeBetween(1, 2);
            }
        }
    }

    @Thorough
    @Test
    void shouldKeepTheLogShortWhenEntriesAreLarge() {
        final int numbers = 30_000;
        final int mostBytes = 1 << 20;
        try (LocalCluster cluster = new LocalCluster(
                        directory,
                        3,
                        ThreadingMode.SHARED,
                        config -> config.set(NodeSetting.SEGMENT_BYTES, 128 << 10)
                                .set(NodeSetting.MAX_COMMAND_BYTES, 16 << 10)
                                .set(NodeSetting.SNAPSHOT_LOG_BYTES, mostBytes));
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            Spin.until(() -> client.step(numbers, 64) >= 0 && client.endedCount() == numbers);

            for (int nodeId = 1; nodeId <= 3; nodeId++) {
                final RaftNode node = cluster.node(nodeId);
                // The log contains the entries since the older of two snapshots, and the same amount before it. Each
                // command needs at least 256 bytes.
                Spin.until(() -> node.status().firstIndex() > numbers - 4 * mostBytes / 256);
            }
        }
    }

    @Thorough
    @ParameterizedTest
    @EnumSource(
            value = ThreadingMode.class,
            names = {"SHARED", "SHARED_INLINE_SYNC"})
    void shouldIncludeAcknowledgedCommandsInARequestedSnapshot(final ThreadingMode mode) {
        try (LocalCluster cluster =
                        new LocalCluster(directory, 3, mode, config -> config.set(NodeSetting.SNAPSHOT_ENTRIES, 0));
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            Spin.until(() -> client.step(1_000, 64) >= 0 && client.endedCount() == 1_000);
            final int followerId = cluster.leaderId() % 3 + 1;

            final SnapshotPromise promise = SnapshotRequest.send(
                    ClientConfig.of(cluster.config(followerId).self().clientAddress()));

            assertThat(promise.index()).isGreaterThan(1_000);
            Spin.until(() -> status(promise).snapshotIndex() >= promise.index());
            final StatusReport report = status(promise);
            assertThat(report.nodeId()).isEqualTo(promise.nodeId());
            assertThat(report.snapshotIndex()).isLessThanOrEqualTo(report.appliedIndex());
            final SnapshotPromise again = SnapshotRequest.send(ClientConfig.of(cluster.clientAddresses()));
            assertThat(again).isEqualTo(promise);
            assertThat(status(again).snapshotIndex()).isEqualTo(report.snapshotIndex());
        }
    }

    private static StatusReport status(final SnapshotPromise promise) {
        return StatusProbe.ask(promise.address(), 42, Duration.ofSeconds(10));
    }

    private LocalCluster cluster(final ThreadingMode mode) {
        return new LocalCluster(directory, 3, mode, NodeSnapshotTest::settings);
    }

    private static NodeConfig.Builder settings(final NodeConfig.Builder config) {
        return config.set(NodeSetting.SEGMENT_BYTES, 128 << 10)
                .set(NodeSetting.MAX_COMMAND_BYTES, 16 << 10)
                .set(NodeSetting.SNAPSHOT_ENTRIES, 2_000)
                .set(NodeSetting.SNAPSHOT_CHUNK_BYTES, 4 << 10)
                .set(NodeSetting.LOG_TAIL_ENTRIES, 100);
    }
}
