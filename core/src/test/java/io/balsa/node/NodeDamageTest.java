package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.disk.FileDisk;
import io.balsa.disk.StorageException;
import io.balsa.log.directory.CatchUpMark;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.directory.LogRepair;
import io.balsa.log.format.LogConfig;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.balsa.tools.data.VerifiedDirectory;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with damage in the middle of its log does not start. After a repair, it gets the lost entries from the others. */
@Slow
class NodeDamageTest {
    private static final int NUMBERS = 5_000;
    private static final int MORE = 7_000;

    @TempDir
    private Path directory;

    @Test
    void shouldNotStartUntilARepairWhenTheLogIsDamagedInTheMiddle() throws IOException {
        try (LocalCluster cluster = new LocalCluster(directory, 3, ThreadingMode.SHARED);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            Spin.until(() -> client.step(NUMBERS, 64) >= 0 && client.endedCount() == NUMBERS);
            final int damagedId = cluster.leaderId() % 3 + 1;
            Spin.until(() -> cluster.machine(damagedId).count() == NUMBERS);
            cluster.stop(damagedId);
            flipByte(firstSegmentOf(damagedId), 100_000);

            assertThatThrownBy(() -> cluster.start(damagedId))
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("storage is damaged")
                    .hasMessageContaining("offset=");

            final LogRepair.Outcome outcome = repair(cluster, damagedId);
            assertThat(outcome.mustCatchUpTo()).isGreaterThan(NUMBERS);
            assertThat(outcome.lastIndex()).isLessThan(NUMBERS);
            assertThat(isMarked(damagedId)).isTrue();
            cluster.start(damagedId);
            Spin.until(() -> client.step(MORE, 64) >= 0 && client.endedCount() == MORE);

            Spin.until(() -> cluster.machine(damagedId).count() == MORE && !isMarked(damagedId));
            for (int number = 0; number < MORE; number++) {
                assertThat(cluster.machine(damagedId).timesApplied(number)).isEqualTo(1);
            }
        }
    }

    /** This is a cluster of one, so no other member can help. */
    @Thorough
    @Test
    void shouldUseThePreviousSnapshotWhenTheNewestIsDamaged() throws IOException {
        try (LocalCluster cluster = new LocalCluster(
                        directory,
                        1,
                        ThreadingMode.SHARED,
                        config -> config.set(NodeSetting.SEGMENT_BYTES, 128 << 10)
                                .set(NodeSetting.MAX_COMMAND_BYTES, 16 << 10)
                                .set(NodeSetting.SNAPSHOT_ENTRIES, 1_000)
                                .set(NodeSetting.LOG_TAIL_ENTRIES, 0));
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            Spin.until(() -> client.step(NUMBERS, 64) >= 0 && client.endedCount() == NUMBERS);
            Spin.until(() -> cluster.node(1).status().firstIndex() > 1_000);
            cluster.stop(1);
            final Path newest = newestSnapshotOf(1);
            flipByte(newest, 700);

            cluster.start(1);

            Spin.until(() -> cluster.machine(1).count() == NUMBERS);
            cluster.assertAppliedOnce(1, client, NUMBERS);
            assertThat(newest).doesNotExist();
            assertThat(newest.resolveSibling(newest.getFileName().toString().replace(".snapshot", ".damaged")))
                    .exists();
        }
    }

    /** This is a cluster of one. It would never have a leader again if its node did not vote. */
    @Thorough
    @Test
    void shouldLeadAfterARepairWhenTheSnapshotContainsTheDamagedEntries() throws IOException {
        try (LocalCluster cluster = new LocalCluster(
                        directory,
                        1,
                        ThreadingMode.SHARED,
                        config -> config.set(NodeSetting.SEGMENT_BYTES, 128 << 10)
                                .set(NodeSetting.MAX_COMMAND_BYTES, 16 << 10)
                                .set(NodeSetting.SNAPSHOT_ENTRIES, 4_000));
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            Spin.until(() -> client.step(NUMBERS, 64) >= 0 && client.endedCount() == NUMBERS);
            Spin.until(() -> cluster.node(1).status().snapshotIndex() > 0);
            cluster.stop(1);
            flipByte(firstSegmentOf(1), 10_000);

            assertThat(repair(cluster, 1).isComplete()).isTrue();
            cluster.start(1);

            Spin.until(() -> client.step(MORE, 64) >= 0 && client.endedCount() == MORE);
            cluster.assertAppliedOnce(1, client, MORE);
        }
    }

    /** It could write to the open files, but every acknowledged command would be gone after its next start. */
    @Thorough
    @Test
    void shouldStopWhenItsDirectoryIsMovedWhileItRuns() throws IOException {
        try (LocalCluster cluster = new LocalCluster(directory, 1, ThreadingMode.SHARED)) {
            Spin.until(() -> cluster.leaderId() == 1);

            Files.move(directory.resolve("node-1"), directory.resolve("moved"));

            Spin.until(() -> cluster.node(1).failure() != null);
            assertThat(cluster.node(1).failure())
                    .hasStackTraceContaining("the data directory was deleted or moved while the node was running");
        }
    }

    private Path newestSnapshotOf(final int nodeId) throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("node-" + nodeId).resolve("snapshots"))) {
            return files.filter(file -> file.toString().endsWith(".snapshot"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    private LogRepair.Outcome repair(final LocalCluster cluster, final int nodeId) {
        final NodeConfig config = cluster.config(nodeId);
        final LogConfig sizes =
                new LogConfig(config.getInt(NodeSetting.SEGMENT_BYTES), config.getInt(NodeSetting.APPEND_BUFFER_BYTES));
        try (DataDirectory opened =
                DataDirectory.open(new FileDisk(), config.dataDirectory(), config.clusterId(), nodeId, 1, sizes)) {
            return opened.repairLog(VerifiedDirectory.newestSnapshot(new FileDisk(), config.dataDirectory()));
        }
    }

    private Path firstSegmentOf(final int nodeId) throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("node-" + nodeId).resolve("log"))) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .sorted()
                    .findFirst()
                    .orElseThrow();
        }
    }

    private boolean isMarked(final int nodeId) {
        return CatchUpMark.isSet(directory.resolve("node-" + nodeId));
    }

    private static void flipByte(final Path file, final long offset) throws IOException {
        try (RandomAccessFile opened = new RandomAccessFile(file.toFile(), "rw")) {
            opened.seek(offset);
            final int found = opened.read();
            opened.seek(offset);
            opened.write(found ^ 0x10);
        }
    }
}
