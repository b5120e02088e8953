package io.balsa.log.segment;

import static io.balsa.log.segment.LogFixture.DIRECTORY;
import static io.balsa.log.segment.LogFixture.IDENTITY;
import static io.balsa.log.segment.LogFixture.append;
import static io.balsa.log.segment.LogFixture.messageOf;
import static io.balsa.log.segment.LogFixture.newLog;
import static io.balsa.log.segment.LogFixture.open;
import static io.balsa.log.segment.LogFixture.read;
import static io.balsa.log.segment.LogFixture.segment;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.disk.FileDisk;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.disk.StorageException;
import io.balsa.log.LogCursor;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.directory.LogInspection;
import io.balsa.log.directory.LogInspector;
import io.balsa.log.directory.NewestSnapshot;
import io.balsa.log.format.LogConfig;
import io.balsa.log.format.SegmentLayout;
import io.balsa.log.format.SegmentReport;
import io.balsa.log.format.StaleSectors;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files of old segments are reused for new ones. Each segment contains 11 entries of 1000 bytes, or 7 if its file is reused. */
class SegmentReuseTest {
    private static final int FRAME_LENGTH = EntryFrame.alignedLength(1000);
    /** Fills a segment in a reused file. */
    private static final int LARGEST_PAYLOAD = EntryFrame.longestPayload(
            StaleSectors.capacity(LogFixture.CONFIG.segmentBytes()) - SegmentLayout.FRAMES_OFFSET);

    private final SimDisk disk = new SimDisk();

    private static void prepareAll(final SegmentedLog log) {
        int steps = 0;
        while (log.prepare()) {
            assertThat(++steps).as("prepare completes").isLessThan(1000);
        }
    }

    /** Appends entries 1 to 37 and prepares segment 5 in the file of segment 1. The log begins with entry 23 in segment 3. */
    private static SegmentedLog logWithReusedSpare(final SimDisk where) {
        final SegmentedLog log = newLog(where);
        fill(log);
        return log;
    }

    private static void fill(final SegmentedLog log) {
        append(log, 24, 1, 1000);
        log.force();
        log.compactPrefix(23);
        prepareAll(log);
        append(log, 13, 1, 1000);
        log.force();
        prepareAll(log);
    }

    @Test
    void shouldReuseTheFileOfAnOldSegmentWithoutWritingZeroes() {
        try (SegmentedLog log = logWithReusedSpare(disk)) {
            assertThat(disk.exists(segment(1))).isFalse();
            assertThat(disk.exists(segment(2))).as("waits").isTrue();
            assertThat(log.usage().hasSpare()).isTrue();
            final byte[] reused = disk.contentOf(segment(5));
            assertThat(reused).hasSize(LogConfig.MIN_SEGMENT_BYTES);
            assertThat(EntryFrame.index(new UnsafeBuffer(reused), SegmentLayout.FRAMES_OFFSET))
                    .as("the old entry is still there")
                    .isOne();

            append(log, 20, 2, 1000);

            assertThat(log.segments().all()).hasSize(4);
            assertThat(log.segments().all()[2].lastIndex()
                            - log.segments().all()[2].firstIndex())
                    .isEqualTo(6);
            assertThat(read(log)).hasSize(35);
            assertThat(LogFixture.map(log, 5, 4000)).isEqualTo(read(log));
        }
        try (SegmentedLog log = open(disk)) {
            assertThat(read(log)).hasSize(35);
            assertThat(disk.list(DIRECTORY)).as("only segments and marker").hasSize(5);
        }
    }

    @Test
    void shouldNeedNoNewFilesWhenCompactedRegularly() {
        try (SegmentedLog log = newLog(disk)) {
            for (int round = 0; round < 30; round++) {
                append(log, 5, 1, 1000);
                log.force();
                prepareAll(log);
                log.compactPrefix(log.lastIndex() + 1);
                prepareAll(log);
                if (round == 5) {
                    disk.leaveRoom(0);
                }
            }

            assertThat(disk.list(DIRECTORY)).hasSizeLessThanOrEqualTo(5);
            assertThat(log.lastIndex()).as("on a full disk").isEqualTo(150);
        }
    }

