package io.balsa.log.segment;

import static io.balsa.log.segment.LogFixture.CONFIG;
import static io.balsa.log.segment.LogFixture.DIRECTORY;
import static io.balsa.log.segment.LogFixture.IDENTITY;
import static io.balsa.log.segment.LogFixture.append;
import static io.balsa.log.segment.LogFixture.newLog;
import static io.balsa.log.segment.LogFixture.open;
import static io.balsa.log.segment.LogFixture.read;
import static io.balsa.log.segment.LogFixture.segment;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.balsa.codec.EntryFrame;
import io.balsa.disk.CopyingDisk;
import io.balsa.disk.Disk;
import io.balsa.disk.SimDisk;
import io.balsa.disk.WatchedDisk;
import io.balsa.log.LogCursor;
import io.balsa.log.format.LogConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The log continues from one segment to the next. Threads wait for the disk only if they must. */
class LogRollTest {
    private final SimDisk disk = new SimDisk();

    @Test
    void shouldRetryInStepsWithoutDelayingTheAppenderWhenTheDiskWasFull() {
        final int segmentBytes = 4 << 20;
        final int payloadBytes = 1 << 20;
        final LogConfig large = new LogConfig(segmentBytes, segmentBytes);
        SegmentedLog.create(disk, DIRECTORY, IDENTITY, large);
        try (SegmentedLog log = SegmentedLog.open(disk, DIRECTORY, IDENTITY, large)) {
            append(log, 1, 1, payloadBytes);
            log.force();
            // There is room for a step, but not for a whole segment.
            disk.leaveRoom(segmentBytes - payloadBytes);
            assertThat(log.canTake(segmentBytes)).isFalse();
            for (int i = 0; i < 200; i++) {
                disk.leaveRoom(segmentBytes - payloadBytes);
                log.prepare();
                final long before = disk.operations();

                assertThat(log.canTake(segmentBytes)).isFalse();
                assertThat(disk.operations())
                        .as("the appender does not wait for the disk")
                        .isEqualTo(before);
            }

            disk.leaveRoom(2 * segmentBytes);
            for (int i = 0; i < 50; i++) {
                log.prepare();
            }
            assertThat(log.canTake(segmentBytes)).isTrue();
        }
    }

    /** Some file systems need free space for a new name. */
    @Test
    void shouldRetryWhenTheNextSegmentCannotGetItsName() {
        final int moreThanIsLeft = CONFIG.segmentBytes() / 2;
        final List<Path> refused = new ArrayList<>();
        try (SegmentedLog log = newLog(disk)) {
            disk.failWriteIf(segment(2)::equals);
            disk.whenRefusing((fault, path) -> refused.add(path));
            append(log, 1, 1, moreThanIsLeft);
            log.force();
            prepareAll(log);
            assertThat(refused).isNotEmpty().doesNotContain(segment(2));
            assertThat(log.canTake(moreThanIsLeft)).isFalse();

            disk.failWriteIf(path -> false);
            for (int i = 0; i < 200; i++) {
                log.prepare();
            }

            assertThat(log.canTake(moreThanIsLeft)).isTrue();
        }
    }

    /** Longer segments replace the empty ones as soon as there is room. */
    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void shouldUseTheExistingSegmentsWhenTheDiskHasNoRoomForLongerOnes(final int entryCount) {
        try (SegmentedLog log = newLog(disk)) {
            append(log, entryCount, 1, 1000);
            log.force();
            prepareAll(log);
        }
        final LogConfig longer = new LogConfig(4 * CONFIG.segmentBytes(), CONFIG.bufferBytes());
        disk.leaveRoom(0);
        try (SegmentedLog log = SegmentedLog.open(disk, DIRECTORY, IDENTITY, longer)) {
            assertThat(log.canTake(5000)).isTrue();
            append(log, 5, 1, 968);
            log.force();

            disk.leaveRoom(Long.MAX_VALUE);
            for (int i = 0; i < 50; i++) {
                log.prepare();
            }
            append(log, 60, 1, 1000);
            log.force();
            assertThat(log.segments().last().capacity()).isEqualTo(longer.segmentBytes());
        }
        try (SegmentedLog log = SegmentedLog.open(disk, DIRECTORY, IDENTITY, longer)) {
            assertThat(read(log)).hasSize(entryCount + 65);
        }
    }

