package io.balsa.log.directory;

import static io.balsa.log.segment.LogFixture.append;
import static io.balsa.log.segment.LogFixture.newLog;
import static io.balsa.log.segment.LogFixture.open;
import static io.balsa.log.segment.LogFixture.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.PowerCut;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.log.segment.LogFixture;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.testing.Slow;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node received a snapshot and stopped before it replaced its log. The disk has no space for another segment. */
@Slow
class NewestSnapshotTest {
    /** Each segment contains 11 entries. The log is empty, has one segment, or has several; the snapshot may end within it. */
    @ParameterizedTest
    @CsvSource({"0, 40", "5, 40", "5, 5", "5, 3", "30, 40", "30, 25", "30, 12"})
    void shouldReplaceTheLogOnAFullDiskWhenThePowerIsCutAtAnyOperation(final int entries, final long snapshotIndex) {
        final NewestSnapshot snapshot = new NewestSnapshot(snapshotIndex, 2);
        final SimDisk before = new SimDisk();
        try (SegmentedLog log = newLog(before)) {
            append(log, entries, 1, 1000);
        }
        for (final Survival survival : Survival.values()) {
            boolean isCut = true;
            for (int operation = 1; isCut; operation++) {
                final SimDisk disk = before.afterPowerCut(Survival.ALL, new Random(1));
                disk.leaveRoom(0);
                disk.cutPowerAfter(operation);
                isCut = isJoinCut(snapshot, disk);
                final SimDisk found = disk.afterPowerCut(survival, new Random(operation));
                found.leaveRoom(0);

                try (SegmentedLog log = open(found)) {
                    snapshot.join(log, LogFixture.DIRECTORY);
                    append(log, 4, 3, 1000);
                }

                try (SegmentedLog log = open(found)) {
                    assertThat(log.baseIndex()).as("operation %d", operation).isEqualTo(snapshotIndex);
                    assertThat(log.baseTerm()).isEqualTo(2);
                    assertThat(read(log)).hasSize(4).containsOnly(new LogFixture.Entry(3, 1000));
                }
            }
        }
    }

    private static boolean isJoinCut(final NewestSnapshot snapshot, final SimDisk disk) {
        try {
            snapshot.join(open(disk), LogFixture.DIRECTORY);
            return false;
        } catch (final PowerCut e) {
            return true;
        }
    }
}
