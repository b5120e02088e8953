package io.balsa.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.EntryFrame;
import io.balsa.disk.SimDisk;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs an archiver beside a log that grows, is cut, compacted and replaced, on a disk that fails. */
class ArchiverTest {
    private static final int SMALL_BYTES = 1 << 20;

    private final ArchivedNode node = new ArchivedNode();

    @AfterEach
    void closeNode() {
        node.close();
    }

    @Test
    void shouldContainOnlyCommittedEntriesWhenTheLogIsCut() {
        node.write(100);
        node.append(200, 300);
        node.settle();
        assertThat(node.spans()).containsExactly("1..100");

        node.log.truncateSuffix(101);
        node.term = 2;
        node.write(150);
        node.settle();

        assertThat(node.spans()).containsExactly("1..250");
        assertThat(node.termsFrom(101)).hasSize(150).containsOnly(2L);
    }

    @Test
    void shouldHaveNoGapWhenTheLogReusesItsFiles() {
        for (int round = 0; round < 8; round++) {
            node.write(300);
            node.work(100);
            node.compact();
        }

        assertThat(node.spans()).containsExactly("1..2400");
        assertThat(node.termsFrom(1)).hasSize(2400);
        assertThat(node.report().problems()).isEmpty();
    }

    @Slow
    @Test
    void shouldCopyTheLongestEntry() {
        node.append(1, EntryFrame.MAX_PAYLOAD_LENGTH);
        node.write(1);

        node.settle();

        assertThat(node.termsFrom(1)).hasSize(2);
    }

    @Test
    void shouldBeginWithASnapshotWhenTheLogIsOlderThanTheArchive() {
        node.write(500);
        node.compact();
        node.write(10);

        node.settle();

        assertThat(node.spans()).containsExactly("500..510");
        assertThat(node.report().problems()).isEmpty();
        assertThat(node.gaps).isEmpty();
    }

    @Test
    void shouldNotCopyUncommittedEntriesWhenASnapshotReplacesTheLog() {
        node.write(10);
        node.append(50, 300);
        node.settle();

        node.term = 2;
        node.appliedIndex = 40;
        node.takeSnapshot(1_000);
        node.log.reset(40, 2);
        node.write(5);
        node.settle();

        assertThat(node.spans()).containsExactly("1..10", "40..45");
        assertThat(node.termsFrom(1)).hasSize(10);
        assertThat(node.gaps).containsExactly("11..40");
        assertThat(node.report().problems())
                .singleElement()
                .asString()
                .startsWith("gap:")
                .contains("10 and 40");
    }

    @Test
    void shouldReportAFullDiskAndContinueWhenThereIsSpace() {
        node.write(10);
        node.settle();
        node.disk.leaveRoom(0);
        node.write(100);

        node.settle();
        assertThat(node.archiver().failure()).startsWith("disk is full");
        assertThat(node.archiver().lagNs()).isGreaterThan(Archiver.SNAPSHOT_RETRY_NS);
        assertThat(node.spans()).containsExactly("1..10");
        node.disk.heal();
        node.settle();

        assertThat(node.archiver().failure()).isNull();
        assertThat(node.archiver().lagNs()).isZero();
        assertThat(node.spans()).containsExactly("1..110");
    }

    @Test
    void shouldCopyEntriesWhenOnlyTheSnapshotDoesNotFit() {
        node.maxBytes = SMALL_BYTES;
        node.write(500);
        node.takeSnapshot(200_000);
        node.disk.leaveRoom(400_000);
        node.settle();

        node.write(10);
        node.work(100);

        assertThat(node.spans()).containsExactly("1..510");
        assertThat(node.archiver().failure()).startsWith("no space for a snapshot");
        node.disk.heal();
        node.settle();
        assertThat(node.archiver().failure()).isNull();
        assertThat(node.report().spans().get(0).bases()).hasSize(2);
    }

