package io.balsa.log.directory;

import static io.balsa.log.segment.LogFixture.append;
import static io.balsa.log.segment.LogFixture.messageOf;
import static io.balsa.log.segment.LogFixture.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.PowerCut;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.disk.StorageException;
import io.balsa.log.format.SegmentLayout;
import io.balsa.log.format.SegmentReport;
import io.balsa.log.format.SegmentReport.State;
import io.balsa.log.segment.LogFixture;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Inspects and repairs a log with entries 12 to 50 in segments 2 to 5, with 11 entries each; segment 6 is a spare. */
class LogRepairTest {
    private static final Path ROOT = Path.of("/data/node-1");
    private static final Path LOG = ROOT.resolve("log");
    private static final int FRAME_LENGTH = 1032;

    private final SimDisk disk = new SimDisk();
    private List<LogFixture.Entry> entries = List.of();

    private static DataDirectory open(final SimDisk found) {
        return DataDirectory.open(found, ROOT, 7, 1, 0x5eed, LogFixture.CONFIG);
    }

    private static Path segment(final int sequence) {
        return LOG.resolve(SegmentLayout.fileName(sequence));
    }

    @BeforeEach
    void makeLog() {
        try (DataDirectory directory = open(disk);
                SegmentedLog log = directory.openLog()) {
            append(log, 30, 1, 1000);
            append(log, 20, 4, 1000);
            log.force();
            log.compactPrefix(13);
            while (log.prepare()) {
                assertThat(log.lastIndex()).isEqualTo(50);
            }
            entries = read(log);
        }
    }

    private void flip(final SimDisk where, final int sequence, final int offset) {
        final byte old = where.contentOf(segment(sequence))[offset];
        where.damage(segment(sequence), offset, new byte[] {(byte) (old ^ 1)});
    }

    @Test
    void shouldReportEverySegmentOfAnUndamagedLog() {
        final long before = disk.operations();

        final LogInspection found = LogInspector.inspect(disk, ROOT);

        assertThat(found.isSound()).isTrue();
        assertThat(found.baseIndex()).isEqualTo(11);
        assertThat(found.baseTerm()).isEqualTo(1);
        assertThat(found.durableIndex()).isEqualTo(50);
        assertThat(found.segments())
                .extracting(SegmentReport::state)
                .containsExactly(State.FULL, State.FULL, State.FULL, State.ACTIVE, State.SPARE);
        assertThat(found.segments()).extracting(SegmentReport::lastIndex).containsExactly(22L, 33L, 44L, 50L, 0L);
        final SegmentReport second = found.segments().get(1);
        assertThat(second.file()).isEqualTo(segment(3));
        assertThat(second.firstIndex()).isEqualTo(23);
        assertThat(second.firstTerm()).isEqualTo(1);
        assertThat(second.lastTerm()).isEqualTo(4);
        assertThat(second.usedBytes()).isEqualTo(4096 + 11 * FRAME_LENGTH);
        assertThat(disk.operations()).as("nothing is changed").isEqualTo(before);
    }

    @Test
    void shouldListTheEntriesOfASegment() {
        final List<Long> indexes = new ArrayList<>();
        final List<LogFixture.Entry> found = new ArrayList<>();

        LogInspector.forEachEntry(disk, segment(3), (index, term, type, buffer, offset, length) -> {
            indexes.add(index);
            found.add(new LogFixture.Entry(term, length));
        });

        assertThat(indexes).hasSize(11).startsWith(23L).endsWith(33L);
        assertThat(found).isEqualTo(entries.subList(11, 22));
    }

    @Test
    void shouldInspectTheLogOfARunningNode() {
        try (DataDirectory directory = open(disk);
                SegmentedLog log = directory.openLog()) {
            append(log, 3, 9, 500);
            log.flush();

            final LogInspection found = LogInspector.inspect(disk, directory.path());

            assertThat(found.isSound()).isTrue();
            assertThat(found.durableIndex()).isEqualTo(50);
            assertThat(found.segments().get(3).lastIndex()).isEqualTo(53);
        }
    }

    @Test
    void shouldNotRepairAnUndamagedLogOrFilesOfAnotherNode() {
        try (DataDirectory directory = open(disk)) {
            assertThat(messageOf(() -> directory.repairLog(NewestSnapshot.NONE)))
                    .contains("needs no repair", LOG.toString());
        }
        final SimDisk other = new SimDisk();
        try (DataDirectory directory = DataDirectory.open(other, ROOT, 7, 1, 0xbad, LogFixture.CONFIG);
                SegmentedLog log = directory.openLog()) {
            append(log, 50, 1, 1000);
        }
        disk.damage(segment(3), 0, other.contentOf(segment(3)));
        try (DataDirectory directory = open(disk)) {
            final long before = disk.operations();
            assertThat(LogInspector.inspect(disk, ROOT).isSound()).isFalse();
            assertThat(messageOf(() -> directory.repairLog(NewestSnapshot.NONE)))
                    .contains("belongs to another data directory", segment(3).toString());
            assertThat(disk.operations()).as("nothing is changed").isEqualTo(before);
        }
    }

