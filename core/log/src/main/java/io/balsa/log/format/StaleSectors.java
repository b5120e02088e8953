package io.balsa.log.format;

import io.balsa.codec.StoredRecord;
import io.balsa.codec.sbe.storage.MessageHeaderDecoder;
import io.balsa.codec.sbe.storage.MessageHeaderEncoder;
import io.balsa.codec.sbe.storage.ReusedFileDecoder;
import io.balsa.codec.sbe.storage.ReusedFileEncoder;
import io.balsa.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Prepares the file of an old segment for reuse, without overwriting all of it.
 *
 * <p>A new file contains only zeroes, so recovery can see which sectors were never written. In a reused file, an unwritten sector still has
 * its old content: it is stale. So this class stores a checksum of each old sector in the same file. Readers of the segment treat a sector
 * as zero if it still matches its checksum; see {@link SegmentImage}. The checksums come from a {@link SectorTable}, and take one byte
 * for every 128 bytes of the file.
 *
 * <pre>
 *   0               4096                                    capacity               length of the file
 *   +---------------+--------------------+------------------+----------------------+
 *   | zero, record  | entries to come    | ... stale        | checksum per sector  |
 *   +---------------+--------------------+------------------+----------------------+
 * </pre>
 *
 * <p>The checksums themselves are not protected. If a checksum is damaged, its sector looks as if it was newly written. Recovery then
 * reports that sector as damage, like any other written sector after the last entry.
 *
 * <p>Threading: one owner at a time.
 */
public final class StaleSectors {

    private static final int BYTES_PER_READ = 32 * 1024;
    /** Bytes used outside the heap: a buffer for the sectors that are read, and the header page. */
    public static final int MEMORY_BYTES = BYTES_PER_READ + SegmentLayout.PAGE_LENGTH;

    private final ByteBuffer sectorBytes = ByteBuffer.allocateDirect(BYTES_PER_READ);
    private final ByteBuffer pageBytes = ByteBuffer.allocateDirect(SegmentLayout.PAGE_LENGTH);
    private final UnsafeBuffer page = new UnsafeBuffer(pageBytes);

    /** Returns the offset up to which a reused file can hold entries. The checksums are stored after this offset. */
    public static int capacity(final int fileLength) {
        return fileLength - SectorTable.lengthBytes(fileLength);
    }

    /** Returns the offset up to which a segment file can hold entries. This is the end of the file, unless the file was reused. */
    static int capacity(final DirectBuffer file) {
        if (file.capacity() < LogConfig.MIN_SEGMENT_BYTES) {
            return file.capacity();
        }
        final StoredRecord record = new StoredRecord();
        record.copyFrom(file, SegmentLayout.REUSE_OFFSET);
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final int capacity = capacity(file.capacity());
        return record.holds(ReusedFileDecoder.TEMPLATE_ID, header)
                        && new ReusedFileDecoder()
                                        .wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, header)
                                        .capacity()
                                == capacity
                ? capacity
                : file.capacity();
    }

    /**
     * Reads the sectors between two file offsets, and records them in a table.
     *
     * @return false if the file cannot be read and so must not be reused
     */
    public boolean read(final DiskFile file, final int from, final int until, final SectorTable table) {
        for (int at = from; at < until; at += BYTES_PER_READ) {
            final int length = Math.min(BYTES_PER_READ, until - at);
            try {
                file.read(at, sectorBytes.clear().limit(length));
            } catch (final IOException e) {
                // Ignore the read error: the old content is no longer needed, and the caller creates a new file
                // instead.
                return false;
            }
            // This work is not urgent. Let other threads run first, such as a thread whose sync has just ended.
            Thread.yield();
            table.note(sectorBytes, at, at, at + length);
        }
        return true;
    }

    /**
     * Stores the checksums, and marks the file as reused. The file must no longer be part of the log, because the checksums overwrite its
     * last sectors. Afterwards, the caller syncs the file, and then renames it.
     */
    public void seal(final DiskFile file, final int fileLength, final SectorTable table) throws IOException {
        file.write(capacity(fileLength), table.bytes());
        final StoredRecord record = new StoredRecord();
        new ReusedFileEncoder()
                .wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, new MessageHeaderEncoder())
                .capacity(capacity(fileLength));
        record.seal(ReusedFileEncoder.BLOCK_LENGTH);
        page.setMemory(0, SegmentLayout.PAGE_LENGTH, (byte) 0);
        page.putBytes(SegmentLayout.REUSE_OFFSET, record.buffer(), 0, StoredRecord.LENGTH);
        file.write(0, pageBytes.clear());
    }

    /**
     * Returns the shortest file length with room for this many bytes of frames, even if the file is reused and so also holds sector
     * checksums.
     */
    public static int fileLength(final int frameBytes) {
        int length = SegmentLayout.pageEnd(SegmentLayout.FRAMES_OFFSET + frameBytes);
        while (capacity(length) - SegmentLayout.FRAMES_OFFSET < frameBytes) {
            length += SegmentLayout.PAGE_LENGTH;
        }
        return length;
    }
}
