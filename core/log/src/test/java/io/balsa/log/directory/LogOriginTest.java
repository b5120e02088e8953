package io.balsa.log.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.codec.EntryType;
import io.balsa.codec.TermStart;
import io.balsa.disk.Disk;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.disk.WatchedDisk;
import io.balsa.log.format.TwoSlotFile;
import io.balsa.log.segment.LogFixture;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.log.state.Origin;
import io.balsa.log.state.OriginMark;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log's origin is found again, whichever release used the directory meanwhile. */
class LogOriginTest {
    private static final Path ROOT = Path.of("/data");
    private static final long NUMBER = 0xfeed;

    private final AtomicBoolean isRefused = new AtomicBoolean();
    private final Disk watched = WatchedDisk.of((operation, file) -> {
        if (isRefused.get() && file.path().endsWith("origin")) {
            throw new FileSystemException(file.path().toString(), null, "Too many open files");
        }
    });

    private SimDisk disk = new SimDisk();

    private DataDirectory open() {
        return DataDirectory.open(disk, ROOT, 7, 1, 5, LogFixture.CONFIG);
    }

    private static void begin(final LogOrigin origin, final SegmentedLog log, final long term) {
        final UnsafeBuffer payload = new UnsafeBuffer(new byte[TermStart.LENGTH]);
        final long index = log.lastIndex() + 1;
        log.append(index, term, EntryType.NO_OP, payload, 0, origin.onTermStart(index, term, payload));
        log.force();
    }