    /** Appends entries of random lengths, and keeps the given number of them. Old bytes must always read as zeroes. */
    private void turnOver(final SegmentedLog log, final int rounds, final int keptEntries) {
        final Random random = new Random(rounds);
        for (int round = 0; round < rounds; round++) {
            append(log, 1 + random.nextInt(3), 1, 500 + random.nextInt(1000));
            log.force();
            log.compactPrefix(Math.max(1, log.lastIndex() - keptEntries));
            prepareAll(log);
            LogFixture.assertNothingBehindTheEnd(disk.afterPowerCut(Survival.ALL, random), log);
        }
    }

    @Test
    void shouldReadNoFileThatItHasWrittenItself() {
        try (SegmentedLog log = newLog(disk)) {
            turnOver(log, 40, 20);
            final long readBytes = disk.readBytes();

            turnOver(log, 100, 20);

            assertThat(disk.readBytes()).isEqualTo(readBytes);
        }
    }

    @Slow
    @Test
    void shouldLimitTheMemoryForChecksumsWhenTheLogIsLong() {
        try (SegmentedLog log = newLog(disk)) {
            final long before = log.usage().offHeapBytes();

            turnOver(log, 600, 600);

            assertThat(log.usage().segments()).isGreaterThan(SectorTables.MOST_LOANS + 10);
            assertThat(log.usage().offHeapBytes() - before).isLessThan((SectorTables.MOST_LOANS + 2L) * 4096);
        }
    }

    @Test
    void shouldKeepItsFilesWhenAnIdleNodeEmptiesTheLog() {
        try (SegmentedLog log = newLog(disk)) {
            turnOver(log, 100, 60);
            final int files = disk.list(DIRECTORY).size();

            log.compactPrefix(log.lastIndex() + 1);
            prepareAll(log);

            assertThat(log.usage().segments()).isOne();
            assertThat(disk.list(DIRECTORY)).hasSize(files).hasSizeGreaterThan(8);
        }
    }

    /** The disk has no space for a third file, so the two existing ones must take turns. */
    @Test
    void shouldReuseTheFileBeforeTheLastOneWhenTheDiskIsFull() {
        try (SegmentedLog log = newLog(disk)) {
            append(log, 11, 1, 1000);
            log.force();
            prepareAll(log);
            disk.leaveRoom(0);
            for (int i = 0; i < 50; i++) {
                append(log, 1, 1, 1000);
                log.force();
                log.compactPrefix(log.lastIndex() + 1);
                prepareAll(log);
                if (!log.canTake(2000)) {
                    // After a failure, only some of the steps try again.
                    IntStream.range(0, 100).forEach(step -> log.prepare());
                    assertThat(log.canTake(2000))
                            .as("after entry %d", log.lastIndex())
                            .isTrue();
                }
            }
            assertThat(disk.list(DIRECTORY)).as("two segments and the manifest").hasSize(3);
        }
    }

    @Test
    void shouldHaveAnEmptySpareWhenReopened() {
        logWithReusedSpare(disk).close();

        final LogInspection found = LogInspector.inspect(disk, DIRECTORY, IDENTITY);
        assertThat(found.isSound()).isTrue();
        assertThat(found.segments())
                .extracting(SegmentReport::state)
                .containsExactly(SegmentReport.State.FULL, SegmentReport.State.ACTIVE, SegmentReport.State.SPARE);
        final List<Long> dumped = new ArrayList<>();
        LogInspector.forEachEntry(disk, segment(5), (index, term, type, buffer, offset, length) -> dumped.add(index));
        assertThat(dumped).isEmpty();
        try (SegmentedLog log = open(disk)) {
            assertThat(log.lastIndex()).isEqualTo(37);
            assertThat(log.usage().hasSpare()).isTrue();
        }
    }

    @Test
    void shouldAcceptTheLargestPayload() {
        try (SegmentedLog log = logWithReusedSpare(disk)) {
            for (int i = 0; i < 12; i++) {
                append(log, 1, LARGEST_PAYLOAD);
            }
            assertThat(read(log)).hasSize(15 + 12);
        }
    }

