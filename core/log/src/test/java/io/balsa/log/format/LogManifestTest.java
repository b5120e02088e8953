package io.balsa.log.format;

import static io.balsa.log.segment.LogFixture.DIRECTORY;
import static io.balsa.log.segment.LogFixture.IDENTITY;
import static io.balsa.log.segment.LogFixture.messageOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.disk.Disk;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.PowerCut;
import io.balsa.disk.SimDisk.Survival;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class LogManifestTest {
    private static final Path FILE = DIRECTORY.resolve(LogManifest.FILE_NAME);

    private final SimDisk disk = new SimDisk();

    private LogManifest create() throws IOException {
        disk.createDirectories(DIRECTORY);
        return LogManifest.create(disk, DIRECTORY, IDENTITY);
    }

    private static LogManifest open(final Disk found) {
        try {
            return LogManifest.open(found, DIRECTORY, IDENTITY);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void shouldHaveTheLastSyncAfterAKillAndTheLastSyncedChangeAfterAPowerCut() throws IOException {
        final LogManifest manifest = create();
        manifest.synced(5);
        manifest.segmentMade(2);
        final long before = disk.operations();
        manifest.synced(9);
        manifest.synced(9);
        manifest.synced(8);

        assertThat(disk.operations()).as("one write and no sync").isEqualTo(before + 1);
        assertThat(open(disk.afterPowerCut(Survival.ALL, new Random(1))).durableIndex())
                .isEqualTo(9);
        final LogManifest found = open(disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1)));
        assertThat(found.durableIndex()).isEqualTo(5);
        assertThat(found.lastSegment()).isEqualTo(2);
    }

    /** The consensus thread cuts and compacts, while another thread calls checkpoint. */
    @Test
    void shouldFailBothCallsWhenTheDiskFailsOnceDuringAChangeAndACheckpoint() throws IOException {
        final LogManifest manifest = create();
        manifest.synced(5);
        disk.duringForce(path -> {
            disk.duringForce(null);
            disk.failForceOf(LogManifest.FILE_NAME);
            assertThatThrownBy(manifest::checkpoint).isInstanceOf(IOException.class);
            disk.failForceOf(null);
        });

        assertThatThrownBy(() -> manifest.segmentMade(2)).isInstanceOf(IOException.class);
    }

    /** A reported sync may already have been reported to other nodes. */
    @Test
    void shouldHaveEveryReportedSyncWhenTheProcessIsKilledAtAnyOperation() throws IOException {
        create();
        boolean killed = true;
        for (int operation = 1; killed; operation++) {
            final SimDisk fresh = disk.afterPowerCut(Survival.ALL, new Random(1));
            final LogManifest manifest = open(fresh);
            fresh.cutPowerAfter(operation);
            long told = 0;
            killed = false;
            try {
                for (int i = 1; i <= 4; i++) {
                    manifest.synced(2L * i - 1);
                    told = 2L * i - 1;
                    manifest.segmentMade(1 + i);
                    manifest.synced(2L * i);
                    told = 2L * i;
                }
            } catch (final PowerCut e) {
                killed = true;
            }
            fresh.killProcess();

            assertThat(open(fresh).durableIndex())
                    .as("killed at operation %d", operation)
                    .isBetween(told, told + 1);
        }
    }

    @Test
    void shouldUseTheLastSyncedChangeWhenTheRecordOfTheLastSyncIsDamaged() throws IOException {
        final LogManifest manifest = create();
        manifest.synced(5);
        manifest.segmentMade(2);
        manifest.synced(9);
        final byte[] content = disk.contentOf(FILE);
        for (int position = content.length - Long.BYTES; position < content.length; position++) {
            final SimDisk damaged = disk.afterPowerCut(Survival.ALL, new Random(1));
            damaged.damage(FILE, position, new byte[] {(byte) (content[position] ^ 4)});

            assertThat(open(damaged).durableIndex())
                    .as("flipped at %d", position)
                    .isEqualTo(5);
        }
    }

    /** The record of the last sync is in the page of the second slot. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldUseTheOtherSlotWhenOneCannotBeRead(final int slot) throws IOException {
        final LogManifest manifest = create();
        manifest.synced(5);
        manifest.segmentMade(2);
        disk.wearOut(FILE, slot * TwoSlotFile.SLOT_LENGTH);

        final LogManifest found = open(disk);
        found.recovered(2, 7);

        assertThat(found.durableIndex()).isEqualTo(7);
        assertThat(open(disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1))).durableIndex())
                .isEqualTo(7);
    }

    @Test
    void shouldSaveTheLastSyncWhenAnotherEntryWithItsIndexWasSavedBefore() throws IOException {
        final LogManifest manifest = create();
        manifest.synced(9);
        manifest.checkpoint();
        manifest.cut(7);
        manifest.synced(9);

        manifest.checkpoint();

        assertThat(open(disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1))).durableIndex())
                .isEqualTo(9);
    }

    /** The disk lost the slots but kept the word, which then does not belong to the next slots. */
    @Test
    void shouldIgnoreTheRecordOfASyncWhenItsSlotsWereLost() throws IOException {
        final LogManifest manifest = create();
        final byte[] content = disk.contentOf(FILE);
        manifest.segmentMade(2);
        manifest.synced(97);
        final byte[] later = disk.contentOf(FILE);
        System.arraycopy(later, later.length - Long.BYTES, content, content.length - Long.BYTES, Long.BYTES);
        disk.replace(FILE, content);

        final LogManifest found = open(disk);
        assertThat(found.durableIndex()).isZero();
        found.cut(0);

        assertThat(open(disk).durableIndex()).isZero();
    }

    @Test
    void shouldKeepTheLastSegmentWhenOnlyEntriesAreCut() throws IOException {
        final LogManifest manifest = create();
        manifest.synced(9);
        manifest.segmentMade(2);

        manifest.cut(4);

        final LogManifest found = open(disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1)));
        assertThat(found.lastSegment()).isEqualTo(2);
        assertThat(found.durableIndex()).isEqualTo(4);
    }

    @ParameterizedTest
    @EnumSource(Survival.class)
    void shouldHaveTheOldOrNewMarkWhenThePowerIsCutAtAnyOperation(final Survival survival) throws IOException {
        create();
        boolean cut = true;
        for (int operation = 1; cut; operation++) {
            for (int seed = 0; seed < 8; seed++) {
                final SimDisk fresh = disk.afterPowerCut(Survival.ALL, new Random(1));
                final LogManifest manifest = open(fresh);
                fresh.cutPowerAfter(operation);
                long promised = 0;
                long asked = 0;
                cut = false;
                try {
                    for (int i = 1; i <= 3; i++) {
                        manifest.synced(10L * i);
                        asked = i;
                        manifest.compacted(1 + i, 10L * i - 5, i);
                        promised = i;
                    }
                } catch (final PowerCut e) {
                    cut = true;
                }

                final LogManifest found = open(fresh.afterPowerCut(survival, new Random(seed)));
                assertThat(found.firstSegment() - 1)
                        .as("operation %d", operation)
                        .isBetween(promised, asked);
                assertThat(found.baseTerm()).as("not a mixture of two marks").isEqualTo(found.firstSegment() - 1);
                assertThat(found.durableIndex()).isBetween(10 * promised, 10 * (asked + 1));
            }
        }
    }

    @Test
    void shouldIgnoreAnEarlierCompactionAfterALaterOne() throws IOException {
        final LogManifest manifest = create();
        manifest.compacted(7, 70, 3);
        manifest.compacted(4, 40, 2);

        final LogManifest found = open(disk);
        assertThat(found.firstSegment()).isEqualTo(7);
        assertThat(found.baseIndex()).isEqualTo(70);
        assertThat(found.durableIndex())
                .as("entries in a snapshot count as durable")
                .isEqualTo(70);
    }

    @Test
    void shouldNameTheRepairWhenNoSlotCanBeRead() throws IOException {
        create().close();
        disk.wearOut(FILE, 0);
        disk.wearOut(FILE, TwoSlotFile.SLOT_LENGTH);

        assertThat(messageOf(() -> open(disk))).contains("the disk cannot read it", "balsa log repair");
    }

    @Test
    void shouldNotOpenWhenBothSlotsAreDamagedOrTheFileIsMissing() throws IOException {
        create().close();
        disk.damage(FILE, 20, new byte[] {99});
        assertThat(open(disk).firstSegment()).as("one slot is enough").isEqualTo(1);
        disk.damage(FILE, 4096 + 20, new byte[] {99});

        assertThat(messageOf(() -> open(disk))).contains("damaged", FILE.toString(), "wrong checksums in both slots");
        disk.delete(FILE);
        assertThat(messageOf(() -> open(disk))).contains("missing", FILE.toString());
    }
}
