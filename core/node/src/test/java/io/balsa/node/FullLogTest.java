package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.SimDisk;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The log of the only node of a cluster has filled the disk. It becomes shorter, although there are no new entries. */
@Slow
class FullLogTest {
    private static final int SEGMENT_BYTES = 256 << 10;
    private static final int CYCLES_PER_TICK = 50;
    /** The node tries three times to shorten its log within this number of ticks. */
    private static final int MOST_ATTEMPTS = 15_000;

    @TempDir
    private Path directory;

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.node");

    private final SimDisk disk = new SimDisk();

    /** The node should keep two snapshots and the log between them, but there is no entry for the second one. */
    @Test
    void shouldAcceptWritesAgainWhenThereCanBeOnlyOneSnapshot() {
        try (LocalCluster cluster = newCluster(2);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            fill(cluster, client, SEGMENT_BYTES / 2);

            runUntilWritten(cluster, client);

            assertThat(cluster.node(1).status().snapshotIndex()).isPositive();
        }
    }

    /** The node deletes older snapshots before the new one is complete. It must do so again, and not wait for its next attempt. */
    @Test
    void shouldAcceptWritesSoonAfterASlowSnapshot() {
        final int slowTicks = 1_000;
        try (LocalCluster cluster = newCluster(2);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            fill(cluster, client, SEGMENT_BYTES / 2);
            for (int cycle = 0; cycle < slowTicks * CYCLES_PER_TICK; cycle++) {
                cluster.doWorkWithout(1);
                cluster.node(1).host().dutyCycle().doWork();
            }

            assertThat(runUntilWritten(cluster, client)).isLessThan(slowTicks);
        }
    }

    @Test
    void shouldKeepAFullLogAfterARequestedSnapshotWhenSnapshotsAreOff() {
        try (LocalCluster cluster = newCluster(2, 0);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            fill(cluster, client, SEGMENT_BYTES / 2);
            runTicks(cluster, 1_000);

            cluster.node(1).replica().snapshots().want(0);
            run(cluster, () -> cluster.node(1).status().snapshotIndex() > 0);
            runTicks(cluster, 100);

            assertThat(cluster.node(1).status().firstIndex()).isEqualTo(1);
        }
    }

    /** The space is sufficient for a snapshot, but not for a segment. */
    @Test
    void shouldAcceptWritesAgainWhenTheFirstSnapshotHasFailed() {
        try (LocalCluster cluster = newCluster(1);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            fill(cluster, client, 0);
            run(cluster, () -> cluster.node(1).status().failedSnapshotIndex() > 0);

            disk.leaveRoom(SEGMENT_BYTES / 2);

            runUntilWritten(cluster, client);
        }
    }

    /** The last segment has space for many short commands, but not for a second long one. */
    @Test
    void shouldAcceptTheLongestCommandsAgain() {
        final int commandBytes = SEGMENT_BYTES / 2;
        try (LocalCluster cluster = new LocalCluster(
                        directory,
                        1,
                        ThreadingMode.INVOKER,
                        config -> config.set(NodeSetting.SEGMENT_BYTES, SEGMENT_BYTES)
                                .set(NodeSetting.MAX_COMMAND_BYTES, commandBytes)
                                .set(NodeSetting.SNAPSHOT_RETAINED, 1)
                                .set(NodeSetting.TICK_MS, 1),
                        nodeId -> disk);
                NumberClient client = new NumberClient(cluster.clientAddresses(), 0, commandBytes)) {
            run(cluster, () -> client.step(4, 1) >= 0 && client.endedCount() == 4);
            disk.leaveRoom(SEGMENT_BYTES / 2);
            run(cluster, () -> client.step(Integer.MAX_VALUE, 1) >= 0 && client.failedCount() > 0);

            run(
                    cluster,
                    () -> client.step(Integer.MAX_VALUE, 1) >= 0 && client.isAcknowledged(client.endedCount() - 1));
        }
    }

    /** The last segment still has space for short commands. More snapshots would not make the log shorter. */
    @Test
    void shouldNotTakeASnapshotForEachCommandWhenTheDiskIsNearlyFull() {
        try (LocalCluster cluster = newCluster(1);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            run(cluster, () -> client.step(10, 10) >= 0 && client.endedCount() == 10);
            disk.leaveRoom(0);

            final int[] cycles = {0};
            run(cluster, () -> client.step(10 + ++cycles[0] / CYCLES_PER_TICK, 10) >= 0 && client.failedCount() > 0);

            assertThat(log.linesWith("take a snapshot")).hasSizeBetween(1, 5);
        }
    }