    @Test
    void shouldNotReuseAFileThatIsStillRead() {
        try (SegmentedLog log = newLog(disk)) {
            append(log, 24, 1, 1000);
            final LogCursor cursor = log.newCursor();
            cursor.seek(3);
            assertThat(cursor.next(24)).isTrue();
            log.compactPrefix(23);
            prepareAll(log);

            for (int i = 0; i < 30; i++) {
                append(log, 1, 2, 1000);
                prepareAll(log);
            }

            assertThat(disk.exists(segment(1))).isTrue();
            assertThat(disk.exists(segment(2))).isFalse();
            final byte[] payload = new byte[1000];
            cursor.buffer().getBytes(cursor.payloadOffset(), payload);
            assertThat(payload).isEqualTo(LogFixture.payload(3, 1, 1000).byteArray());
        }
    }

    @Test
    void shouldReuseAnotherFileWhenOneCannotBeRead() {
        try (SegmentedLog log = newLog(disk)) {
            append(log, 24, 1, 1000);
            log.force();
            log.compactPrefix(23);
            prepareAll(log);
            append(log, 13, 1, 1000);
            // The first operation opens the file, the second one reads it.
            disk.failReadAfter(2);

            prepareAll(log);

            assertThat(disk.hasFailed()).isTrue();
            assertThat(disk.exists(segment(1))).isFalse();
            assertThat(log.usage().hasSpare()).isTrue();
            append(log, 30, 1, 1000);
            assertThat(read(log)).hasSize(45);
        }
    }

    /** Creates a log with entries 45 to 51 in the reused segment 5. Those from 47 on were never synced. */
    private static SimDisk unsyncedInReused() {
        final SimDisk killed = new SimDisk();
        final SegmentedLog log = logWithReusedSpare(killed);
        append(log, 9, 2, 1000);
        log.force();
        append(log, 5, 2, 1000);
        log.flush();
        return killed.afterPowerCut(Survival.ALL, new Random(1));
    }

    @Test
    void shouldRemoveAnUnsyncedEntryWithASectorThatWasNotWritten() {
        logWithReusedSpare(disk);
        final byte[] before = disk.contentOf(segment(5));
        final int from = SegmentLayout.FRAMES_OFFSET + 2 * FRAME_LENGTH;
        final int until = SegmentLayout.FRAMES_OFFSET + 7 * FRAME_LENGTH;
        for (int sector = from / 512 + 1; sector < until / 512; sector++) {
            final SimDisk torn = unsyncedInReused();
            torn.damage(segment(5), 512 * sector, Arrays.copyOfRange(before, 512 * sector, 512 * sector + 512));

            try (SegmentedLog log = open(torn)) {
                final int entry = (512 * sector - SegmentLayout.FRAMES_OFFSET) / FRAME_LENGTH;
                assertThat(log.lastIndex()).as("sector %d", sector).isEqualTo(44 + entry);
                LogFixture.assertNothingBehindTheEnd(torn, log);
                append(log, 10, 3, 900);
            }
            try (SegmentedLog log = open(torn)) {
                assertThat(read(log)).endsWith(new LogFixture.Entry(3, 900));
            }
        }
    }

    /**
     * Frames of the same length fill sectors and pages exactly, and a few more entries do not reach the end of the page. The entries that
     * replace a torn tail may have a lower term (figure 8 of the paper).
     */
    @Thorough
    @ParameterizedTest
    @ValueSource(ints = {36, 52, 68, 84, 100})
    void shouldHaveExactlyTheEntriesAppendedAfterATornTailOfSmallEntries(final int payloadLength) {
        for (int seed = 0; seed < 200; seed++) {
            final Random random = new Random(seed);
            final SimDisk torn = tornInReused(payloadLength, random);
            final long term = seed % 2 == 0 ? 3 : 6;
            final long lastIndex;
            try (SegmentedLog log = open(torn)) {
                while (log.lastTerm() > term) {
                    log.truncateSuffix(log.lastIndex());
                }
                append(log, 1 + random.nextInt(4), term, payloadLength);
                lastIndex = log.lastIndex();
            }

            try (SegmentedLog log = open(torn)) {
                assertThat(log.lastIndex()).as("seed %d", seed).isEqualTo(lastIndex);
                assertThat(log.lastTerm()).isEqualTo(term);
                assertThat(log.recoveredEntries().cutTail()).isNull();
            }
        }
    }