    private static void prepareAll(final SegmentedLog log) {
        final long lastIndex = log.lastIndex();
        while (log.prepare()) {
            assertThat(log.lastIndex()).isEqualTo(lastIndex);
        }
    }

    /** On btrfs and ZFS, even overwriting the zeroes of a segment needs free space. */
    @Test
    void shouldRejectEntriesWhenTheFileSystemHasNoRoomToOverwrite() {
        final AtomicLong left = new AtomicLong(LogRoom.LEAST_BYTES_TO_OVERWRITE);
        try (SegmentedLog log = newLog(CopyingDisk.of(disk, left::get))) {
            assertThat(log.canTake(100)).isTrue();

            left.decrementAndGet();
            assertThat(log.canTake(100)).isFalse();
            assertThat(log.whyNoRoom()).contains("no more than " + left + " bytes left");

            left.incrementAndGet();
            assertThat(log.canTake(100)).isTrue();
        }
    }

    /** Otherwise a write to the active segment could fail, which stops the node. */
    @Test
    void shouldLeaveRoomToOverwriteWhenTheNextSegmentIsCreated() {
        final AtomicLong left = new AtomicLong(LogRoom.LEAST_BYTES_TO_OVERWRITE + CONFIG.segmentBytes() - 1);
        try (SegmentedLog log = newLog(CopyingDisk.of(disk, left::get))) {
            append(log, 8, 1, 1000);
            log.force();
            final long usedBytes = disk.usedBytes();
            prepareAll(log);
            assertThat(disk.usedBytes()).isEqualTo(usedBytes);
            assertThat(log.canTake(4000)).isFalse();
            assertThat(log.whyNoRoom()).contains("free=" + left + " bytes, needed=" + (left.get() + 1));

            left.incrementAndGet();
            for (int i = 0; i < 50; i++) {
                log.prepare();
            }
            assertThat(log.canTake(4000)).isTrue();
        }
    }

    /** Otherwise these files would keep the space that each write needs, and the log would never accept an entry again. */
    @Test
    void shouldReuseNoFilesWhenTheFileSystemHasNoRoomToOverwrite() {
        final AtomicLong left = new AtomicLong(Long.MAX_VALUE);
        try (SegmentedLog log = newLog(CopyingDisk.of(disk, left::get))) {
            append(log, 40, 1, 1000);
            log.force();
            prepareAll(log);
            log.compactPrefix(20);
            prepareAll(log);
            final int fileCount = disk.files().size();

            left.set(LogRoom.LEAST_BYTES_TO_OVERWRITE - 1);
            prepareAll(log);

            final int segmentsAndManifest = log.segments().all().length + 2;
            assertThat(disk.files().size()).isLessThan(fileCount).isEqualTo(segmentsAndManifest);
        }
    }

    /** A follower asks for room, and then removes the entries that the new ones replace. Another program uses the space that this frees. */
    @Test
    void shouldAppendTheEntriesThatItHasRoomForWhenSegmentsAreRemovedBefore() {
        try (SegmentedLog log = newLog(disk)) {
            append(log, 12, 1, 1000);
            log.force();
            disk.leaveRoom(0);
            assertThat(log.canTake(5 * EntryFrame.alignedLength(1000))).isTrue();

            log.truncateSuffix(11);
            disk.leaveRoom(0);
            append(log, 5, 2, 1000);

            log.force();
            assertThat(read(log)).hasSize(15).endsWith(new LogFixture.Entry(2, 1000));
        }
        try (SegmentedLog log = open(disk)) {
            assertThat(read(log)).hasSize(15).endsWith(new LogFixture.Entry(2, 1000));
        }
    }

