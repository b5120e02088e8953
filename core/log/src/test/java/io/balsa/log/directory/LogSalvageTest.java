package io.balsa.log.directory;

import static io.balsa.log.segment.LogFixture.append;
import static io.balsa.log.segment.LogFixture.messageOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.EntryType;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.PowerCut;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.log.format.SegmentLayout;
import io.balsa.log.segment.LogFixture;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A repair keeps every entry if no entry is damaged. */
class LogSalvageTest {
    private static final Path ROOT = Path.of("/data/node-1");
    private static final Path LOG = ROOT.resolve("log");

    private final SimDisk disk = new SimDisk();

    private static DataDirectory open(final SimDisk found) {
        return DataDirectory.open(found, ROOT, 7, 1, 0x5eed, LogFixture.CONFIG);
    }

    private static Path segment(final int sequence) {
        return LOG.resolve(SegmentLayout.fileName(sequence));
    }

    private static long repairedLastIndex(final SimDisk damaged, final NewestSnapshot snapshot) {
        try (DataDirectory directory = open(damaged)) {
            final long previewed = directory.previewRepair(snapshot).lastIndex();
            assertThat(directory.repairLog(snapshot).lastIndex()).isEqualTo(previewed);
            assertThat(messageOf(() -> directory.repairLog(snapshot))).contains("needs no repair");
            try (SegmentedLog log = directory.openLog()) {
                return log.lastIndex();
            }
        }
    }

    /** The first entry has a page of zeroes in its payload. The second one leaves a page of its segment unused. */
    @ParameterizedTest
    @CsvSource({"1, 8192", "2, 12288"})
    void shouldKeepAllEntriesWhenAPageWithoutEntriesCannotBeRead(final int sequence, final int offset) {
        try (DataDirectory directory = open(disk);
                SegmentedLog log = directory.openLog()) {
            for (int i = 1; i <= 10; i++) {
                final int length = i % 2 == 0 ? 7000 : 9000;
                log.append(i, 1, EntryType.COMMAND, new UnsafeBuffer(new byte[length]), 0, length);
            }
            log.force();
        }
        disk.wearOut(segment(sequence), offset);

        assertThat(repairedLastIndex(disk, NewestSnapshot.NONE)).isEqualTo(10);
    }

    /** Segment 5 uses the file of segment 1. */
    private void fillWithReusedFiles(final SimDisk where) {
        try (DataDirectory directory = open(where);
                SegmentedLog log = directory.openLog()) {
            append(log, 24, 1, 1000);
            log.force();
            log.compactPrefix(23);
            prepareAll(log);
            append(log, 30, 1, 1000);
            log.force();
        }
    }

    private static void prepareAll(final SegmentedLog log) {
        int steps = 0;
        while (log.prepare()) {
            assertThat(++steps).as("prepare completes").isLessThan(1000);
        }
    }

    @Test
    void shouldKeepAllEntriesWhenTheChecksumsOfAReusedFileCannotBeRead() {
        fillWithReusedFiles(disk);
        disk.wearOut(segment(5), LogFixture.CONFIG.segmentBytes() - 4096);

        assertThat(repairedLastIndex(disk, NewestSnapshot.NONE)).isEqualTo(54);
    }

    @Test
    void shouldKeepAllEntriesWhenTheManifestIsLostWhileAFileIsPreparedForReuse() throws IOException {
        boolean cut = true;
        for (int operation = 1; cut; operation++) {
            final SimDisk killed = new SimDisk();
            cut = compactUntilCut(killed, operation);

            final SimDisk found = killed.afterPowerCut(Survival.ALL, new Random(operation));
            found.delete(LOG.resolve("marker"));

            assertThat(repairedLastIndex(found, new NewestSnapshot(22, 1)))
                    .as("killed at operation %d", operation)
                    .isEqualTo(35);
        }
    }

    /** The files of the replaced log are reused or deleted later, in any order. */
    @Test
    void shouldKeepTheLogAfterASnapshotWhenTheManifestIsLostBeforeTheOldFilesAreRemoved() throws IOException {
        boolean cut = true;
        for (int operation = 1; cut; operation++) {
            final SimDisk killed = new SimDisk();
            cut = resetUntilCut(killed, operation);

            final SimDisk found = killed.afterPowerCut(Survival.ALL, new Random(operation));
            found.delete(LOG.resolve("marker"));

            assertThat(repairedLastIndex(found, new NewestSnapshot(50, 1)))
                    .as("killed at operation %d", operation)
                    .isEqualTo(55);
        }
    }

