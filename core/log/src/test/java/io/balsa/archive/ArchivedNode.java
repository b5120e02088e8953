package io.balsa.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.consensus.membership.Membership;
import io.balsa.disk.DiskFile;
import io.balsa.disk.SimDisk;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.format.LogConfig;
import io.balsa.log.segment.CommittedFrames;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.snapshot.SnapshotConfig;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.snapshot.SnapshotWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A real log and a real archiver on simulated disks, with a manual clock. The test plays the role of the consensus core. The snapshots are
 * on the disk of the archive.
 */
final class ArchivedNode implements ArchiveSource, AutoCloseable {
    static final Path DIRECTORY = Path.of("/archive");
    static final Path FOLDER = DIRECTORY.resolve("node-1");
    static final long START_MS = 1_800_000_000_000L;
    static final long UNNOTICED_MS = 800;
    static final int PAYLOAD_BYTES = 500;

    private static final Path DATA = Path.of("/data");
    private static final LogConfig SIZES = new LogConfig(LogConfig.MIN_SEGMENT_BYTES, LogConfig.MIN_BUFFER_BYTES);

    final SimDisk logDisk = new SimDisk();
    final SegmentedLog log;
    final List<String> gaps = new ArrayList<>();

    SimDisk disk = new SimDisk();
    long clusterId = 7;
    long origin = 11;
    long maxBytes = 1 << 30;
    long appliedIndex;
    long term = 1;
    /** Whether the node knows a leader, and has applied all that is committed. */
    boolean isCurrent = true;

    private final DataDirectory directory = DataDirectory.open(logDisk, DATA, clusterId, 1, 0x5eed, SIZES);
    private @Nullable Archiver archiver;
    private @Nullable SnapshotFile snapshot;
    private long elapsedMs;
    private long currentMs;

    ArchivedNode() {
        log = directory.openLog();
        disk.createDirectory(DIRECTORY);
    }

    /** Appends entries that are not committed yet. The payload of each begins with its index. */
    void append(final int count, final int payloadBytes) {
        final UnsafeBuffer payload = new UnsafeBuffer(new byte[payloadBytes]);
        for (int i = 0; i < count; i++) {
            payload.putLong(0, log.lastIndex() + 1);
            log.append(log.lastIndex() + 1, term, EntryType.COMMAND, payload, 0, payloadBytes);
        }
        log.force();
    }

    /** Appends and applies entries. */
    void write(final int count) {
        append(count, PAYLOAD_BYTES);
        appliedIndex = log.lastIndex();
    }

    /** Takes a snapshot of the applied entries. */
    void takeSnapshot(final int bytes) {
        final SnapshotStore store =
                SnapshotStore.open(disk, DATA, directory.identity(), SnapshotConfig.defaults(), SnapshotStore.NO_LOG);
        try (SnapshotWriter writer =
                SnapshotWriter.create(store, store.nextHead(appliedIndex, term, Membership.ofVoters(1)))) {
            writer.write(new UnsafeBuffer(new byte[bytes]), 0, bytes);
            snapshot = writer.publish();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Takes a snapshot and deletes the entries in it. Their files are reused. */
    void compact() {
        takeSnapshot(1_000);
        log.compactPrefix(appliedIndex + 1);
        while (log.isStepDue()) {
            log.prepare();
        }
    }

    /** Lets some time pass, and runs the archiver once. */
    void work(final long afterMs) {
        elapsedMs += afterMs;
        currentMs = isCurrent ? timeMs() : currentMs;
        archiver().doWork();
    }

    /** Runs the archiver until it has no more work, including work that waits for a timer. */
    void settle() {
        work(TimeUnit.NANOSECONDS.toMillis(Archiver.SNAPSHOT_RETRY_NS));
        work(TimeUnit.NANOSECONDS.toMillis(Archiver.SURVEY_NS));
    }

    Archiver archiver() {
        if (archiver == null) {
            archiver = new Archiver(
                    disk,
                    new ArchiveConfig(DIRECTORY, 1, maxBytes, UNNOTICED_MS),
                    new CommittedFrames(logDisk, log),
                    this,
                    () -> TimeUnit.MILLISECONDS.toNanos(elapsedMs));
        }
        return archiver;
    }

    /** Forgets the archiver without closing it, as if its process was killed. */
    void restart() {
        disk.killProcess();
        archiver = null;
    }

    ArchiveReport report() {
        return ArchiveCheck.of(disk, FOLDER, bytes -> {}).get(0);
    }

    /** Returns the first and last index of each span. */
    List<String> spans() {
        return report().spans().stream()
                .map(span -> span.firstIndex() + ".." + span.lastIndex())
                .toList();
    }

    /** Returns the terms of the entries from an index on, and checks their payloads. */
    List<Long> termsFrom(final long firstIndex) {
        final List<Long> terms = new ArrayList<>();
        ArchiveCheck.forEachEntry(
                disk, FOLDER, firstIndex, () -> false, mark -> {}, (index, entryTerm, type, buffer, offset, length) -> {
                    assertThat(buffer.getLong(offset + EntryFrame.HEADER_LENGTH))
                            .isEqualTo(index);
                    if (index == firstIndex + terms.size()) {
                        terms.add(entryTerm);
                    }
                });
        return terms;
    }

    List<Path> entryFiles() {
        return disk.list(FOLDER).stream().filter(ArchiveNames::isEntries).toList();
    }

    @Override
    public ArchiveOwner owner() {
        return new ArchiveOwner(clusterId, origin, "Machine");
    }

    @Override
    public long appliedIndex() {
        return appliedIndex;
    }

    @Override
    public long timeMs() {
        return START_MS + elapsedMs;
    }

    @Override
    public long currentMs() {
        return currentMs;
    }

    @Override
    public @Nullable SnapshotFile newestSnapshot() {
        return snapshot;
    }

    @Override
    public DiskFile open(final SnapshotFile file) throws IOException {
        return disk.openToKeep(file.path());
    }

    @Override
    public void onGap(final long firstIndex, final long lastIndex) {
        gaps.add(firstIndex + ".." + lastIndex);
    }

    @Override
    public void close() {
        log.close();
        directory.close();
    }
}