    @Slow
    @Test
    void shouldDeleteTheOldestFilesWhenTheLimitIsReached() {
        node.maxBytes = SMALL_BYTES;

        for (int round = 0; round < 30; round++) {
            node.write(200);
            node.work(100);
            node.compact();
            node.settle();
            assertThat(node.report().bytes()).isLessThanOrEqualTo(SMALL_BYTES);
        }

        assertThat(node.report().problems()).isEmpty();
        assertThat(node.report().bytes())
                .isGreaterThan(SMALL_BYTES / 2)
                .isEqualTo(node.archiver().bytes());
        assertThat(node.spans()).singleElement().asString().endsWith("..6000");
    }

    @Test
    void shouldKeepTheNewestStateWhenItExceedsTheLimit() {
        node.maxBytes = SMALL_BYTES;
        node.write(3_000);

        node.settle();

        assertThat(node.spans()).containsExactly("1..3000");
    }

    @Test
    void shouldBeCompleteUntilRecentlyOnlyWhileTheNodeIsUpToDate() {
        node.write(1);
        node.work(100);
        final long bytes = node.report().bytes();
        node.work(60_000);
        final long quietMs = node.timeMs();

        node.isCurrent = false;
        node.work(60_000);

        assertThat(node.report().spans().get(0).untilMs()).isEqualTo(quietMs - ArchivedNode.UNNOTICED_MS);
        assertThat(node.report().bytes()).isEqualTo(bytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster", "origin", "unknown origin", "entries"})
    void shouldChangeNothingInTheArchiveOfAnotherLog(final String difference) {
        node.write(100);
        node.settle();
        node.restart();
        final byte[] before = node.disk.contentOf(node.entryFiles().get(0));
        switch (difference) {
            case "cluster" -> node.clusterId++;
            case "origin" -> node.origin++;
            case "unknown origin" -> node.origin = 0;
            default -> {
                node.log.truncateSuffix(90);
                node.append(20, 100);
            }
        }
        node.write(10);

        node.settle();

        assertThat(node.entryFiles()).hasSize(1);
        assertThat(node.disk.contentOf(node.entryFiles().get(0))).isEqualTo(before);
        assertThat(node.archiver().lagNs()).isPositive();
        if (node.origin != 0) {
            assertThat(node.archiver().failure()).startsWith("the archive contains another log");
        }
    }

    @Test
    void shouldWaitWhenTheArchiveIsAheadOfTheNode() {
        node.write(100);
        node.settle();
        node.restart();
        node.appliedIndex = 30;

        node.settle();
        assertThat(node.archiver().failure()).isNull();
        node.write(5);
        node.settle();

        assertThat(node.spans()).containsExactly("1..105");
    }

    @Test
    void shouldRejectAFolderThatAnotherProcessUses() throws IOException {
        node.disk.createDirectory(ArchivedNode.FOLDER);
        node.disk.lock(ArchivedNode.FOLDER.resolve("lock"), "other");
        node.write(1);

        node.settle();

        assertThat(node.archiver().failure()).startsWith("another process uses the archive");
        assertThat(node.entryFiles()).isEmpty();
    }

    @Test
    void shouldNameAMissingFileAndCopyItAgain() {
        node.maxBytes = SMALL_BYTES;
        node.write(1_500);
        final long writtenMs = node.timeMs();
        node.settle();
        final List<Path> files = node.entryFiles();

        node.disk.lose(files.get(1));
        assertThat(node.report().problems())
                .singleElement()
                .asString()
                .startsWith("gap:")
                .contains("up to 1500");
        node.settle();

        assertThat(node.report().problems()).isEmpty();
        assertThat(node.termsFrom(1)).hasSize(1_500);
        final List<TimeMark> marks = new ArrayList<>();
        ArchiveCheck.forEachEntry(
                node.disk,
                ArchivedNode.FOLDER,
                1,
                () -> false,
                marks::add,
                (index, term, type, buffer, offset, length) -> {});
        assertThat(marks)
                .as("no entry was committed after it was written")
                .allMatch(mark -> mark.afterMs() <= writtenMs);
    }

    @ParameterizedTest
    @ValueSource(strings = {".entries", ".snapshot"})
    void shouldKeepADamagedFileWhenItCopiesItAgain(final String suffix) {
        node.write(300);
        node.compact();
        node.write(10);
        node.settle();
        final Path file = node.disk.list(ArchivedNode.FOLDER).stream()
                .filter(each -> each.toString().endsWith(suffix))
                .findFirst()
                .orElseThrow();
        node.disk.damage(file, 20, new byte[] {1, 2, 3, 4});
        final byte[] damaged = node.disk.contentOf(file);

        node.restart();
        node.settle();
        node.settle();

        assertThat(node.report().problems()).isEmpty();
        assertThat(node.spans()).containsExactly("300..310");
        assertThat(node.disk.contentOf(Path.of(file + ".damaged-1"))).isEqualTo(damaged);
    }

    @Slow
    @Test
    void shouldFindEachDamagedByte() {
        node.write(300);
        node.compact();
        node.settle();
        node.append(3, 9);
        node.appliedIndex += 3;
        node.work(100);

        for (final Path file : node.disk.list(ArchivedNode.FOLDER)) {
            final byte[] intact = file.endsWith("lock") ? new byte[0] : node.disk.contentOf(file);
            for (int at = 0; at < intact.length; at += 7) {
                node.disk.damage(file, at, new byte[] {(byte) ~intact[at]});
                assertThat(node.report().problems())
                        .as("%s at %d", file, at)
                        .anyMatch(problem -> problem.contains("damaged") && problem.contains(file.toString()));
                node.disk.replace(file, intact);
            }
        }
        assertThat(node.spans()).containsExactly("300..303");
    }

    @Thorough
    @ParameterizedTest
    @EnumSource(SimDisk.Survival.class)
    void shouldBeUndamagedAndContinueAfterAPowerCutAtAnyStep(final SimDisk.Survival survival) {
        boolean isCut = true;
        for (int step = 1; isCut; step++) {
            try (ArchivedNode cut = readyForAllKindsOfWork()) {
                cut.disk.cutPowerAfter(step);
                try {
                    cut.settle();
                    isCut = false;
                } catch (final SimDisk.PowerCut e) {
                    cut.disk = cut.disk.afterPowerCut(survival, new Random(step));
                }
                assertThat(cut.report().problems()).as("step %d", step).noneMatch(line -> line.contains("damaged"));
                cut.restart();
                assertCompletes(cut, step);
            }
        }
    }

    @Slow
    @Test
    void shouldContinueAfterAnErrorAtAnyStep() {
        boolean hasFailed = true;
        for (int step = 1; hasFailed; step++) {
            try (ArchivedNode failing = readyForAllKindsOfWork()) {
                failing.disk.failOperationAfter(step);
                failing.settle();
                hasFailed = failing.disk.hasFailed();
                failing.disk.heal();
                assertCompletes(failing, step);
            }
        }
    }

    /** Returns a node whose archiver will next fill a file, begin another one, copy a snapshot and delete old files. */
    private static ArchivedNode readyForAllKindsOfWork() {
        final ArchivedNode ready = new ArchivedNode();
        ready.maxBytes = 200_000;
        ready.write(200);
        ready.settle();
        ready.write(200);
        ready.takeSnapshot(1_000);
        ready.write(10);
        return ready;
    }

    private static void assertCompletes(final ArchivedNode recovered, final int step) {
        recovered.settle();
        assertThat(recovered.archiver().failure()).as("step %d", step).isNull();
        assertThat(recovered.report().problems()).as("step %d", step).isEmpty();
        assertThat(recovered.spans())
                .as("step %d", step)
                .singleElement()
                .asString()
                .endsWith("..410");
        assertThat(recovered.report().bytes()).as("step %d", step).isLessThanOrEqualTo(recovered.maxBytes);
    }
}