    /** The segments were written again with other entries, so an old copy has the right number, but the wrong first index. */
    @ParameterizedTest
    @CsvSource({"2, 500", "3, 500", "4, 500", "2, 2000", "3, 2000", "4, 2000"})
    void shouldRepairALogInWhichASegmentIsAnOldCopy(final int sequence, final int oldLength) {
        final byte[] old;
        try (DataDirectory directory = open(disk);
                SegmentedLog log = directory.openLog()) {
            append(log, 80, 1, oldLength);
            log.force();
            old = disk.contentOf(segment(sequence));
            log.truncateSuffix(1);
            append(log, 50, 2, 1000);
            log.force();
            log.compactPrefix(13);
            prepareAll(log);
        }
        disk.damage(segment(sequence), 0, old);

        for (int snapshotIndex = 11; snapshotIndex <= 50; snapshotIndex += 3) {
            final SimDisk found = disk.afterPowerCut(Survival.ALL, new Random(1));
            final long lastIndex = repairedLastIndex(found, new NewestSnapshot(snapshotIndex, 2));

            try (DataDirectory directory = open(found)) {
                assertThat(Math.max(lastIndex, directory.state().mustCatchUpTo()))
                        .as("kept or marked as lost, snapshot at %d", snapshotIndex)
                        .isGreaterThanOrEqualTo(50);
            }
        }
    }

    /** Entries 1 to 50 are in segments of 11 entries. Entry 14 is damaged, and the log may begin after it with entry 23. */
    @ParameterizedTest
    @CsvSource({"21, 0, 13", "22, 22, 50", "40, 22, 50", "50, 22, 50"})
    void shouldKeepTheLogAfterTheDamageWhenTheSnapshotContainsTheDamagedEntries(
            final long snapshotIndex, final long baseIndex, final long lastIndex) {
        try (DataDirectory directory = open(disk);
                SegmentedLog log = directory.openLog()) {
            append(log, 50, 1, 1000);
            log.force();
        }
        disk.damage(segment(2), SegmentLayout.FRAMES_OFFSET + 2 * 1032 + 500, new byte[] {0});

        assertThat(repairedLastIndex(disk, new NewestSnapshot(snapshotIndex, 1)))
                .isEqualTo(lastIndex);

        assertThat(disk.exists(LOG.resolve("damaged-1").resolve("0000000002.log")))
                .isTrue();
        try (DataDirectory directory = open(disk);
                SegmentedLog log = directory.openLog()) {
            assertThat(log.baseIndex()).isEqualTo(baseIndex);
            assertThat(directory.state().mustCatchUpTo()).isEqualTo(lastIndex == 50 ? 0 : 50);
        }
    }

    @Test
    void shouldKeepTheLogAfterTheDamageWhenThePowerIsCutDuringTheRepair() {
        try (DataDirectory directory = open(disk);
                SegmentedLog log = directory.openLog()) {
            append(log, 50, 1, 1000);
            log.force();
        }
        disk.damage(segment(2), SegmentLayout.FRAMES_OFFSET + 500, new byte[] {0});
        final NewestSnapshot snapshot = new NewestSnapshot(40, 1);
        boolean cut = true;
        for (int operation = 1; cut; operation++) {
            final SimDisk broken = disk.afterPowerCut(Survival.ALL, new Random(1));
            broken.cutPowerAfter(operation);
            cut = repairUntilCut(broken, snapshot);
            for (final Survival survival : Survival.values()) {
                final SimDisk found = broken.afterPowerCut(survival, new Random(operation));
                try (DataDirectory directory = open(found)) {
                    if (!LogInspector.inspect(found, ROOT).isSound()) {
                        directory.repairLog(snapshot);
                    }
                    try (SegmentedLog log = directory.openLog()) {
                        assertThat(log.lastIndex())
                                .as("%s, cut at operation %d", survival, operation)
                                .isEqualTo(50);
                        assertThat(log.baseIndex()).isEqualTo(22);
                    }
                }
            }
        }
    }

