package io.balsa.log.segment;

import static io.balsa.log.segment.LogFixture.CONFIG;
import static io.balsa.log.segment.LogFixture.DIRECTORY;
import static io.balsa.log.segment.LogFixture.IDENTITY;
import static io.balsa.log.segment.LogFixture.append;
import static io.balsa.log.segment.LogFixture.newLog;
import static io.balsa.log.segment.LogFixture.open;
import static io.balsa.log.segment.LogFixture.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.codec.EntryFrame;
import io.balsa.disk.SimDisk;
import io.balsa.log.LogRange;
import io.balsa.log.format.LogConfig;
import io.balsa.testing.Slow;
import org.junit.jupiter.api.Test;

/** Nodes accept each other's entries even if their segments and buffers have, or had, different sizes. */
@Slow
class LongEntryTest {
    private static final int LONG_PAYLOAD = 6 << 20;
    private static final LogConfig LARGE = new LogConfig(64 << 20, 16 << 20);

    private final SimDisk disk = new SimDisk();

    @Test
    void shouldStoreAndReturnAnEntryLongerThanItsSegmentsAndBuffer() {
        SegmentedLog.create(disk, DIRECTORY, IDENTITY, LARGE);
        try (SegmentedLog log = SegmentedLog.open(disk, DIRECTORY, IDENTITY, LARGE)) {
            append(log, 3, 1, 100);
            append(log, 1, LONG_PAYLOAD);
            append(log, 3, 1, 100);
        }
        final SimDisk followerDisk = new SimDisk();
        try (SegmentedLog leader = open(disk);
                SegmentedLog follower = newLog(followerDisk)) {
            assertThat(follower.maxPayloadLength()).isGreaterThanOrEqualTo(LONG_PAYLOAD);
            final LogRange range = new LogRange();
            while (follower.lastIndex() < leader.lastIndex()) {
                final long next = follower.lastIndex() + 1;
                final int count = leader.map(next, 2, 1 << 10, range);
                assertThat(follower.canTake(range.length())).isTrue();
                follower.appendFrames(next, count, range.buffer(), range.offset(), range.length());
                follower.force();
            }
            assertThat(read(follower)).isEqualTo(read(leader)).hasSize(7);
        }
        try (SegmentedLog follower = open(followerDisk)) {
            append(follower, 100, 2, 1000);
            assertThat(read(follower)).hasSize(107);
        }
    }

    @Test
    void shouldAcceptTheLongestPayloadAndRejectOneMoreByte() {
        try (SegmentedLog log = newLog(disk)) {
            append(log, 1, EntryFrame.MAX_PAYLOAD_LENGTH);

            assertThatThrownBy(() -> append(log, 1, EntryFrame.MAX_PAYLOAD_LENGTH + 1))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("most=" + EntryFrame.MAX_PAYLOAD_LENGTH);
            assertThat(read(log)).hasSize(1);
        }
    }

    @Test
    void shouldHaveRoomForAWholeMessageLongerThanASegmentWhenItReportsRoom() {
        final LogRange message = new LogRange();
        final SimDisk leaderDisk = new SimDisk();
        SegmentedLog.create(leaderDisk, DIRECTORY, IDENTITY, LARGE);
        try (SegmentedLog leader = SegmentedLog.open(leaderDisk, DIRECTORY, IDENTITY, LARGE);
                SegmentedLog log = newLog(disk)) {
            append(leader, 100, 1, 1000);
            leader.map(1, 100, Integer.MAX_VALUE, message);
            append(log, 1, 1, 1000);
            while (log.prepare()) {
                assertThat(log.lastIndex()).isEqualTo(1);
            }
            log.truncateSuffix(1);
            disk.leaveRoom(0);
            assertThat(log.canTake(message.length()))
                    .as("with room in one spare segment only")
                    .isFalse();
            assertThat(log.canTake(EntryFrame.alignedLength(1000))).isTrue();

            disk.leaveRoom(CONFIG.segmentBytes() + 2L * message.length());
            while (!log.canTake(message.length())) {
                log.prepare();
            }
            disk.leaveRoom(0);
            log.appendFrames(1, 100, message.buffer(), message.offset(), message.length());
            log.force();
            assertThat(read(log)).hasSize(100);
        }
        disk.heal();
        try (SegmentedLog log = open(disk)) {
            assertThat(read(log)).hasSize(100);
        }
    }
}
