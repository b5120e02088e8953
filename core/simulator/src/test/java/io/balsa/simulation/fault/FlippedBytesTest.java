package io.balsa.simulation.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.EntryType;
import io.balsa.disk.SimDisk;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.directory.LogInspector;
import io.balsa.log.directory.NewestSnapshot;
import io.balsa.log.format.LogConfig;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.simulation.settings.SimSettings;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A cut may uncover a flipped bit that recovery has ignored so far. Only a flip by the simulator excuses the damage. */
class FlippedBytesTest {
    private static final Path ROOT = SimSettings.directoryOf(1);
    private static final LogConfig CONFIG = new LogConfig(LogConfig.MIN_SEGMENT_BYTES, LogConfig.MIN_BUFFER_BYTES);
    private static final int UNUSED_IN_HEADER_PAGE = 3000;
    private static final int ENTRY_BYTES = 1000;
    private static final int KEPT_ENTRIES = 2;

    private final SimDisk disk = new SimDisk();
    private final FlippedBytes flipped = new FlippedBytes();
    private Path second = ROOT;

    @BeforeEach
    void fillTwoSegments() {
        final UnsafeBuffer payload = new UnsafeBuffer(new byte[ENTRY_BYTES]);
        try (DataDirectory directory = open();
                SegmentedLog log = directory.openLog()) {
            for (int index = 1; index <= LogConfig.MIN_SEGMENT_BYTES / ENTRY_BYTES; index++) {
                assertThat(log.canTake(ENTRY_BYTES)).isTrue();
                log.append(index, 1, EntryType.COMMAND, payload, 0, ENTRY_BYTES);
            }
        }
        second = LogInspector.inspect(disk, ROOT).segments().get(1).file();
    }

    @Test
    void shouldExcuseAFlipThatACutUncoversAndRepairItWithoutALoss() {
        flipped.flip(disk, second, UNUSED_IN_HEADER_PAGE, 0);
        assertThat(flipped.uncovered(disk, ROOT)).isNull();

        cutInFirstSegment();

        assertThat(flipped.uncovered(disk, ROOT)).isEqualTo(new DamagedFile(second, 0, Long.MAX_VALUE));
        try (DataDirectory directory = open()) {
            assertThat(directory.repairLog(NewestSnapshot.NONE).mustCatchUpTo()).isLessThanOrEqualTo(KEPT_ENTRIES);
            try (SegmentedLog log = directory.openLog()) {
                assertThat(log.lastIndex()).isEqualTo(KEPT_ENTRIES);
            }
        }
    }

    @Test
    void shouldNotExcuseOtherDamageInTheSameFile() {
        flipped.flip(disk, second, UNUSED_IN_HEADER_PAGE, 0);
        disk.damage(second, UNUSED_IN_HEADER_PAGE + 1, new byte[] {1});

        cutInFirstSegment();

        assertThat(LogInspector.inspect(disk, ROOT).isSound()).isFalse();
        assertThat(flipped.uncovered(disk, ROOT)).isNull();
    }

    private void cutInFirstSegment() {
        try (DataDirectory directory = open();
                SegmentedLog log = directory.openLog()) {
            log.truncateSuffix(KEPT_ENTRIES + 1);
        }
    }

    private DataDirectory open() {
        return DataDirectory.open(disk, ROOT, SimSettings.CLUSTER_ID, 1, 1, CONFIG);
    }
}