    private static boolean repairUntilCut(final SimDisk broken, final NewestSnapshot snapshot) {
        try (DataDirectory directory = open(broken)) {
            directory.repairLog(snapshot);
            return false;
        } catch (final PowerCut e) {
            return true;
        }
    }

    /** The entry after the snapshot did not fit in the first segment, which stays empty. */
    @Test
    void shouldKeepTheLogAfterADamagedEmptySegment() {
        try (DataDirectory directory = open(disk);
                SegmentedLog log = directory.openLog()) {
            log.reset(50, 1);
            log.flush();
            append(log, 1, LogFixture.CONFIG.segmentBytes());
            append(log, 5, 1, 1000);
            log.force();
        }
        disk.wearOut(segment(2), 0);

        assertThat(repairedLastIndex(disk, new NewestSnapshot(50, 1))).isEqualTo(56);
    }

    /** The end of a log that a snapshot replaces is no longer needed, so it is not synced. */
    @Test
    void shouldKeepTheLogAfterASnapshotWhenTheManifestIsLostAndTheOldLogIsTorn() throws IOException {
        try (DataDirectory directory = open(disk);
                SegmentedLog log = directory.openLog()) {
            append(log, 35, 1, 1000);
            log.force();
            append(log, 3, 1, 1000);
            log.reset(50, 1);
            append(log, 5, 1, 1000);
            log.force();
            disk.cutPowerAfter(1);
            log.prepare();
        } catch (final PowerCut e) {
            // The old files still exist.
        }
        for (int seed = 0; seed < 50; seed++) {
            final SimDisk found = disk.afterPowerCut(Survival.ANY, new Random(seed));
            found.delete(LOG.resolve("marker"));

            assertThat(LogInspector.segmentsFrom(found, ROOT, 1, () -> new NewestSnapshot(50, 1)))
                    .as("seed %d", seed)
                    .startsWith(segment(5));
            assertThat(repairedLastIndex(found, new NewestSnapshot(50, 1)))
                    .as("seed %d", seed)
                    .isEqualTo(55);
        }
    }

    /** Some of the files after the cut may still exist, and the removed entries are before them. */
    @Slow
    @Test
    void shouldKeepTheLogBeforeACutWhenTheManifestIsLostBeforeLaterFilesAreDeleted() throws IOException {
        boolean cut = true;
        for (int operation = 1; cut; operation++) {
            final SimDisk killed = new SimDisk();
            cut = truncateUntilCut(killed, operation);
            for (int seed = 0; seed < 10; seed++) {
                final SimDisk found = killed.afterPowerCut(Survival.ANY, new Random(seed));
                found.delete(LOG.resolve("marker"));
                try (DataDirectory directory = open(found)) {
                    directory.repairLog(NewestSnapshot.NONE);
                    try (SegmentedLog log = directory.openLog()) {
                        assertThat(log.firstIndex())
                                .as("power cut at operation %d, seed %d", operation, seed)
                                .isEqualTo(1);
                        assertThat(log.lastIndex()).isGreaterThanOrEqualTo(5);
                    }
                }
            }
        }
    }

    private static boolean truncateUntilCut(final SimDisk killed, final int operation) {
        try (DataDirectory directory = open(killed);
                SegmentedLog log = directory.openLog()) {
            append(log, 55, 1, 1000);
            log.force();
            killed.cutPowerAfter(operation);
            log.truncateSuffix(6);
            return false;
        } catch (final PowerCut e) {
            return true;
        }
    }

    private static boolean resetUntilCut(final SimDisk killed, final int operation) {
        try (DataDirectory directory = open(killed);
                SegmentedLog log = directory.openLog()) {
            append(log, 35, 1, 1000);
            log.force();
            log.reset(50, 1);
            append(log, 5, 1, 1000);
            log.force();
            killed.cutPowerAfter(operation);
            prepareAll(log);
            return false;
        } catch (final PowerCut e) {
            return true;
        }
    }

    private static boolean compactUntilCut(final SimDisk killed, final int operation) {
        try (DataDirectory directory = open(killed);
                SegmentedLog log = directory.openLog()) {
            append(log, 35, 1, 1000);
            log.force();
            log.compactPrefix(23);
            killed.cutPowerAfter(operation);
            prepareAll(log);
            return false;
        } catch (final PowerCut e) {
            return true;
        }
    }
}