    /** Cuts the power during a write near the end of the first page of a reused segment. */
    private static SimDisk tornInReused(final int payloadLength, final Random random) {
        final SimDisk disk = new SimDisk();
        final SegmentedLog log = newLog(disk);
        final int frameLength = EntryFrame.alignedLength(payloadLength);
        final int entries = (LogConfig.MIN_SEGMENT_BYTES - SegmentLayout.FRAMES_OFFSET) / frameLength;
        append(log, 2 * entries + 5, 1, payloadLength);
        log.force();
        prepareAll(log);
        log.compactPrefix(2L * entries + 1);
        while (log.segments().last().sequence() < 5) {
            prepareAll(log);
            append(log, 1, 1, payloadLength);
            log.force();
        }
        append(log, SegmentLayout.PAGE_LENGTH / frameLength - 3, 1, payloadLength);
        log.force();
        append(log, 3 + random.nextInt(20), 5, payloadLength);
        log.flush();
        return disk.afterPowerCut(Survival.ANY, random);
    }

    /** The missing sector counts as zeroes, and then the entry looks complete. But it is not in the file. */
    @Test
    void shouldRemoveAnUnsyncedEntryWhenOnlyZeroesOfItAreMissing() {
        logWithReusedSpare(disk);
        final byte[] before = disk.contentOf(segment(5));
        final SimDisk killed = new SimDisk();
        final SegmentedLog written = logWithReusedSpare(killed);
        append(written, 9, 2, 1000);
        written.force();
        written.append(47, 2, EntryType.COMMAND, new UnsafeBuffer(new byte[2000]), 0, 2000);
        written.flush();
        final SimDisk torn = killed.afterPowerCut(Survival.ALL, new Random(1));
        final int sector = (SegmentLayout.FRAMES_OFFSET + 2 * FRAME_LENGTH + 1000) / 512;
        torn.damage(segment(5), 512 * sector, Arrays.copyOfRange(before, 512 * sector, 512 * sector + 512));

        assertThat(LogInspector.inspect(torn, DIRECTORY, IDENTITY).isSound()).isTrue();
        try (SegmentedLog log = open(torn)) {
            assertThat(log.lastIndex()).isEqualTo(46);
            LogFixture.assertNothingBehindTheEnd(torn, log);
        }
    }

    @Slow
    @Test
    void shouldNotOpenWhenAnUnsyncedEntryIsDamagedWithoutAMissingSector() {
        final int start = SegmentLayout.FRAMES_OFFSET + 3 * FRAME_LENGTH;
        for (int offset = start + Integer.BYTES; offset < start + FRAME_LENGTH; offset += 7) {
            final SimDisk damaged = unsyncedInReused();
            final byte old = damaged.contentOf(segment(5))[offset];
            damaged.damage(segment(5), offset, new byte[] {(byte) (old ^ 16)});

            assertThat(messageOf(() -> open(damaged)))
                    .as("byte %d of the frame", offset - start)
                    .contains(segment(5).toString(), "offset=" + start, "expected=entry 48", "a valid entry");
        }
    }