    /** By default, the log would become as long as the disk before the third snapshot, and no snapshot would fit any more. */
    @Test
    void shouldTakeTheNextSnapshotWhileTheDiskStillHasSpaceForIt() {
        final int segmentBytes = 64 << 10;
        disk.limitTo(30 * segmentBytes);
        try (LocalCluster cluster = new LocalCluster(
                        directory,
                        1,
                        ThreadingMode.INVOKER,
                        config -> config.set(NodeSetting.SEGMENT_BYTES, segmentBytes)
                                .set(NodeSetting.MAX_COMMAND_BYTES, 1 << 10)
                                .set(NodeSetting.SNAPSHOT_LOG_BYTES, 16 * segmentBytes),
                        nodeId -> disk);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            final int written = 20_000;
            run(cluster, () -> client.step(written, 4) >= 0 && client.endedCount() == written);

            assertThat(client.failedCount()).isZero();
        }
    }

    /** The first snapshot deletes no log entries. Without them, the disk has space for the second one. */
    @Test
    void shouldLeaveSpaceForTheSecondSnapshotWhenTheLogBeforeTheFirstOneUsesIt() {
        final int segmentBytes = 64 << 10;
        final int stateBytes = 3 * segmentBytes;
        disk.limitTo(14 * segmentBytes);
        try (LocalCluster cluster = new LocalCluster(
                        directory,
                        1,
                        ThreadingMode.INVOKER,
                        config -> config.set(NodeSetting.SEGMENT_BYTES, segmentBytes)
                                .set(NodeSetting.MAX_COMMAND_BYTES, 1 << 10)
                                .set(NodeSetting.SNAPSHOT_LOG_BYTES, 16 * segmentBytes)
                                .set(NodeSetting.TICK_MS, 1),
                        nodeId -> disk);
                NumberClient client = new NumberClient(cluster.clientAddresses(), stateBytes)) {
            int cycles = 0;
            while (client.endedCount() - client.failedCount() < stateBytes + 10_000) {
                cluster.doWork();
                if (++cycles % 5 == 0) {
                    client.step(Integer.MAX_VALUE, 8);
                }
            }
        }
    }

    /** After a snapshot, the log has one file, and reuses the one before it. */
    @Test
    void shouldAcceptWritesWhenTheDiskHasSpaceForOneMoreLogFile() {
        final long cycleNs = 10_000_000;
        try (LocalCluster cluster = newCluster(1);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            disk.limitTo(disk.usedBytes() + SEGMENT_BYTES + SEGMENT_BYTES / 2);

            while (client.endedCount() - client.failedCount() < 5_000) {
                cluster.doWorkOf(1, cycleNs);
                client.step(Integer.MAX_VALUE, 64);
            }
        }
    }

    private static void runTicks(final LocalCluster cluster, final int ticks) {
        for (int cycle = 0; cycle < ticks * CYCLES_PER_TICK; cycle++) {
            cluster.doWork();
        }
    }

    private LocalCluster newCluster(final int retainedCount) {
        return newCluster(retainedCount, NodeSetting.SNAPSHOT_ENTRIES.defaultValue());
    }

    private LocalCluster newCluster(final int retainedCount, final long snapshotEntries) {
        return new LocalCluster(
                directory,
                1,
                ThreadingMode.INVOKER,
                config -> config.set(NodeSetting.SEGMENT_BYTES, SEGMENT_BYTES)
                        .set(NodeSetting.SNAPSHOT_RETAINED, retainedCount)
                        .set(NodeSetting.SNAPSHOT_ENTRIES, snapshotEntries)
                        .set(NodeSetting.TICK_MS, 1),
                nodeId -> disk);
    }

    /**
     * Fills the log while the clock stands still, so the node does not read the free space in time. Otherwise, it would take snapshots early
     * and keep accepting writes, until they have used all the room: this disk does not return the space of deleted snapshots.
     */
    private void fill(final LocalCluster cluster, final NumberClient client, final long roomBytes) {
        run(cluster, () -> client.step(10_000, 64) >= 0 && client.endedCount() == 10_000);
        disk.leaveRoom(roomBytes);
        while (client.step(Integer.MAX_VALUE, 64) >= 0 && client.failedCount() == 0) {
            cluster.doWorkOf(1, 0);
        }
        assertThat(cluster.node(1).status().snapshotIndex()).isZero();
    }

    /**
     * Tries one command in each tick. Each rejected command uses up a number, and the state is as long as its highest number. So faster attempts
     * would let a single accepted command make the state too long for this disk.
     *
     * @return number of rejected attempts
     */
    private int runUntilWritten(final LocalCluster cluster, final NumberClient client) {
        run(cluster, () -> client.step(0, 0) >= 0 && client.isIdle());
        for (int attempt = 0; attempt < MOST_ATTEMPTS; attempt++) {
            final int number = client.endedCount();
            run(cluster, () -> client.step(number + 1, 1) >= 0 && client.endedCount() > number);
            if (client.isAcknowledged(number)) {
                return attempt;
            }
            runTicks(cluster, 1);
        }
        throw new AssertionError("the node accepts no writes: events=" + log.linesWith("node 1"));
    }

    private static void run(final LocalCluster cluster, final BooleanSupplier isDone) {
        Spin.stepUntil(cluster::doWork, isDone);
    }
}
