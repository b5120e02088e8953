package io.balsa.log.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.SimDisk;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.LogCursor;
import io.balsa.log.LogRange;
import io.balsa.log.LogStore;
import io.balsa.log.format.LogConfig;
import io.balsa.log.format.SegmentImage;
import io.balsa.log.format.SegmentLayout;
import io.balsa.log.format.SegmentScan;
import io.balsa.log.format.TornTail;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** Creates small logs for tests. The content of each entry follows from its index and term. */
public final class LogFixture {
    public static final Path DIRECTORY = Path.of("/data/log");
    public static final StorageIdentity IDENTITY = new StorageIdentity(7, 1, 0x5eed);
    /** Segments with room for three pages of entries, and an append buffer of one page. */
    public static final LogConfig CONFIG = new LogConfig(LogConfig.MIN_SEGMENT_BYTES, LogConfig.MIN_BUFFER_BYTES);

    private LogFixture() {}

    public record Entry(long term, int payloadLength) {}

    public static SegmentedLog newLog(final Disk disk) {
        SegmentedLog.create(disk, DIRECTORY, IDENTITY, CONFIG);
        return open(disk);
    }

    public static SegmentedLog open(final Disk disk) {
        return SegmentedLog.open(disk, DIRECTORY, IDENTITY, CONFIG);
    }

    static Path segment(final int sequence) {
        return DIRECTORY.resolve(SegmentLayout.fileName(sequence));
    }

    /** Returns a payload that is different for each index, term and length, and contains no zero byte. */
    public static UnsafeBuffer payload(final long index, final long term, final int length) {
        final byte[] bytes = new byte[length];
        int value = Math.floorMod(index * 31 + term * 17 + length * 7L, 255);
        for (int i = 0; i < length; i++) {
            value = value == 255 ? 1 : value + 1;
            bytes[i] = (byte) value;
        }
        return new UnsafeBuffer(bytes);
    }

    public static void append(final LogStore log, final long term, final int payloadLength) {
        final long index = log.lastIndex() + 1;
        log.append(index, term, EntryType.COMMAND, payload(index, term, payloadLength), 0, payloadLength);
    }

    public static void append(final LogStore log, final int count, final long term, final int payloadLength) {
        for (int i = 0; i < count; i++) {
            append(log, term, payloadLength);
        }
    }

    /** Reads the whole log with a cursor and checks every payload. */
    public static List<Entry> read(final SegmentedLog log) {
        final List<Entry> entries = new ArrayList<>();
        final LogCursor cursor = log.newCursor();
        cursor.seek(log.firstIndex());
        while (cursor.next(log.lastIndex())) {
            final int length = cursor.payloadLength();
            final byte[] found = new byte[length];
            cursor.buffer().getBytes(cursor.payloadOffset(), found);
            assertThat(found)
                    .as("payload of entry %d", cursor.index())
                    .isEqualTo(payload(cursor.index(), cursor.term(), length).byteArray());
            entries.add(new Entry(cursor.term(), length));
            assertThat(cursor.index()).isEqualTo(log.firstIndex() + entries.size() - 1);
        }
        return entries;
    }

    /** Maps the whole log in pieces and checks the values of each range against its frames. */
    static List<Entry> map(final LogStore log, final int maxEntries, final int maxBytes) {
        final List<Entry> entries = new ArrayList<>();
        final LogRange range = new LogRange();
        long index = log.firstIndex();
        while (index <= log.lastIndex()) {
            final int count = log.map(index, maxEntries, maxBytes, range);
            assertThat(count).isBetween(1, maxEntries).isEqualTo(range.entryCount());
            assertThat(range.bytes().position()).isEqualTo(range.offset());
            assertThat(range.bytes().remaining()).isEqualTo(range.length());
            int offset = range.offset();
            for (int i = 0; i < count; i++) {
                assertThat(EntryFrame.index(range.buffer(), offset)).isEqualTo(index);
                final int length = EntryFrame.length(range.buffer(), offset);
                entries.add(new Entry(EntryFrame.term(range.buffer(), offset), length - EntryFrame.HEADER_LENGTH));
                offset += EntryFrame.align(length);
                index++;
            }
            assertThat(offset - range.offset()).isEqualTo(range.length());
            assertThat(count == 1 || range.length() <= maxBytes).isTrue();
        }
        return entries;
    }

    /** Returns the message of an exception, after checking that it is a single line. */
    public static String messageOf(final Runnable action) {
        try {
            action.run();
        } catch (final StorageException e) {
            final String message = String.valueOf(e.getMessage());
            assertThat(message).as("one line").doesNotContain("\n");
            return message;
        }
        throw new AssertionError("no StorageException was thrown");
    }

    /** Checks that a recovered log has only zeroes after its last entry. Otherwise, an old entry could reappear after a new one. */
    static void assertNothingBehindTheEnd(final SimDisk disk, final SegmentedLog log) {
        final Path last = log.segments().last().path();
        try (DiskFile file = disk.open(last);
                SegmentImage image = new SegmentImage()) {
            image.read(file, (int) file.size());
            final SegmentScan scan = new SegmentScan();
            scan.begin(image, log.segments().last().firstIndex() - 1, 0);
            while (scan.next()) {
                assertThat(scan.index()).isLessThanOrEqualTo(log.lastIndex());
            }
            assertThat(scan.index()).isEqualTo(log.lastIndex());
            assertThat(TornTail.endOfData(image.buffer(), scan.end()))
                    .as("end of data in " + last)
                    .isEqualTo(scan.end());
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