    /** Some sectors of new entries then equal the old ones, although they were written. */
    @Test
    void shouldKeepEntriesThatDifferFromOldOnesOnlyInTheirHeaders() {
        final UnsafeBuffer payload = new UnsafeBuffer(new byte[2000]);
        payload.setMemory(0, 2000, (byte) 7);
        SegmentedLog log = newLog(disk);
        for (int i = 0; i < 200; i++) {
            log.append(log.lastIndex() + 1, 1, EntryType.COMMAND, payload, 0, 2000);
            log.force();
            prepareAll(log);
            log.compactPrefix(Math.max(1, i - 8));
            if (i % 7 == 0) {
                final SimDisk found = disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1));
                try (SegmentedLog recovered = open(found)) {
                    assertThat(recovered.lastIndex()).isEqualTo(i + 1);
                }
            }
        }
        assertThat(disk.list(DIRECTORY)).hasSizeLessThanOrEqualTo(12);
        log.close();
        log = open(disk);
        assertThat(log.lastIndex()).isEqualTo(200);
    }

    @Slow
    @Test
    void shouldOpenWithAllEntriesOrNotAtAllWhenAReusedFileIsDamaged() {
        final SegmentedLog written = logWithReusedSpare(disk);
        append(written, 9, 2, 1000);
        written.close();
        final byte[] whole = disk.contentOf(segment(5));
        for (int at = 0; at < whole.length; at += at < SegmentLayout.FRAMES_OFFSET ? 5 : 23) {
            final SimDisk damaged = disk.afterPowerCut(Survival.ALL, new Random(1));
            damaged.damage(segment(5), at, new byte[] {(byte) (whole[at] ^ 1 << at % 8)});

            final String message = openAndRead(damaged);

            if (!message.isEmpty()) {
                assertThat(message)
                        .as("byte %d", at)
                        .contains("damaged", segment(5).toString());
            }
        }
    }

    private static String openAndRead(final SimDisk damaged) {
        try (SegmentedLog log = open(damaged)) {
            assertThat(log.lastIndex()).isEqualTo(46);
            assertThat(read(log)).hasSize(24);
            return "";
        } catch (final StorageException e) {
            return String.valueOf(e.getMessage());
        }
    }

    @Test
    void shouldKeepTheEntriesBeforeADamagedOneWhenRepaired() {
        final Path root = Path.of("/data/node-1");
        final Path reused = root.resolve("log").resolve(SegmentLayout.fileName(5));
        try (DataDirectory directory = DataDirectory.open(disk, root, 7, 1, 0x5eed, LogFixture.CONFIG)) {
            try (SegmentedLog log = directory.openLog()) {
                fill(log);
                append(log, 12, 2, 1000);
            }
            disk.damage(reused, SegmentLayout.FRAMES_OFFSET + 2 * FRAME_LENGTH + 500, new byte[] {0});

            assertThat(directory.repairLog(NewestSnapshot.NONE).lastIndex()).isEqualTo(46);

            assertThat(directory.state().mustCatchUpTo()).isEqualTo(49);
            try (SegmentedLog log = directory.openLog()) {
                append(log, 20, 3, 900);
            }
            try (SegmentedLog log = directory.openLog()) {
                assertThat(read(log)).hasSize(24 + 20);
            }
        }
    }

    @Test
    void shouldInspectARunningLogThatReusesItsFiles() {
        try (SegmentedLog log = newLog(disk)) {
            append(log, 60, 1, 1000);
            log.force();
            prepareAll(log);
            final LogInspection found =
                    LogInspector.inspect(disk, DIRECTORY, IDENTITY, () -> NewestSnapshot.NONE, bytes -> {
                        log.compactPrefix(Math.min(log.lastIndex(), log.firstIndex() + 23));
                        append(log, 5, 1, 1000);
                        log.force();
                        prepareAll(log);
                    });

            assertThat(found.firstDamaged()).isNull();
            assertThat(found.isSound()).isTrue();
        }
    }

    @Slow
    @Test
    void shouldWorkOnTheRealFileSystem(@TempDir final Path folder) {
        final FileDisk files = new FileDisk();
        final Path directory = folder.resolve("log");
        final LogConfig config = new LogConfig(3 << 20, 1 << 20);
        SegmentedLog.create(files, directory, IDENTITY, config);
        try (SegmentedLog log = SegmentedLog.open(files, directory, IDENTITY, config)) {
            for (int i = 0; i < 300; i++) {
                append(log, 100, 1 + i / 50, 700 + i);
                log.force();
                log.prepare();
                log.compactPrefix(Math.max(1, log.lastIndex() - 5000));
            }
            assertThat(read(log)).hasSizeGreaterThanOrEqualTo(5000);
        }
        try (SegmentedLog log = SegmentedLog.open(files, directory, IDENTITY, config)) {
            assertThat(log.lastIndex()).isEqualTo(30_000);
            assertThat(read(log)).hasSizeGreaterThanOrEqualTo(5000);
        }
    }
}
