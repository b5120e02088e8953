package io.balsa.log.format;

import io.balsa.codec.StoredRecord;
import io.balsa.codec.sbe.storage.MessageHeaderDecoder;
import io.balsa.codec.sbe.storage.MessageHeaderEncoder;
import io.balsa.codec.sbe.storage.ReusedFileDecoder;
import io.balsa.codec.sbe.storage.ReusedFileEncoder;
import io.balsa.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Prepares the file of an old segment for reuse, without overwriting all of it.
 *
 * <p>A new file contains only zeroes, so recovery can see which sectors were never written. In a reused file, an unwritten sector still has
 * its old content: it is stale. So this class stores a checksum of each old sector in the same file. Readers of the segment treat a sector
 * as zero if it still matches its checksum; see {@link SegmentImage}. To store the checksums, this class reads the file once, and writes
 * one byte for every 128 bytes that it reads.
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
    /**
     * Number of file bytes whose checksums fill one page. Checksums are written in whole pages, so the kernel need not read a page before
     * writing it.
     */
    public static final int BYTES_PER_PAGE = SegmentLayout.PAGE_LENGTH / Integer.BYTES * SegmentLayout.SECTOR_LENGTH;

    /** Byte order of the checksums. */
    static final ByteOrder BYTE_ORDER = ByteOrder.LITTLE_ENDIAN;

    private static final int BYTES_PER_READ = 32 * 1024;
    /** Bytes used outside the heap: a buffer for the sectors that are read, and one page of checksums. */
    public static final int MEMORY_BYTES = BYTES_PER_READ + SegmentLayout.PAGE_LENGTH;

    private final ByteBuffer sectorBytes = ByteBuffer.allocateDirect(BYTES_PER_READ);
    private final ByteBuffer pageBytes = ByteBuffer.allocateDirect(SegmentLayout.PAGE_LENGTH);
    private final UnsafeBuffer page = new UnsafeBuffer(pageBytes);
    private final SectorChecksum checksum = new SectorChecksum();

    /** Returns the offset up to which a reused file can hold entries. The checksums are stored after this offset. */
    public static int capacity(final int fileLength) {
        final int checksumBytes = fileLength / SegmentLayout.SECTOR_LENGTH * Integer.BYTES;
        return fileLength - BitUtil.align(checksumBytes, SegmentLayout.PAGE_LENGTH);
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
     * Stores the checksums of the sectors between two file offsets. The file must no longer be part of the log, because the checksums
     * overwrite its last sectors.
     *
     * @param from a multiple of {@link #BYTES_PER_PAGE}
     * @param until end, exclusive
     * @return false if the file cannot be read and so must not be reused
     */
    public boolean note(final DiskFile file, final int fileLength, final int from, final int until) throws IOException {
        final int capacity = capacity(fileLength);
        final int end = Math.min(until, capacity);
        for (int at = from; at < end; at += BYTES_PER_PAGE) {
            if (!fillPage(file, at, Math.min(end, at + BYTES_PER_PAGE))) {
                return false;
            }
            file.write(capacity + at / SegmentLayout.SECTOR_LENGTH * Integer.BYTES, pageBytes.clear());
        }
        return true;
    }

    private boolean fillPage(final DiskFile file, final int from, final int until) {
        int slot = 0;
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
            for (int offset = 0; offset < length; offset += SegmentLayout.SECTOR_LENGTH) {
                page.putInt(slot, checksum.compute(sectorBytes, offset), BYTE_ORDER);
                slot += Integer.BYTES;
            }
        }
        return true;
    }

    /**
     * Durably marks a file as ready for reuse. All its checksums must already be stored. Afterwards, the caller only has to rename the
     * file.
     */
    public void seal(final DiskFile file, final int fileLength) throws IOException {
        final StoredRecord record = new StoredRecord();
        new ReusedFileEncoder()
                .wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, new MessageHeaderEncoder())
                .capacity(capacity(fileLength));
        record.seal(ReusedFileEncoder.BLOCK_LENGTH);
        page.setMemory(0, SegmentLayout.PAGE_LENGTH, (byte) 0);
        page.putBytes(SegmentLayout.REUSE_OFFSET, record.buffer(), 0, StoredRecord.LENGTH);
        file.write(0, pageBytes.clear());
        file.force();
    }
}
