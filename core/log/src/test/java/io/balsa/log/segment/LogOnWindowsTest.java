package io.balsa.log.segment;

import static io.balsa.log.segment.LogFixture.append;
import static io.balsa.log.segment.LogFixture.newLog;
import static io.balsa.log.segment.LogFixture.open;
import static io.balsa.log.segment.LogFixture.read;
import static io.balsa.log.segment.LogFixture.segment;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.Platform;
import io.balsa.disk.SimDisk;
import io.balsa.log.LogCursor;
import io.balsa.log.segment.LogFixture.Entry;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The log removes and replaces files that are mapped, which Windows does not allow. */
class LogOnWindowsTest {
    private final SimDisk disk = new SimDisk(Platform.WINDOWS);

    @AfterEach
    void checkRenames() {
        assertThat(disk.refusedRenames()).isEmpty();
    }

    private static LogCursor pin(final SegmentedLog log, final long index) {
        final LogCursor cursor = log.newCursor();
        cursor.seek(index);
        assertThat(cursor.next(index)).isTrue();
        return cursor;
    }

    @Test
    void shouldResetTheLogWhileACursorReadsIt() {
        try (SegmentedLog log = newLog(disk)) {
            append(log, 40, 1, 1000);
            log.force();
            final LogCursor cursor = pin(log, 1);

            log.reset(100, 2);
            append(log, 40, 2, 1000);
            log.force();

            assertThat(cursor.index()).isEqualTo(1);
        }
        try (SegmentedLog log = open(disk)) {
            assertThat(read(log)).hasSize(40);
            assertThat(disk.exists(segment(1))).isFalse();
        }
    }

    @Test
    void shouldUseTheNamesOfRemovedSegmentsAgainWhileACursorReadsThem() {
        try (SegmentedLog log = newLog(disk)) {
            append(log, 60, 1, 1000);
            log.force();
            pin(log, 50);

            log.truncateSuffix(2);
            append(log, 60, 2, 1000);
            log.force();
        }
        try (SegmentedLog log = open(disk)) {
            assertThat(read(log)).hasSize(61).last().isEqualTo(new Entry(2, 1000));
        }
    }

    @Test
    void shouldReplaceASpareThatIsTooShort() {
        final int longBytes = 2 * LogFixture.CONFIG.segmentBytes();
        try (SegmentedLog log = newLog(disk)) {
            append(log, 1, 100);
            log.makeSpare(0);
            assertThat(disk.exists(segment(2))).isTrue();

            append(log, 1, longBytes);
            log.force();
        }
        try (SegmentedLog log = open(disk)) {
            assertThat(read(log)).isEqualTo(List.of(new Entry(1, 100), new Entry(1, longBytes)));
        }
    }
}