    /** The cut leaves a segment that is nearly full. The first entry of a term is appended without a check for room. */
    @Test
    void shouldKeepItsRoomOnAFullDiskWhenItIsRestartedAfterACut() {
        try (SegmentedLog log = newLog(disk)) {
            append(log, 15, 1, 1000);
            log.truncateSuffix(11);
        }
        disk.leaveRoom(0);

        assertRoomForElections(disk);
    }

    @ParameterizedTest
    @CsvSource({"1, 4", "4, 1"})
    void shouldKeepItsRoomOnAFullDiskWhenItIsRestartedWithAnotherSegmentSize(final int before, final int after) {
        SegmentedLog.create(disk, DIRECTORY, IDENTITY, timesAsLong(before));
        try (SegmentedLog log = SegmentedLog.open(disk, DIRECTORY, IDENTITY, timesAsLong(before))) {
            cutBackToAFullSegment(log);
        }

        try (SegmentedLog log = SegmentedLog.open(disk, DIRECTORY, IDENTITY, timesAsLong(after))) {
            assertRoomForElections(disk, log);

            disk.leaveRoom(Long.MAX_VALUE);
            appendUntilSegments(log, 3);
            assertThat(disk.contentOf(segment(3))).hasSize(after * CONFIG.segmentBytes());
        }
    }

    /** A longer segment cannot be created. The file of the cut must stay, although it is too short for that message. */
    @Test
    void shouldKeepItsRoomOnAFullDiskWhenALongMessageFollowsACut() {
        try (SegmentedLog log = newLog(disk)) {
            cutBackToAFullSegment(log);
            disk.leaveRoom(0);

            assertThat(log.canTake(2 * CONFIG.segmentBytes())).isFalse();

            assertRoomForElections(disk, log);
        }
    }

    private static LogConfig timesAsLong(final int factor) {
        return new LogConfig(factor * CONFIG.segmentBytes(), CONFIG.bufferBytes());
    }

    private static void cutBackToAFullSegment(final SegmentedLog log) {
        appendUntilSegments(log, 2);
        log.truncateSuffix(log.lastIndex() - 1);
    }

    private static void appendUntilSegments(final SegmentedLog log, final int count) {
        while (log.usage().segments() < count) {
            append(log, 2, 1000);
        }
    }

    @Test
    void shouldKeepItsRoomOnAFullDiskWhenTheProcessEndsDuringACut() {
        boolean isCut = true;
        for (int operation = 1; isCut; operation++) {
            final SimDisk before = new SimDisk();
            final SegmentedLog log = newLog(before);
            append(log, 15, 1, 1000);
            log.force();
            before.cutPowerAfter(operation);
            isCut = catchThrowableOfType(SimDisk.PowerCut.class, () -> log.truncateSuffix(11)) != null;

            assertRoomForElections(before.afterPowerCut(SimDisk.Survival.ALL, new Random(1)));
        }
    }

    /** On ext4, a new name may need another block of the directory. */
    @Test
    void shouldAppendTheEntriesThatItHasRoomForWhenNoFileCanGetANewName() {
        try (SegmentedLog log = newLog(disk)) {
            append(log, 15, 1, 1000);
            log.force();
            refuseNewNames(disk);
            assertThat(log.canTake(3 * EntryFrame.alignedLength(1000))).isTrue();

            log.truncateSuffix(11);
            append(log, 3, 2, 1000);
        }
        try (SegmentedLog log = open(disk)) {
            assertThat(read(log)).hasSize(13).endsWith(new LogFixture.Entry(2, 1000));
        }
    }