    /** Kinds of damage, with the last entry that can be kept. */
    private enum Injury {
        ENTRY_IN_THE_MIDDLE(24, State.FULL),
        LAST_ENTRY(49, State.ACTIVE),
        FIRST_ENTRY(11, State.FULL),
        FIRST_HEADER(11, State.FULL),
        HEADER_IN_THE_MIDDLE(33, State.FULL),
        FIRST_MISSING(11, State.MISSING),
        MIDDLE_MISSING(22, State.MISSING),
        LAST_MISSING(44, State.MISSING),
        SPARE_MISSING(50, State.MISSING),
        COPY(22, State.FULL),
        UNREADABLE_ENTRY(25, State.FULL),
        UNREADABLE_HEADER(33, State.FULL),
        UNREADABLE_LAST_HEADER(44, State.FULL),
        UNREADABLE_FREE_ROOM(50, State.ACTIVE),
        UNREADABLE_SPARE(50, State.SPARE),
        MARKER(50, State.LEFTOVER),
        MARKER_MISSING(50, State.LEFTOVER);

        private final long kept;
        private final State state;

        Injury(final long kept, final State state) {
            this.kept = kept;
            this.state = state;
        }
    }

    private void injure(final SimDisk where, final Injury injury) throws IOException {
        switch (injury) {
            case ENTRY_IN_THE_MIDDLE -> flip(where, 3, 4096 + 2 * FRAME_LENGTH + 500);
            case LAST_ENTRY -> flip(where, 5, 4096 + 5 * FRAME_LENGTH + 500);
            case FIRST_ENTRY -> flip(where, 2, 4096 + 500);
            case FIRST_HEADER -> flip(where, 2, 20);
            case HEADER_IN_THE_MIDDLE -> flip(where, 4, 20);
            case FIRST_MISSING -> where.delete(segment(2));
            case MIDDLE_MISSING -> where.delete(segment(3));
            case LAST_MISSING -> where.delete(segment(5));
            case SPARE_MISSING -> where.delete(segment(6));
            case COPY -> where.damage(segment(3), 0, where.contentOf(segment(4)));
            case UNREADABLE_ENTRY -> where.wearOut(segment(3), 2 * 4096 + 500);
            case UNREADABLE_HEADER -> where.wearOut(segment(4), 20);
            case UNREADABLE_LAST_HEADER -> where.wearOut(segment(5), 20);
            case UNREADABLE_FREE_ROOM -> where.wearOut(segment(5), 3 * 4096);
            case UNREADABLE_SPARE -> where.wearOut(segment(6), 3 * 4096);
            case MARKER -> where.damage(LOG.resolve("marker"), 0, new byte[8192]);
            case MARKER_MISSING -> where.delete(LOG.resolve("marker"));
        }
        where.syncDirectory(LOG);
    }

    @ParameterizedTest
    @EnumSource(Injury.class)
    void shouldKeepTheEntriesBeforeTheDamageAndRequireTheOthers(final Injury injury) throws IOException {
        injure(disk, injury);
        final LogInspection inspection = LogInspector.inspect(disk, ROOT);
        assertThat(inspection.isSound()).isFalse();
        final SegmentReport damaged = inspection.firstDamaged();
        assertThat(damaged == null ? State.LEFTOVER : damaged.state()).isEqualTo(injury.state);

        try (DataDirectory directory = open(disk)) {
            assertThat(messageOf(directory::openLog)).contains("damaged");
            final LogRepair.Outcome outcome = directory.repairLog(NewestSnapshot.NONE);

            assertThat(outcome.lastIndex()).isEqualTo(injury.kept);
            assertThat(outcome.mustCatchUpTo()).isEqualTo(50);
            assertThat(outcome.damage()).isNotEmpty();
            assertThat(directory.state().mustCatchUpTo()).isEqualTo(50);
            assertThat(LogInspector.inspect(disk, ROOT).isSound()).isTrue();
            checkKept(directory, injury.kept);
        }
    }

    private void checkKept(final DataDirectory directory, final long kept) {
        try (SegmentedLog log = directory.openLog()) {
            assertThat(read(log)).isEqualTo(entries.subList(0, (int) kept - 11));
            assertThat(log.baseTerm()).isEqualTo(1);
            append(log, 30, 5, 1000);
        }
        try (SegmentedLog log = directory.openLog()) {
            assertThat(log.lastIndex()).isEqualTo(kept + 30);
        }
    }

    @Test
    void shouldKeepCopiesOfTheDamagedFilesForEachRepair() throws IOException {
        injure(disk, Injury.ENTRY_IN_THE_MIDDLE);
        final byte[] damaged = disk.contentOf(segment(3));
        final byte[] later = disk.contentOf(segment(4));
        try (DataDirectory directory = open(disk)) {
            directory.repairLog(NewestSnapshot.NONE);

            assertThat(disk.contentOf(LOG.resolve("damaged-1/0000000003.log"))).isEqualTo(damaged);
            assertThat(disk.contentOf(LOG.resolve("damaged-1/0000000004.log"))).isEqualTo(later);
            assertThat(disk.exists(segment(4))).isFalse();
            flip(disk, 3, 4096 + 500);
            final LogRepair.Outcome second = directory.repairLog(NewestSnapshot.NONE);

            assertThat(second.lastIndex()).isEqualTo(22);
            assertThat(second.mustCatchUpTo()).as("the mark never decreases").isEqualTo(50);
            assertThat(second.removedTo()).isEqualTo(LOG.resolve("damaged-2"));
        }
    }

