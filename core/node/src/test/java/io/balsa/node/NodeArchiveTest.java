package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.backup.ArchiveBackup;
import io.balsa.backup.ReplayedState;
import io.balsa.disk.Disk;
import io.balsa.disk.FileDisk;
import io.balsa.disk.WatchedDisk;
import io.balsa.monitoring.Metric;
import io.balsa.node.host.NodeArchive;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs a node with an archive, and with a state machine that does not use the clock. */
@Slow
class NodeArchiveTest {
    private static final long HOUR_MS = 3_600_000;

    @RegisterExtension
    private final CapturedLog events = new CapturedLog("io.balsa.node");

    private final Semaphore archiveWrites = new Semaphore(1);

    @TempDir
    private Path folder;

    private Path archive;
    private int nextNumber;

    @BeforeEach
    void nameArchive() {
        archive = folder.resolve("archive");
    }

    @Test
    void shouldRestoreAMomentOfAStateMachineWithoutAClock() throws IOException {
        Files.createDirectory(archive);
        final Instant between;
        try (LocalCluster cluster = start()) {
            write(cluster, 5);
            awaitArchive(cluster);
            between = Instant.now();
            Spin.until(() -> open().nodes().get(0).spans().get(0).untilMs() >= between.toEpochMilli());
            write(cluster, 3);
        }

        assertThat(count(machine -> open().atTime(() -> machine, between))).isEqualTo(5);
        assertThat(count(machine -> open().newest(() -> machine))).isEqualTo(8);
    }

    @Thorough
    @Test
    void shouldServeAndReportWhileTheDirectoryIsMissing() throws IOException {
        try (LocalCluster cluster = start()) {
            write(cluster, 5);
            Spin.until(() -> !events.linesWith("cannot archive its log").isEmpty());
            assertThat(events.linesWith("cannot archive"))
                    .singleElement()
                    .asString()
                    .contains("mount its disk");
            assertThat(metric(cluster, "balsa_archive_failed")).isOne();
            assertThat(archive).doesNotExist();

            final Path other = Files.createDirectory(folder.resolve("other"));
            Files.createFile(other.resolve("node-1"));
            Files.move(other, archive);
            Spin.until(() -> events.linesWith("cannot archive").size() == 2);
            Files.delete(archive.resolve("node-1"));

            Spin.until(() -> !events.linesWith("has an up-to-date archive").isEmpty());
            assertThat(metric(cluster, "balsa_archive_failed")).isZero();
        }
        assertThat(count(machine -> open().newest(() -> machine))).isEqualTo(5);
    }

    @Test
    void shouldServeAndReportWhileTheArchiveHangs() throws IOException {
        Files.createDirectory(archive);
        try (LocalCluster cluster = start(ThreadingMode.INVOKER)) {
            write(cluster, 1);
            archiveWrites.acquireUninterruptibly();
            write(cluster, 1);
            Spin.until(() -> cluster.doWork() >= 0 && archiveWrites.hasQueuedThreads());

            write(cluster, 100);
            cluster.doWorkOf(1, NodeArchive.BEHIND_NS);

            assertThat(events.linesWith("its archive is behind")).hasSize(1);
            assertThat(metric(cluster, "balsa_archive_lag_seconds")).isGreaterThanOrEqualTo(30);
            archiveWrites.release();
        }
        assertThat(count(machine -> open().newest(() -> machine))).isEqualTo(102);
    }

    @Thorough
    @Test
    void shouldRejectATimeWhenOnlyTheArchiveKnowsTimesAndWasNotRunning() throws IOException {
        Files.createDirectory(archive);
        final Instant unknown = Instant.now().plusMillis(HOUR_MS / 2);
        try (LocalCluster cluster = start()) {
            write(cluster, 1);
            awaitArchive(cluster);
            cluster.stop(1);
            final Path unmounted = Files.move(archive, folder.resolve("unmounted"));
            cluster.start(1);
            write(cluster, 1);
            cluster.stop(1);
            cluster.stepWallClock(HOUR_MS);
            Files.move(unmounted, archive);
            cluster.start(1);
            Spin.until(() -> open().nodes().get(0).spans().get(0).untilMs() > unknown.toEpochMilli());
        }

        assertThatThrownBy(() -> open().atTime(() -> new NumberLog(10), unknown))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("the archive was behind the log at the requested time");
    }

    private LocalCluster start() {
        return start(ThreadingMode.SHARED);
    }

    private LocalCluster start(final ThreadingMode mode) {
        final Disk disk = WatchedDisk.of((operation, file) -> {
            if ("write".equals(operation) && file.path().startsWith(archive)) {
                archiveWrites.acquireUninterruptibly();
                archiveWrites.release();
            }
        });
        return new LocalCluster(
                folder, 1, mode, config -> config.archiveDirectory(archive).set(NodeSetting.TICK_MS, 1), id -> disk);
    }

    private void write(final LocalCluster cluster, final int count) {
        final boolean isInvoked = cluster.node(1).config().threadingMode() == ThreadingMode.INVOKER;
        for (int i = 0; i < count; i++) {
            final byte[] command = new byte[Long.BYTES];
            new UnsafeBuffer(command).putLong(0, nextNumber++);
            final CompletableFuture<byte[]> done = cluster.node(1).submit(command);
            Spin.until(() -> (!isInvoked || cluster.doWork() >= 0) && done.isDone());
            Spin.join(done);
        }
    }

    private void awaitArchive(final LocalCluster cluster) {
        Spin.until(() -> metric(cluster, "balsa_archive_bytes") > 0
                && open().nodes().get(0).highestIndex() == cluster.node(1).appliedIndex());
    }

    private static double metric(final LocalCluster cluster, final String name) {
        return cluster.node(1).metrics().stream()
                .filter(metric -> metric.name().equals(name))
                .mapToDouble(metric -> ((Metric.Gauge) metric).value().getAsDouble())
                .sum();
    }

    private ArchiveBackup open() {
        return ArchiveBackup.of(new FileDisk(), archive, bytes -> {});
    }

    private static long count(final Function<NumberLog, ReplayedState> restore) {
        final NumberLog machine = new NumberLog(1_000);
        restore.apply(machine).close();
        return machine.count();
    }
}