    @Test
    void shouldKeepItsRoomWhenTheProcessEndsDuringACutAndNoFileCanGetANewName() {
        boolean isCut = true;
        for (int operation = 1; isCut; operation++) {
            final SimDisk before = new SimDisk();
            final SegmentedLog log = newLog(before);
            append(log, 15, 1, 1000);
            log.force();
            before.cutPowerAfter(operation);
            isCut = catchThrowableOfType(SimDisk.PowerCut.class, () -> log.truncateSuffix(11)) != null;
            final SimDisk found = before.afterPowerCut(SimDisk.Survival.ALL, new Random(1));
            refuseNewNames(found);

            try (SegmentedLog recovered = open(found)) {
                assertThat(read(recovered).size()).as("operation %d", operation).isIn(10, 15);
                assertRoomForElections(found, recovered);
            }
        }
    }

    /** The room is in the spare, which is longer than the removed segment. */
    @Test
    void shouldAppendALongEntryThatItHasRoomForWhenNoFileCanGetANewName() {
        final int payloadBytes = 2 * CONFIG.segmentBytes();
        try (SegmentedLog log = newLog(disk)) {
            append(log, 15, 1, 1000);
            assertThat(log.canTake(EntryFrame.alignedLength(payloadBytes))).isTrue();
            refuseNewNames(disk);

            log.truncateSuffix(11);
            append(log, 2, payloadBytes);
        }
        try (SegmentedLog log = open(disk)) {
            assertThat(read(log)).hasSize(11).endsWith(new LogFixture.Entry(2, payloadBytes));
        }
    }

    private static void refuseNewNames(final SimDisk full) {
        full.failWriteIf(path -> !full.exists(path));
    }

    /** Another program takes all space that the start has freed. */
    private static void assertRoomForElections(final SimDisk found) {
        try (SegmentedLog log = open(found)) {
            assertRoomForElections(found, log);
        }
    }

    private static void assertRoomForElections(final SimDisk found, final SegmentedLog log) {
        found.leaveRoom(0);
        final long lastIndex = log.lastIndex();

        append(log, 128, 2, 0);

        assertThat(read(log)).hasSize((int) lastIndex + 128);
    }

    /** The room is in the active segment. The spare is shorter, because the node was restarted with another segment size. */
    @Test
    void shouldAppendTheEntriesThatItHasRoomForWhenALongerSegmentIsRemovedBefore() {
        final LogConfig longer = new LogConfig(4 * CONFIG.segmentBytes(), CONFIG.bufferBytes());
        SegmentedLog.create(disk, DIRECTORY, IDENTITY, longer);
        try (SegmentedLog log = SegmentedLog.open(disk, DIRECTORY, IDENTITY, longer)) {
            append(log, 60, 1, 1000);
        }
        try (SegmentedLog log = open(disk)) {
            log.prepare();
            assertThat(log.usage().segments()).isEqualTo(2);
            assertThat(log.usage().hasSpare()).isTrue();
            disk.leaveRoom(0);
            assertThat(log.canTake(30 * EntryFrame.alignedLength(1000))).isTrue();

            log.truncateSuffix(59);
            disk.leaveRoom(0);
            append(log, 30, 2, 1000);
        }
        try (SegmentedLog log = open(disk)) {
            assertThat(read(log)).hasSize(88).endsWith(new LogFixture.Entry(2, 1000));
        }
    }

    /** For example, after a snapshot that replaces the log was received while the log itself fills the disk. */
    @Test
    void shouldHaveRoomForANewLogWhenOldSegmentsAreRemovedFromAFullDisk() {
        try (SegmentedLog log = newLog(disk)) {
            append(log, 34, 1, 1000);
            log.force();
            disk.leaveRoom(0);
            assertThat(log.canReset()).isFalse();
            assertThat(log.whyNoRoom()).contains("0000000005.log");

            log.compactPrefix(35);
            for (int i = 0; i < 50; i++) {
                log.prepare();
            }

            assertThat(log.canReset()).isTrue();
            log.reset(100, 2);
            append(log, 5, 2, 1000);
            log.force();
            assertThat(read(log)).hasSize(5);
        }
    }

