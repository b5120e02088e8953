package io.balsa.log.segment;

import static io.balsa.log.segment.LogFixture.DIRECTORY;
import static io.balsa.log.segment.LogFixture.IDENTITY;
import static io.balsa.log.segment.LogFixture.append;
import static io.balsa.log.segment.LogFixture.messageOf;
import static io.balsa.log.segment.LogFixture.read;
import static io.balsa.log.segment.LogFixture.segment;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.disk.SimDisk;
import io.balsa.log.LogCursor;
import io.balsa.log.LogRange;
import io.balsa.log.format.LogConfig;
import io.balsa.log.format.SegmentLayout;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The segments are long enough for several offsets in their index. */
class SegmentCursorTest {
    private static final LogConfig CONFIG = new LogConfig(256 * 1024, 64 * 1024);
    private static final int ENTRIES = 1000;

    private final SimDisk disk = new SimDisk();

    private SegmentedLog newLog() {
        SegmentedLog.create(disk, DIRECTORY, IDENTITY, CONFIG);
        return SegmentedLog.open(disk, DIRECTORY, IDENTITY, CONFIG);
    }

    @Test
    void shouldFindEveryEntryWhenSomeWereRemovedAndReplaced() {
        try (SegmentedLog log = newLog()) {
            append(log, ENTRIES, 1, 100);
            log.truncateSuffix(ENTRIES / 2);
            append(log, ENTRIES / 2, 2, 60);

            final LogCursor cursor = log.newCursor();
            for (long index = log.lastIndex(); index > 0; index--) {
                cursor.seek(index);
                assertThat(cursor.next(index)).isTrue();
                assertThat(cursor.index()).isEqualTo(index);
                assertThat(cursor.payloadLength()).isEqualTo(cursor.term() == 1 ? 100 : 60);
            }
            assertThat(read(log)).hasSize((int) log.lastIndex());
        }
    }

    /** The place of a cut is found through the lengths of the earlier entries. The last length leads there without another check. */
    @ParameterizedTest
    @CsvSource({"0, 6", "1, 6", "2, 6", "3, 6", "0, 20", "1, 20", "2, 20", "3, 20"})
    void shouldNameTheDamageWhenTheLogIsCutAfterIt(final int damagedByte, final long fromIndex) {
        try (SegmentedLog log = newLog()) {
            append(log, ENTRIES, 1, 100);
            log.force();
            disk.damage(segment(1), SegmentLayout.FRAMES_OFFSET + 128 * 4 + damagedByte, new byte[] {64});

            assertThat(messageOf(() -> log.truncateSuffix(fromIndex)))
                    .contains("storage is damaged: file=" + segment(1), "expected=entry ", "balsa log repair");
        }
    }

    /** The append buffer contains the entries from 745 on, because a cut has emptied it. Each entry has 88 bytes. */
    @ParameterizedTest
    @ValueSource(ints = {743, 744})
    void shouldNameTheDamageWhenAWrongLengthLeadsIntoTheAppendBuffer(final int damagedEntry) {
        try (SegmentedLog log = newLog()) {
            append(log, 745, 1, 60);
            log.force();
            log.truncateSuffix(745);
            append(log, ENTRIES - 744, 1, 60);
            final int lengthOfTwo = EntryFrame.HEADER_LENGTH + 60 + 88;
            disk.damage(
                    segment(1), SegmentLayout.FRAMES_OFFSET + 88 * (damagedEntry - 1), new byte[] {(byte) lengthOfTwo});

            assertThat(messageOf(() -> log.truncateSuffix(747)))
                    .contains("storage is damaged: file=" + segment(1), "expected=entry 744");
        }
    }

    /** Cursors on other threads may duplicate this buffer at any moment, so its position and limit must always be consistent. */
    @Test
    void shouldNotChangeTheBufferOfCursorsWhenARangeIsMapped() {
        try (SegmentedLog log = newLog()) {
            append(log, ENTRIES, 1, 100);
            final ByteBuffer memory = log.segments().first().buffer().byteBuffer();
            final LogRange range = new LogRange();

            log.map(10, 5, Integer.MAX_VALUE, range);

            assertThat(range.buffer().byteBuffer()).isSameAs(memory);
            assertThat(range.bytes().position()).isEqualTo(range.offset());
            assertThat(memory.position()).isZero();
            assertThat(memory.limit()).isEqualTo(memory.capacity());
        }
    }

