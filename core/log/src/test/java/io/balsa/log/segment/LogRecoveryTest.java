package io.balsa.log.segment;

import static io.balsa.log.segment.LogFixture.CONFIG;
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
import io.balsa.codec.StoredRecord;
import io.balsa.disk.DiskFile;
import io.balsa.disk.FileDisk;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.directory.LogInspector;
import io.balsa.log.format.LogConfig;
import io.balsa.log.format.SegmentHeader;
import io.balsa.log.format.SegmentLayout;
import io.balsa.log.format.SegmentScan;
import io.balsa.testing.OnlyOnLinux;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogRecoveryTest {
    private static final int FRAME_LENGTH = EntryFrame.alignedLength(100);

    private SimDisk disk = new SimDisk();

    @Test
    void shouldRemoveTheTailWhenTheLastFrameIsTornAtAnyByte() {
        final byte[] whole = unsyncedLogOf(5);
        final int lastFrame = SegmentLayout.FRAMES_OFFSET + 4 * FRAME_LENGTH;
        final int frameEnd = lastFrame + FRAME_LENGTH;
        for (int tornAt = lastFrame; tornAt < frameEnd; tornAt++) {
            unsyncedLogOf(5);
            final byte[] torn = whole.clone();
            Arrays.fill(torn, tornAt, frameEnd, (byte) 0);
            disk.damage(segment(1), 0, torn);

            try (SegmentedLog log = open(disk)) {
                assertThat(read(log)).as("torn at byte %d", tornAt - lastFrame).hasSize(4);
                // A shorter entry replaces the torn one; no byte of the torn one may remain after it.
                append(log, 1, 2, 3);
                log.force();
            }
            try (SegmentedLog log = open(disk)) {
                assertThat(read(log))
                        .as("torn at byte %d, then appended", tornAt - lastFrame)
                        .hasSize(5);
            }
        }
    }

    @Slow
    @Test
    void shouldRemoveTheTailWhenTheStartOfTheLastFrameIsMissing() {
        final byte[] whole = unsyncedLogOf(5);
        final int lastFrame = SegmentLayout.FRAMES_OFFSET + 4 * FRAME_LENGTH;
        // The later part of the frame reached the disk, the earlier part did not.
        for (int tornUntil = lastFrame + 1; tornUntil < lastFrame + FRAME_LENGTH; tornUntil++) {
            unsyncedLogOf(5);
            final byte[] torn = whole.clone();
            Arrays.fill(torn, lastFrame, tornUntil, (byte) 0);
            disk.damage(segment(1), 0, torn);

            try (SegmentedLog log = open(disk)) {
                assertThat(read(log))
                        .as("torn until byte %d", tornUntil - lastFrame)
                        .hasSize(4);
            }
            assertThat(Arrays.copyOfRange(disk.contentOf(segment(1)), lastFrame, whole.length))
                    .as("the cut bytes are zero")
                    .containsOnly(0);
        }
    }

    @Test
    void shouldMakeTheCutDurableBeforeEntriesAreAppended() {
        final byte[] whole = unsyncedLogOf(5);
        final int lastFrame = SegmentLayout.FRAMES_OFFSET + 4 * FRAME_LENGTH;
        whole[lastFrame + 60] ^= 1;
        disk.damage(segment(1), 0, whole);

        open(disk);
        final SimDisk found = disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1));

        assertThat(Arrays.copyOfRange(found.contentOf(segment(1)), lastFrame, whole.length))
                .containsOnly(0);
    }

    @Test
    void shouldMakeRecoveredEntriesDurableWhenTheyWereOnlyWritten() {
        final SegmentedLog log = newLog(disk);
        append(log, 5, 1, 100);
        log.flush();
        final SimDisk afterKill = disk.afterPowerCut(Survival.ALL, new Random(1));

        open(afterKill);
        final SimDisk afterPowerCut = afterKill.afterPowerCut(Survival.FORCED_ONLY, new Random(1));

        assertThat(afterKill.forcedFiles()).containsOnlyOnce(SegmentLayout.fileName(1));
        try (SegmentedLog recovered = open(afterPowerCut)) {
            assertThat(read(recovered)).hasSize(5);
        }
    }

    @Test
    void shouldRemoveTheTornTailWhenTheNextSegmentAlreadyExists() {
        final SegmentedLog log = newLog(disk);
        append(log, 3, 1, 100);
        log.force();
        while (log.prepare()) {
            assertThat(log.usage().segments()).isEqualTo(1);
        }
        append(log, 3, 1, 600);
        log.flush();
        final int secondOfThree = SegmentLayout.FRAMES_OFFSET + 3 * FRAME_LENGTH + EntryFrame.alignedLength(600);
        disk.damage(segment(1), secondOfThree, new byte[EntryFrame.alignedLength(600)]);
        final SimDisk found = disk.afterPowerCut(Survival.ALL, new Random(1));
        assertThat(found.exists(segment(2))).isTrue();

        try (SegmentedLog recovered = open(found)) {
            assertThat(read(recovered)).hasSize(4);
            LogFixture.assertNothingBehindTheEnd(found, recovered);
        }
    }

    @Test
    void shouldNotOpenWhenAByteInTheMiddleIsFlipped() {
        final byte[] whole = logOf(5);
        final int start = SegmentLayout.FRAMES_OFFSET + 2 * FRAME_LENGTH;
        for (int offset = start; offset < start + FRAME_LENGTH; offset++) {
            final byte[] damaged = whole.clone();
            damaged[offset] ^= 0x10;
            disk.damage(segment(1), 0, damaged);

            assertThat(messageOf(() -> open(disk)))
                    .as("byte %d of the frame", offset - start)
                    .contains(
                            "damaged",
                            segment(1).toString(),
                            "offset=" + start,
                            "expected=entry 3",
                            "found=",
                            "since entries up to 5 are durable",
                            "nothing was changed");
            assertThat(disk.contentOf(segment(1))).isEqualTo(damaged);
        }
    }

    @Test
    void shouldNotOpenWhenAnEntryInTheMiddleIsZero() {
        final byte[] whole = logOf(5);
        final int start = SegmentLayout.FRAMES_OFFSET + FRAME_LENGTH;
        Arrays.fill(whole, start, start + FRAME_LENGTH, (byte) 0);
        disk.damage(segment(1), 0, whole);

        assertThat(messageOf(() -> open(disk)))
                .contains("expected=entry 2", "found=zeroes", "entries up to 5 are durable");
    }

    @Test
    void shouldNotOpenWhenAnUnsyncedEntryIsDamagedWithoutAMissingSector() {
        final byte[] whole = unsyncedLogOf(5);
        final int start = SegmentLayout.FRAMES_OFFSET + 2 * FRAME_LENGTH;
        // Start after the length field, which defines the end of the entry and thus its sectors.
        for (int offset = start + Integer.BYTES; offset < start + FRAME_LENGTH; offset++) {
            final byte[] damaged = whole.clone();
            damaged[offset] ^= 0x10;
            disk.damage(segment(1), 0, damaged);

            assertThat(messageOf(() -> open(disk)))
                    .as("byte %d of the frame", offset - start)
                    .contains(segment(1).toString(), "offset=" + start, "expected=entry 3", "a valid entry");
            assertThat(disk.contentOf(segment(1))).isEqualTo(damaged);
        }
    }

    @Test
    void shouldRemoveAnUnsyncedEntryWithAMissingSectorAndTheEntriesAfterIt() {
        final SimDisk killed = new SimDisk();
        final SegmentedLog unsynced = newLog(killed);
        append(unsynced, 2, 1, 100);
        unsynced.force();
        append(unsynced, 3, 1, 2000);
        unsynced.flush();
        disk = killed.afterPowerCut(Survival.ALL, new Random(1));
        final byte[] torn = disk.contentOf(segment(1));
        // One sector of entry 3 is missing; entries 4 and 5 follow.
        Arrays.fill(torn, SegmentLayout.FRAMES_OFFSET + 1024, SegmentLayout.FRAMES_OFFSET + 1536, (byte) 0);
        disk.damage(segment(1), 0, torn);

        try (SegmentedLog log = open(disk)) {
            assertThat(read(log)).hasSize(2);
            final int begin = SegmentLayout.FRAMES_OFFSET + 2 * FRAME_LENGTH;
            assertThat(log.recoveredEntries().cutTail())
                    .isEqualTo(new CutTail(segment(1), begin, 3 * EntryFrame.alignedLength(2000), 2, 2, true));
            assertThat(Arrays.copyOfRange(
                            disk.contentOf(segment(1)), SegmentLayout.FRAMES_OFFSET + 2 * FRAME_LENGTH, torn.length))
                    .as("no later recovery finds entry 4")
                    .containsOnly(0);
        }
    }

    /** A disk may read a page from memory while the next entries are copied into it, because Linux allows changes during a write. */
    @Test
    void shouldRemoveAnUnsyncedEntryWithAMissingPieceWithinASector() {
        for (int payloadLength = 100; payloadLength < 300; payloadLength += 8) {
            final int frameLength = EntryFrame.alignedLength(payloadLength);
            final int begin = SegmentLayout.FRAMES_OFFSET + 5 * frameLength;
            for (int from = begin; from < begin + frameLength; from = from / 64 * 64 + 64) {
                final SimDisk killed = new SimDisk();
                final SegmentedLog unsynced = newLog(killed);
                append(unsynced, 5, 1, payloadLength);
                unsynced.force();
                append(unsynced, 5, 1, payloadLength);
                unsynced.flush();
                disk = killed.afterPowerCut(Survival.ALL, new Random(1));
                disk.damage(segment(1), from, new byte[Math.min(from / 64 * 64 + 64, begin + frameLength) - from]);

                assertThat(LogInspector.inspect(disk, DIRECTORY, IDENTITY).isSound())
                        .isTrue();
                try (SegmentedLog log = open(disk)) {
                    assertThat(read(log))
                            .as("payload of %d bytes, zeroes at %d", payloadLength, from - begin)
                            .hasSize(5);
                    LogFixture.assertNothingBehindTheEnd(disk, log);
                }
            }
        }
    }

    /** Every offset of a large segment is tried. A checksum over the rest of the segment at each of them would take hours. */
    @Test
    void shouldFindNoEntryInRandomBytes() {
        final byte[] bytes = new byte[4 << 20];
        new Random(1).nextBytes(bytes);
        final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        int looksLikeEntries = 0;
        for (int at = 0; at < bytes.length - EntryFrame.HEADER_LENGTH; at += EntryFrame.ALIGNMENT) {
            looksLikeEntries += SegmentScan.canBeEntry(buffer, at, 1, 1L << 40) ? 1 : 0;
        }
        assertThat(looksLikeEntries).isZero();
    }

    @Test
    void shouldNotOpenWhenAByteOfACompleteSegmentIsFlipped() {
        segmentsOf(30, 1000);
        final byte[] whole = disk.contentOf(segment(2));
        // This is the last entry of its segment. Without the next segment, it would count as a torn tail.
        final int lastFrame = SegmentLayout.FRAMES_OFFSET + 10 * EntryFrame.alignedLength(1000);
        final byte[] damaged = whole.clone();
        damaged[lastFrame + 500] ^= 1;
        disk.damage(segment(2), 0, damaged);

        assertThat(messageOf(() -> open(disk)))
                .contains(
                        segment(2).toString(),
                        "offset=" + lastFrame,
                        "expected=entry 22 of term 1 or later",
                        "next segment begins with 23");
    }

    @Test
    void shouldNotOpenWhenASegmentInTheMiddleIsMissing() throws IOException {
        segmentsOf(30, 1000);
        disk.delete(segment(2));

        assertThat(messageOf(() -> open(disk)))
                .contains(
                        "missing",
                        "expected=" + segment(2),
                        "found=" + segment(3).getFileName());
    }

    @Test
    void shouldNotOpenWhenTheFirstOrEverySegmentIsMissing() throws IOException {
        segmentsOf(20, 1000);
        disk.delete(segment(1));
        assertThat(messageOf(() -> open(disk))).contains("missing", "expected=" + segment(1));
        disk.delete(segment(2));
        assertThat(messageOf(() -> open(disk))).contains("missing", "expected=" + segment(2), "no segment at all");
    }

    @Test
    void shouldNotOpenWhenTheLastSegmentIsMissingButNotTheSpare() throws IOException {
        try (SegmentedLog log = newLog(disk)) {
            append(log, 18, 1, 1000);
            while (log.prepare()) {
                assertThat(log.lastIndex()).isEqualTo(18);
            }
        }
        disk.delete(segment(2));

        assertThat(messageOf(() -> open(disk))).contains("missing", "expected=" + segment(2));
    }

    @Test
    void shouldNotOpenWhenASegmentIsACopyOfAnother() throws IOException {
        segmentsOf(30, 1000);
        final byte[] first = disk.contentOf(segment(1));
        disk.damage(segment(2), 0, first);

        assertThat(messageOf(() -> open(disk)))
                .contains(segment(2).toString(), "expected=segment 2", "found=segment 1");
    }

    @Test
    void shouldNotOpenWhenASegmentIsAnOlderFileWithTheSameName() {
        segmentsOf(30, 1000);
        final SimDisk other = new SimDisk();
        try (SegmentedLog log = newLog(other)) {
            append(log, 40, 1, 500);
        }
        disk.damage(segment(2), 0, other.contentOf(segment(2)));

        assertThat(messageOf(() -> open(disk)))
                .contains("entry 12 of term 1 or later, since the next segment begins with 24");
    }

    @Test
    void shouldNotOpenWhenASegmentBelongsToAnotherNodeOrFormat() throws IOException {
        logOf(3);
        final byte[] whole = disk.contentOf(segment(1));
        final StorageIdentity stranger = new StorageIdentity(8, 2, 0x77);
        overwriteHeader(new SegmentHeader(stranger, 1, 1, 0, CONFIG.segmentBytes()));
        assertThat(messageOf(() -> open(disk)))
                .contains("belongs to another data directory", "cluster 7 node 1", "cluster 8 node 2");

        disk.damage(segment(1), 0, whole);
        final StoredRecord record = new StoredRecord();
        new SegmentHeader(IDENTITY, 1, 1, 0, CONFIG.segmentBytes()).encode(record);
        // The first field of the block is the format version.
        record.buffer().putInt(StoredRecord.MESSAGE_OFFSET + 8, 2);
        record.seal(io.balsa.codec.sbe.storage.SegmentHeadEncoder.BLOCK_LENGTH);
        write(record);
        assertThat(messageOf(() -> open(disk))).contains("unknown format version", "expected=1", "found=2");
    }

    @Test
    void shouldNotOpenWhenAnyByteOfAHeaderIsFlipped() {
        logOf(3);
        final byte[] whole = disk.contentOf(segment(1));
        // length, checksum, message header and block
        for (int i = 0; i < 16 + io.balsa.codec.sbe.storage.SegmentHeadEncoder.BLOCK_LENGTH; i++) {
            final byte[] damaged = whole.clone();
            damaged[i] ^= 4;
            disk.damage(segment(1), 0, damaged);
            assertThat(messageOf(() -> open(disk)))
                    .as("byte %d", i)
                    .contains("damaged", segment(1).toString(), "offset=0");
        }
    }

    @Test
    void shouldNotOpenWhenTheLastSegmentHasEntriesButNoHeader() {
        segmentsOf(20, 1000);
        disk.damage(segment(2), 0, new byte[512]);

        assertThat(messageOf(() -> open(disk)))
                .contains(segment(2).toString(), "expected=a segment header", "found=an all-zero header");
    }

    @Test
    void shouldNotOpenWhenASegmentWasTruncated() throws IOException {
        segmentsOf(20, 1000);
        final byte[] whole = disk.contentOf(segment(1));
        disk.delete(segment(1));
        try (DiskFile file = disk.create(segment(1))) {
            file.write(0, java.nio.ByteBuffer.wrap(whole, 0, whole.length - 4096));
        }
        assertThat(messageOf(() -> open(disk))).contains(segment(1).toString(), "damaged", "offset=12288");
    }

    @Test
    void shouldDeleteAnUnfinishedSegmentWhenOpened() throws IOException {
        logOf(3);
        disk.create(DIRECTORY.resolve("0000000002.log.tmp")).close();

        try (SegmentedLog log = open(disk)) {
            assertThat(read(log)).hasSize(3);
            assertThat(disk.exists(DIRECTORY.resolve("0000000002.log.tmp"))).isFalse();
        }
    }

    /** A process may try again many times. */
    @Test
    @OnlyOnLinux("/proc")
    void shouldLeaveNoFileOpenWhenItDoesNotOpen(@TempDir final Path folder) throws IOException {
        final FileDisk files = new FileDisk();
        final Path directory = folder.resolve("log");
        SegmentedLog.create(files, directory, IDENTITY, CONFIG);
        try (SegmentedLog log = SegmentedLog.open(files, directory, IDENTITY, CONFIG)) {
            append(log, 20, 1, 1000);
        }
        try (DiskFile file = files.open(directory.resolve("0000000002.log"))) {
            file.writeZeroes(SegmentLayout.FRAMES_OFFSET + 50, 20);
        }

        assertThat(messageOf(() -> SegmentedLog.open(files, directory, IDENTITY, CONFIG)))
                .contains("damaged");

        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            assertThat(descriptors.filter(descriptor -> isBelow(folder, descriptor)))
                    .isEmpty();
        }
    }

    private static boolean isBelow(final Path folder, final Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).startsWith(folder);
        } catch (final IOException e) {
            // The file was closed meanwhile.
            return false;
        }
    }

    @Test
    void shouldAcceptLongerEntriesWhenSegmentsAreLongerThanBefore() {
        final LogConfig longer = new LogConfig(4 * CONFIG.segmentBytes(), 4 * CONFIG.segmentBytes());
        for (final int before : new int[] {0, 10}) {
            disk = new SimDisk();
            try (SegmentedLog log = newLog(disk)) {
                append(log, before, 1, 1000);
                log.force();
                while (log.prepare()) {
                    assertThat(log.lastIndex()).isEqualTo(before);
                }
            }
            try (SegmentedLog log = SegmentedLog.open(disk, DIRECTORY, IDENTITY, longer)) {
                append(log, 3, 1, 2 * CONFIG.segmentBytes());
                assertThat(read(log)).hasSize(before + 3);
            }
            try (SegmentedLog log = SegmentedLog.open(disk, DIRECTORY, IDENTITY, longer)) {
                assertThat(read(log)).hasSize(before + 3);
            }
        }
    }

    @Test
    void shouldNotOpenWhenTheIndexOrTermOfAnEntryDoesNotFollow() {
        for (final long[] indexAndTerm : new long[][] {{5, 9}, {3, 9}, {4, 1}}) {
            final SimDisk fresh = new SimDisk();
            try (SegmentedLog log = newLog(fresh)) {
                append(log, 3, 2, 100);
            }
            final UnsafeBuffer frame = new UnsafeBuffer(new byte[FRAME_LENGTH]);
            EntryFrame.putHeader(frame, 0, 100, indexAndTerm[1], indexAndTerm[0], EntryType.COMMAND);
            EntryFrame.seal(frame, 0, new io.balsa.codec.FrameChecksum());
            fresh.damage(segment(1), SegmentLayout.FRAMES_OFFSET + 3 * FRAME_LENGTH, frame.byteArray());

            assertThat(messageOf(() -> open(fresh)))
                    .contains(
                            "expected=entry 4 of term 2 or later",
                            "found=entry " + indexAndTerm[0] + " of term " + indexAndTerm[1]);
        }
    }

    /** Creates a log whose entries were written but never synced, so they may be torn. */
    private byte[] unsyncedLogOf(final int entries) {
        final SimDisk killed = new SimDisk();
        final SegmentedLog log = newLog(killed);
        append(log, entries, 1, 100);
        log.flush();
        disk = killed.afterPowerCut(Survival.ALL, new Random(1));
        return disk.contentOf(segment(1));
    }

    private byte[] logOf(final int entries) {
        try (SegmentedLog log = newLog(disk)) {
            append(log, entries, 1, 100);
        }
        return disk.contentOf(segment(1));
    }

    private void segmentsOf(final int entries, final int payloadLength) {
        try (SegmentedLog log = newLog(disk)) {
            append(log, entries, 1, payloadLength);
        }
    }

    private void overwriteHeader(final SegmentHeader header) throws IOException {
        final StoredRecord record = new StoredRecord();
        header.encode(record);
        write(record);
    }

    private void write(final StoredRecord record) throws IOException {
        try (DiskFile file = disk.open(segment(1))) {
            file.write(0, record.bytes());
        }
    }
}