    /** Entries may be committed before this node has written them. The apply thread has other work and must not wait for the disk. */
    @Test
    void shouldNotWaitForTheDiskWhenACursorReachesASegmentWithoutAHeader() {
        try (SegmentedLog log = newLog(disk)) {
            append(log, 11, 1, 1000);
            log.force();
            while (log.prepare()) {
                assertThat(log.lastIndex()).isEqualTo(11);
            }
            append(log, 1, 1, 1000);
            final LogCursor cursor = log.newCursor();
            cursor.seek(11);
            assertThat(cursor.tryNext(12)).isTrue();
            final long before = disk.operations();

            assertThat(cursor.tryNext(12)).isFalse();
            assertThat(disk.operations()).isEqualTo(before);

            log.force();
            append(log, 1, 1, 1000);
            assertThat(cursor.tryNext(13)).isTrue();
            assertThat(cursor.tryNext(13)).isTrue();
            assertThat(cursor.index()).isEqualTo(13);
            assertThat(cursor.tryNext(13)).isFalse();
        }
    }

    @Test
    void shouldSyncTheActiveSegmentEvenIfItIsReplacedMeanwhile(@TempDir final Path folder) {
        final LogConfig few = new LogConfig(CONFIG.segmentBytes(), CONFIG.bufferBytes(), LogConfig.MIN_MAPPED_SEGMENTS);
        final Path directory = folder.resolve("log");
        final Path first = directory.resolve("0000000001.log");
        final List<SegmentedLog> appending = new ArrayList<>();
        final Disk files = WatchedDisk.of((operation, file) -> {
            if (operation.equals("force") && file.path().equals(first) && !appending.isEmpty()) {
                append(appending.remove(0), 100, 1, 1000);
            }
        });
        SegmentedLog.create(files, directory, IDENTITY, few);
        try (SegmentedLog log = SegmentedLog.open(files, directory, IDENTITY, few)) {
            append(log, 1, 1, 1000);
            log.force();
            append(log, 1, 1, 1000);
            appending.add(log);
            // Only a sync through the page cache lets the appender end the segment meanwhile.
            log.tail().expectLateReader();

            log.force();

            assertThat(appending).isEmpty();
            assertThat(read(log)).hasSize(102);
        }
    }

    /**
     * The appender ends the segment and compacts it after a sync has written its entries. The manifest still names the segment. If it counted
     * these entries as durable without a sync, the log would look damaged after a power cut.
     */
    @Test
    void shouldSyncTheWrittenSegmentEvenIfItIsCompactedMeanwhile(@TempDir final Path folder) {
        final Path directory = folder.resolve("log");
        final Path first = directory.resolve("0000000001.log");
        final List<SegmentedLog> appending = new ArrayList<>();
        final List<String> operations = new ArrayList<>();
        final Disk files = WatchedDisk.of((operation, file) -> {
            if (file.path().equals(first) && !operation.equals("close")) {
                operations.add(operation);
                if (operation.equals("write") && !appending.isEmpty()) {
                    final SegmentedLog log = appending.remove(0);
                    append(log, 1, 1000);
                    log.compactPrefix(log.lastIndex());
                }
            }
        });
        SegmentedLog.create(files, directory, IDENTITY, CONFIG);
        try (SegmentedLog log = SegmentedLog.open(files, directory, IDENTITY, CONFIG)) {
            append(log, 11, 1, 1000);
            log.force();
            append(log, 1, 100);
            appending.add(log);
            // Only a sync through the page cache lets the appender end the segment meanwhile.
            log.tail().expectLateReader();

            log.force();

            assertThat(log.firstIndex()).isEqualTo(13);
            assertThat(operations).endsWith("write", "force");
        }
    }
}