    /** Many entries are verified together: up to the last requested one, or up to an offset in the index. */
    @ParameterizedTest
    @CsvSource({"0, 10", "50, 10", "0, 1000", "50, 1000"})
    void shouldReadAllEntriesBeforeTheDamage(final int damagedByte, final long lastIndex) {
        try (SegmentedLog log = newLog()) {
            append(log, ENTRIES, 1, 100);
            log.force();
            final int damaged = SegmentLayout.FRAMES_OFFSET + 128 * 4;
            disk.damage(segment(1), damaged + damagedByte, new byte[] {0});
            final LogCursor cursor = log.newCursor();
            cursor.seek(1);
            for (int index = 1; index <= 4; index++) {
                assertThat(cursor.next(lastIndex)).isTrue();
                assertThat(cursor.index()).isEqualTo(index);
            }

            assertThat(messageOf(() -> cursor.next(lastIndex)))
                    .contains(segment(1).toString(), "offset=" + damaged, "expected=entry 5", "found=");
        }
    }

    @Test
    void shouldReadTheNewestEntriesFromMemoryOnlyForTheAppender() {
        try (SegmentedLog log = newLog()) {
            append(log, 10, 1, 100);
            log.force();
            disk.damage(segment(1), SegmentLayout.FRAMES_OFFSET + 50, new byte[] {0});
            final LogCursor cursor = log.newAppenderCursor();

            assertThat(cursor.next(1)).isTrue();

            assertPayload(cursor);
            assertThat(messageOf(() -> log.newCursor().next(1))).contains("expected=entry 1");
        }
    }

    @Test
    void shouldNameTheDamageWhenTheAppenderReadsFromTheFile() {
        try (SegmentedLog log = newLog()) {
            append(log, ENTRIES, 1, 100);
            disk.damage(segment(1), SegmentLayout.FRAMES_OFFSET + 50, new byte[] {0});

            assertThat(messageOf(() -> log.newAppenderCursor().next(1))).contains("expected=entry 1");
        }
    }

    /** Between two reads, the current entry may leave the append buffer, because the buffer is full, a segment ends, or the log is cut. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void shouldKeepTheCurrentEntryWhenTheAppenderChangesTheLog(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        try (SegmentedLog log = LogFixture.newLog(disk)) {
            append(log, 1, 10);
            final LogCursor cursor = log.newAppenderCursor();
            assertThat(cursor.next(1)).isTrue();
            long term = 1;
            for (int step = 0; step < 1000; step++) {
                final long index = cursor.index();
                switch (random.nextInt(6)) {
                    case 0, 1 ->
                        append(log, random.nextInt(4), term, random.nextInt(random.nextInt(40) == 0 ? 6000 : 300));
                    case 2 -> log.force();
                    case 3 -> {
                        if (log.lastIndex() > index) {
                            log.truncateSuffix(random.nextLong(index, log.lastIndex()) + 1);
                            term++;
                        }
                    }
                    default -> {
                        final boolean isThere = log.lastIndex() > index;
                        assertThat(cursor.next(Math.min(index + 1, log.lastIndex())))
                                .isEqualTo(isThere);
                    }
                }
                assertThat(cursor.type()).isEqualTo(EntryType.COMMAND);
                assertPayload(cursor);
            }
            assertThat(log.segments().all()).hasSizeGreaterThan(2);
        }
    }

    private static void assertPayload(final LogCursor cursor) {
        final byte[] found = new byte[cursor.payloadLength()];
        cursor.buffer().getBytes(cursor.payloadOffset(), found);
        assertThat(found)
                .isEqualTo(LogFixture.payload(cursor.index(), cursor.term(), found.length)
                        .byteArray());
    }
}