    @Test
    void shouldFindTheOriginInTheLogUntilItIsCommittedAndThenInItsFile() {
        try (DataDirectory directory = open();
                SegmentedLog log = directory.openLog()) {
            begin(directory.openOrigin(log, () -> NUMBER), log, 3);
        }
        try (DataDirectory directory = open();
                SegmentedLog log = directory.openLog()) {
            final LogOrigin found = directory.openOrigin(log, () -> 1);
            assertThat(found.get()).isEqualTo(new Origin(NUMBER, 1, 3));
            assertThat(found.isCommitted()).isFalse();

            found.onCommit(1);
            log.reset(50, 4);
        }
        disk = disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1));
        try (DataDirectory directory = open();
                SegmentedLog log = directory.openLog()) {
            final LogOrigin kept = directory.openOrigin(log, () -> 1);
            assertThat(kept.get()).isEqualTo(new Origin(NUMBER, 1, 3));
            assertThat(kept.isCommitted()).isTrue();
        }
    }

    @Test
    void shouldWriteTheOriginAgainWhenTheLogHasLostIt() {
        try (DataDirectory directory = open();
                SegmentedLog log = directory.openLog()) {
            final LogOrigin origin = directory.openOrigin(log, () -> NUMBER);
            begin(origin, log, 3);
            origin.onCommit(1);
            log.truncateSuffix(1);
        }
        try (DataDirectory directory = open();
                SegmentedLog log = directory.openLog()) {
            final LogOrigin origin = directory.openOrigin(log, () -> 1);
            begin(origin, log, 5);
            begin(origin, log, 6);
            assertThat(log.lastIndex()).isEqualTo(2);
        }

        try (DataDirectory directory = open();
                SegmentedLog log = directory.openLog()) {
            final LogOrigin found = directory.openOrigin(log, () -> 1);
            assertThat(found.get().number()).isEqualTo(NUMBER);
            assertThat(found.isCommitted()).isTrue();
        }
    }

    /** Like an older release, which ignores origins. */
    @Test
    void shouldUseTheOriginInTheLogWhenTheLogWasReplaced() {
        try (DataDirectory directory = open();
                SegmentedLog log = directory.openLog()) {
            final LogOrigin origin = directory.openOrigin(log, () -> NUMBER);
            begin(origin, log, 3);
            origin.onCommit(1);
            log.truncateSuffix(1);
            LogFixture.append(log, 2, 4, 8);
            log.force();
        }

        try (DataDirectory directory = open();
                SegmentedLog log = directory.openLog()) {
            assertThat(directory.openOrigin(log, () -> 1).get()).isEqualTo(Origin.NONE);
        }
    }

    @Test
    void shouldCreateNoOriginWhenRemovedEntriesMayHaveContainedOne() {
        try (DataDirectory directory = open();
                SegmentedLog log = directory.openLog()) {
            log.reset(50, 4);
        }

        try (DataDirectory directory = open();
                SegmentedLog log = directory.openLog()) {
            final LogOrigin origin = directory.openOrigin(log, () -> NUMBER);
            begin(origin, log, 5);

            assertThat(origin.unseenIndex()).isEqualTo(50);
            assertThat(origin.get()).isEqualTo(Origin.NONE);
        }
    }

    /** The process may end after the snapshot was renamed. The next start then replaces the log before it is in contact with a leader. */
    @Test
    void shouldHaveTheOriginOfTheSnapshotWhenTheNodeEndsBeforeItsLogIsReplaced() {
        final Origin leaders = new Origin(0xbeef, 7, 2);
        try (DataDirectory directory = open();
                SegmentedLog log = directory.openLog()) {
            final LogOrigin origin = directory.openOrigin(log, () -> NUMBER);
            begin(origin, log, 3);
            origin.onSnapshotAwaited(leaders);
            assertThat(origin.get().number()).isEqualTo(NUMBER);
        }
        disk = disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1));
        try (DataDirectory directory = open();
                SegmentedLog log = directory.openLog()) {
            log.reset(50, 4);

            final LogOrigin found = directory.openOrigin(log, () -> 1);
            assertThat(found.get()).isEqualTo(leaders);
            assertThat(found.isCommitted()).isTrue();
        }
    }

    /** Otherwise, it would append entries from the leader's log to a different log. */
    @Test
    void shouldKeepTheOriginOfItsLogWhenTheNodeEndsBeforeTheSnapshotIsComplete() {
        try (DataDirectory directory = open();
                SegmentedLog log = directory.openLog()) {
            final LogOrigin origin = directory.openOrigin(log, () -> NUMBER);
            begin(origin, log, 3);
            origin.onSnapshotAwaited(new Origin(0xbeef, 7, 2));
        }
        try (DataDirectory directory = open();
                SegmentedLog log = directory.openLog()) {
            final LogOrigin found = directory.openOrigin(log, () -> 1);

            assertThat(found.get()).isEqualTo(new Origin(NUMBER, 1, 3));
            assertThat(found.isCommitted()).isFalse();
        }
    }

    /** Otherwise, nodes with emptied disks could elect this one, and it would write other entries under that origin. */
    @Test
    void shouldHaveNoOriginWhenTheLogIsEmptyAndTheSnapshotNeverArrived() {
        try (DataDirectory directory = open();
                SegmentedLog log = directory.openLog()) {
            directory.openOrigin(log, () -> 1).onSnapshotAwaited(new Origin(0xbeef, 1, 2));
        }
        // Each start writes the file again.
        open().close();
        try (DataDirectory directory = open();
                SegmentedLog log = directory.openLog()) {
            final LogOrigin found = directory.openOrigin(log, () -> NUMBER);
            assertThat(found.get()).isEqualTo(Origin.NONE);

            begin(found, log, 3);

            assertThat(found.get()).isEqualTo(new Origin(NUMBER, 1, 3));
        }
    }

    @Test
    void shouldHaveTheOriginOfTheSnapshotOnceTheLogIsReplaced() {
        final Origin leaders = new Origin(0xbeef, 7, 2);
        try (DataDirectory directory = open();
                SegmentedLog log = directory.openLog()) {
            final LogOrigin origin = directory.openOrigin(log, () -> NUMBER);
            begin(origin, log, 3);
            origin.onSnapshotAwaited(leaders);
            log.reset(50, 4);
            origin.onLogReplaced(50);

            assertThat(origin.get()).isEqualTo(leaders);
            assertThat(origin.isCommitted()).isTrue();
        }
    }

    @Test
    void shouldWriteTheFileAgainWhenNoPageOfItCanBeRead() {
        try (DataDirectory directory = open();
                SegmentedLog log = directory.openLog()) {
            final LogOrigin origin = directory.openOrigin(log, () -> NUMBER);
            begin(origin, log, 3);
            origin.onCommit(1);
        }
        disk.wearOut(ROOT.resolve("origin"), 0);
        disk.wearOut(ROOT.resolve("origin"), TwoSlotFile.SLOT_LENGTH);

        try (DataDirectory directory = open();
                SegmentedLog log = directory.openLog()) {
            final LogOrigin origin = directory.openOrigin(log, () -> 1);
            assertThat(origin.get()).isEqualTo(new Origin(NUMBER, 1, 3));
            origin.onCommit(1);
            log.reset(50, 4);
        }
        try (DataDirectory directory = open();
                SegmentedLog log = directory.openLog()) {
            assertThat(directory.openOrigin(log, () -> 1).get()).isEqualTo(new Origin(NUMBER, 1, 3));
        }
    }

    @Test
    void shouldKeepTheFileWhenItCannotBeOpenedOnceAtTheStart() {
        try (DataDirectory directory = open()) {
            directory.state().writeOrigin(OriginMark.restored(0, 50, 0));
        }
        final OriginMark noted = OriginMark.read(disk, ROOT, identity());
        for (int read = 1; read < 40; read++) {
            disk.failReadAfter(read);
            tryOpen();
            disk.heal();

            assertThat(OriginMark.read(disk, ROOT, identity()))
                    .as("read %d", read)
                    .isEqualTo(noted);
        }
    }

    private StorageIdentity identity() {
        return new StorageIdentity(7, 1, 5);
    }

    private void tryOpen() {
        try {
            open().close();
        } catch (final StorageException e) {
            // The next start tries again.
            return;
        }
    }

    /** If a process briefly has too many open files, it must not stop because of a file that it can work without. */
    @Test
    void shouldContinueWithoutTheFileWhenItCannotBeOpened(@TempDir final Path folder) {
        try (DataDirectory directory = DataDirectory.open(watched, folder, 7, 1, 5, LogFixture.CONFIG);
                SegmentedLog log = directory.openLog()) {
            final LogOrigin origin = directory.openOrigin(log, () -> NUMBER);
            begin(origin, log, 3);
            isRefused.set(true);

            origin.onCommit(1);

            assertThat(origin.isCommitted()).isTrue();
            isRefused.set(false);
            origin.onSnapshotAwaited(origin.get());
            assertThat(directory.state().readOrigin()).isEqualTo(new OriginMark(origin.get(), false));
        }
    }

    @Test
    void shouldStopWhenTheFileKeepsTheOriginOfAnotherLog(@TempDir final Path folder) {
        try (DataDirectory directory = DataDirectory.open(watched, folder, 7, 1, 5, LogFixture.CONFIG);
                SegmentedLog log = directory.openLog()) {
            final LogOrigin origin = directory.openOrigin(log, () -> NUMBER);
            begin(origin, log, 3);
            origin.onSnapshotAwaited(new Origin(0xbeef, 7, 2));
            isRefused.set(true);
            origin.onSnapshotAwaited(origin.get());

            assertThatThrownBy(() -> origin.onCommit(1)).hasMessageContaining("origin of the log cannot be written");
        }
    }

    /** The file may say that the newest snapshot belongs to another log. */
    @Test
    void shouldNotStartWhenTheFileCannotBeOpened(@TempDir final Path folder) {
        try (DataDirectory directory = DataDirectory.open(watched, folder, 7, 1, 5, LogFixture.CONFIG);
                SegmentedLog log = directory.openLog()) {
            isRefused.set(true);

            assertThatThrownBy(() -> directory.openOrigin(log, () -> NUMBER))
                    .hasMessageContaining("origin of the log cannot be read");
        }
    }

    /** The leader has an older release without origins. The origin named by an earlier leader says nothing about this leader's log. */
    @Test
    void shouldHaveNoOriginWhenTheLeaderOfTheSnapshotNamesNone() {
        try (DataDirectory directory = open();
                SegmentedLog log = directory.openLog()) {
            final LogOrigin origin = directory.openOrigin(log, () -> NUMBER);
            origin.onSnapshotAwaited(new Origin(0xbeef, 7, 2));
            origin.onSnapshotAwaited(Origin.NONE);
            log.reset(50, 4);
            origin.onLogReplaced(50);

            assertThat(origin.get()).isEqualTo(Origin.NONE);
            assertThat(origin.unseenIndex()).isEqualTo(50);
        }
    }

    @Test
    void shouldCreateANewOriginAfterABackup() {
        try (DataDirectory directory = open();
                SegmentedLog log = directory.openLog()) {
            directory.state().writeOrigin(OriginMark.restored(0, 50, 0));
            log.reset(50, 4);

            final LogOrigin origin = directory.openOrigin(log, () -> NUMBER);
            begin(origin, log, 5);

            assertThat(origin.get()).isEqualTo(new Origin(NUMBER, 51, 5));
        }
    }
}