    @Test
    void shouldDurablyClearTheMarkAfterCatchingUp() throws IOException {
        injure(disk, Injury.ENTRY_IN_THE_MIDDLE);
        try (DataDirectory directory = open(disk)) {
            assertThat(directory.state().mustCatchUpTo()).isZero();
            directory.repairLog(NewestSnapshot.NONE);
        }
        final SimDisk found = disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1));
        try (DataDirectory directory = open(found)) {
            assertThat(directory.state().mustCatchUpTo()).isEqualTo(50);
            directory.state().writeLoss(0);
            assertThat(directory.state().mustCatchUpTo()).isZero();
        }
        try (DataDirectory directory = open(found.afterPowerCut(Survival.FORCED_ONLY, new Random(1)))) {
            assertThat(directory.state().mustCatchUpTo()).isZero();
        }
    }

    @Test
    void shouldRejectADamagedMark() throws IOException {
        injure(disk, Injury.ENTRY_IN_THE_MIDDLE);
        try (DataDirectory directory = open(disk)) {
            directory.repairLog(NewestSnapshot.NONE);
            disk.damage(ROOT.resolve("catch-up"), 30, new byte[] {77});
            assertThat(directory.state().mustCatchUpTo())
                    .as("one slot is enough")
                    .isEqualTo(50);
        }
        disk.damage(ROOT.resolve("catch-up"), 30, new byte[] {77});
        disk.damage(ROOT.resolve("catch-up"), 4096 + 30, new byte[] {77});
        assertThat(messageOf(() -> open(disk))).contains("damaged", "catch-up");
    }

    @Thorough
    @ParameterizedTest
    @EnumSource(Injury.class)
    void shouldBeRepairedByASecondRunWhenThePowerIsCutDuringTheRepair(final Injury injury) throws IOException {
        injure(disk, injury);
        for (final Survival survival : Survival.values()) {
            boolean cut = true;
            for (int operation = 1; cut; operation++) {
                final SimDisk broken = disk.afterPowerCut(Survival.ALL, new Random(1));
                broken.cutPowerAfter(operation);
                cut = repairUntilCut(broken);

                final SimDisk found = broken.afterPowerCut(survival, new Random(operation));
                try (DataDirectory directory = open(found)) {
                    if (!opens(directory)) {
                        directory.repairLog(NewestSnapshot.NONE);
                    } else {
                        assertThat(directory.state().mustCatchUpTo())
                                .as("%s, cut at operation %d: a repaired log is marked", survival, operation)
                                .isEqualTo(50);
                    }
                    checkKept(directory, injury.kept);
                    assertThat(directory.state().mustCatchUpTo()).isEqualTo(50);
                }
            }
        }
    }

    /** After an interrupted cut, there are still files that no longer belong to the log. */
    @ParameterizedTest
    @CsvSource({"3, 5, 27", "4, 3, 36"})
    void shouldBeRepairedWhenThePowerWasCutDuringATruncation(
            final int damagedSegment, final int damagedEntry, final long kept) {
        boolean cut = true;
        for (int operation = 1; cut; operation++) {
            final SimDisk broken = disk.afterPowerCut(Survival.ALL, new Random(1));
            cut = truncateUntilCut(broken, operation);

            final SimDisk found = broken.afterPowerCut(Survival.ALL, new Random(operation));
            flip(found, damagedSegment, 4096 + damagedEntry * FRAME_LENGTH + 100);
            assertThat(LogInspector.inspect(found, ROOT).isSound()).isFalse();
            try (DataDirectory directory = open(found)) {
                directory.repairLog(NewestSnapshot.NONE);
                try (SegmentedLog log = directory.openLog()) {
                    assertThat(log.lastIndex())
                            .as("cut at operation %d", operation)
                            .isEqualTo(kept);
                }
            }
        }
    }

    private static boolean truncateUntilCut(final SimDisk broken, final int operation) {
        try (DataDirectory directory = open(broken);
                SegmentedLog log = directory.openLog()) {
            broken.cutPowerAfter(operation);
            log.truncateSuffix(40);
            return false;
        } catch (final PowerCut e) {
            return true;
        }
    }

    private static boolean repairUntilCut(final SimDisk broken) {
        try (DataDirectory directory = open(broken)) {
            directory.repairLog(NewestSnapshot.NONE);
            return false;
        } catch (final PowerCut e) {
            return true;
        }
    }

    private static boolean opens(final DataDirectory directory) {
        try {
            directory.openLog().close();
            return true;
        } catch (final StorageException e) {
            return false;
        }
    }
}
