package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.SimDisk;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The log has room for more entries, but a snapshot fits on the disk only without the old ones. */
@Slow
class SmallDiskTest {
    private static final int SEGMENT_BYTES = 64 << 10;
    /** A snapshot has a byte for each number up to the highest one. */
    private static final int STATE_BYTES = 4 * SEGMENT_BYTES;

    private static final int MOST_CYCLES = 500_000;

    @TempDir
    private Path directory;

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.node");

    private final SimDisk[] disks = {new SimDisk(), new SimDisk(), new SimDisk()};

    /** The node keeps the entries before its first snapshot for followers, and in place of a second snapshot. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldDeleteOldEntriesForItsOwnSnapshot(final int retainedCount) {
        try (LocalCluster cluster = newCluster(1, retainedCount, 1_000_000);
                NumberClient client = new NumberClient(cluster.clientAddresses(), STATE_BYTES)) {
            write(cluster, client, 3_000);
            final long firstIndex = takeSnapshot(cluster, 1);
            write(cluster, client, 10);
            leaveRoom(1, STATE_BYTES / 4);

            assertThat(takeSnapshot(cluster, 1)).isGreaterThan(firstIndex);

            assertThat(log.linesWith("take a snapshot")).hasSize(1);
        }
    }

    @Test
    void shouldRepeatASnapshotEverMoreRarelyWhenItNeverFits() {
        try (LocalCluster cluster = newCluster(1, 1, 0);
                NumberClient client = new NumberClient(cluster.clientAddresses(), STATE_BYTES)) {
            write(cluster, client, 10);
            leaveRoom(1, STATE_BYTES / 4);

            want(cluster, 1);

            // Each attempt is made twice. They begin at the seconds 0, 2, 4, 6, 9, 14, 20, 30 and 46.
            assertThat(IntStream.of(1, 4, 20, 35).map(seconds -> failuresAfter(cluster, seconds)))
                    .containsExactly(2, 6, 14, 18);
        }
    }

    /** The state of the follower is still small, but its log is long. So it first needs a snapshot of its own. */
    @Test
    void shouldDeleteOldEntriesForAReceivedSnapshot() {
        try (LocalCluster cluster = newCluster(3, 1, 0);
                NumberClient small = new NumberClient(cluster.clientAddresses());
                NumberClient large = new NumberClient(cluster.clientAddresses(), STATE_BYTES)) {
            write(cluster, small, 3_000);
            final int leaderId = cluster.leaderId();
            final int lateId = leaderId % 3 + 1;
            run(cluster, () -> cluster.machine(lateId).count() == 3_000);
            cluster.stop(lateId);
            write(cluster, large, 1_000);
            takeSnapshot(cluster, leaderId);
            cluster.start(lateId);
            // The node starts with enough space. Otherwise, it would take a snapshot for that reason.
            run(cluster, () -> cluster.node(lateId).replica().raft().status().pendingSnapshotIndex() > 0);

            leaveRoom(lateId, STATE_BYTES / 4);

            run(cluster, () -> cluster.machine(lateId).count() == 4_000);
            assertThat(log.linesWith("node " + lateId + " installed")).hasSize(1);
        }
    }

    private int failuresAfter(final LocalCluster cluster, final int seconds) {
        for (int cycle = 0; cycle < 1_000 * seconds; cycle++) {
            cluster.doWorkOf(1, 1_000_000);
        }
        return log.linesWith("take a snapshot").size();
    }

    private LocalCluster newCluster(final int size, final int retainedCount, final int tailEntries) {
        return new LocalCluster(
                directory,
                size,
                ThreadingMode.INVOKER,
                config -> config.set(NodeSetting.SEGMENT_BYTES, SEGMENT_BYTES)
                        .set(NodeSetting.MAX_COMMAND_BYTES, 1 << 10)
                        .set(NodeSetting.SNAPSHOT_CHUNK_BYTES, 4 << 10)
                        .set(NodeSetting.SNAPSHOT_RETAINED, retainedCount)
                        .set(NodeSetting.LOG_TAIL_ENTRIES, tailEntries)
                        .set(NodeSetting.TICK_MS, 1),
                nodeId -> disks[nodeId - 1]);
    }

    private void leaveRoom(final int nodeId, final long bytes) {
        disks[nodeId - 1].limitTo(disks[nodeId - 1].usedBytes() + bytes);
    }

    private static void write(final LocalCluster cluster, final NumberClient client, final int count) {
        final int until = client.endedCount() + count;
        while (client.endedCount() < until) {
            cluster.doWork();
            client.step(until, 64);
        }
    }

    /** Asks once for a snapshot, waits for it, and returns its index. */
    private static long takeSnapshot(final LocalCluster cluster, final int nodeId) {
        final RaftNode node = cluster.node(nodeId);
        final long index = node.appliedIndex();
        want(cluster, nodeId);
        run(cluster, () -> node.status().snapshotIndex() >= index);
        return node.status().snapshotIndex();
    }

    private static void want(final LocalCluster cluster, final int nodeId) {
        cluster.node(nodeId).replica().snapshots().want(0);
    }

    private static void run(final LocalCluster cluster, final BooleanSupplier isDone) {
        for (int cycle = 0; !isDone.getAsBoolean(); cycle++) {
            assertThat(cycle).as("cycles").isLessThan(MOST_CYCLES);
            cluster.doWork();
        }
    }
}
